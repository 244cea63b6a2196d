#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests drift between nodes with real servers, and the verbs diff, sync, accept and reload.
#
#   test-drift.sh BUILD_DIRECTORY
# shellcheck disable=SC2016
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
for program in nginx haproxy smbd pg_ctlcluster podman busybox; do
  command -v $program >/dev/null || { echo "needs $program"; exit 77; }
done
open_lab drift 2 "$1"

problems () { on n1 cluster problems --json; }
lists () { grep -E -- "$1" <<<"$(problems)"; }
agrees () { ! lists 'configuration-differs|standby-failed|resource-at-risk'; }
is_current () { ! lists "restart-pending:$1"; }
both () { on n1 "$@"; on n2 "$@"; }

# says CODE PATTERN COMMAND...: the command exits with CODE, and its output matches. The output stays in $said.
says ()
{
  local expected=$1 pattern=$2 code=0
  shift 2
  said=$("$@" 2>&1) || code=$?
  echo "$said"
  [ $code = "$expected" ] || wrong "exit code $code instead of $expected: $*"
  [[ $said =~ $pattern ]] || wrong "no match for '$pattern': $*"
}

start_on_n1 () { on n1 cluster move "$1" n1; on n1 cluster online "$1"; }

"$lab" up 2 --tree "$tree"
make_cluster 2
on n1 cluster cluster set Detection=relaxed --yes

step "identical nodes raise nothing, although the address and the disk are on one of them"
both sh -ec 'echo "server { listen 10.77.1.100:81; return 200 old; }" >/etc/nginx/conf.d/shop.conf
  printf "[global]\nprivate dir = /srv/files\n" >/etc/samba/smb.conf; mkdir -p /srv/files; useradd -u 2001 alice
  echo manual >/etc/postgresql/15/main/start.conf; systemctl daemon-reload'
on n2 sh -ec 'useradd -u 2020 visitor; cd /etc/nginx; cp nginx.conf nginx.conf~; cp nginx.conf nginx.conf.dpkg-old'
on n1 sh -ec 'mkfs.ext4 -q /shared/files 50M; mkfs.ext4 -q -d /var/lib/postgresql /shared/db 200M'
within 60 on n1 cluster group create web --template=web-server --set=address=10.77.1.100
on n1 cluster group create files --template=samba-share --set=address=10.77.1.101 --set=disk=/shared/files --set=directory=/srv/files
on n1 cluster resource accept files-server data:/var/lib/samba data:/var/cache/samba
on n1 cluster group create db --template=postgresql --set=address=10.77.1.102 --set=disk=/shared/db --set=directory=/var/lib/postgresql
for group in web files db; do start_on_n1 $group; done
on n1 sh -c 'printf "x\nx\n" | smbpasswd -s -a alice'
on n1 cluster validate || true
agrees || wrong "$(problems)"
says 0 'No differences on n1, n2' on n2 cluster resource diff web-server

step "files that differ on the standby"
on n2 sh -ec 'cd /etc/nginx; echo "# password hunter2" >>nginx.conf; echo "# standby" >>nginx.conf; chmod 600 mime.types
  rm sites-enabled/default; mkdir extra; printf -- "-----BEGIN PRIVATE KEY-----\nhunter3\n" >extra/shop.pem'
within 60 lists '/etc/nginx/extra exists on n2'
lists 'configuration-differs:web-server:n2'
within 60 lists 'sync web-server --from=n2.*sync web-server --from=n1'
says 1 '\+# standby' on n1 cluster resource diff web-server
[[ $said != *hunter* && $said == *'mode 0600 on n2'* && $said == *'default is missing on n2'* ]] || wrong "the difference"
on n1 sh -ec 'useradd viewer; cat >/etc/polkit-1/rules.d/10-viewer.rules' <<'END'
polkit.addRule(function (action, subject) {
  if (action.id == "org.cluster.view" && subject.user == "viewer") return polkit.Result.YES;
});
END
within 20 on n1 runuser -u viewer -- cluster status
says 1 'nginx.conf has different contents' on n1 runuser -u viewer -- cluster resource diff web-server
[[ $said != *standby* ]] || wrong "a viewer sees contents"
says 4 . on n1 runuser -u viewer -- cluster resource sync web-server
says 0 'remove /etc/nginx/extra from n2' on n1 cluster resource sync web-server --plan
[[ $said == *'come from n1'*'-# standby'*'files on n2 are newer'* && $said != *hunter* ]] || wrong "the plan"
says 0 '5 files on n2 now match n1' on n2 cluster resource sync web-server --from=n1
on n2 sh -ec 'grep -r hunter3 /var/backups/cluster; test -L /etc/nginx/sites-enabled/default; test -e /etc/nginx/nginx.conf~'
within 20 agrees

step "a file that only a sync brings"
on n1 touch /etc/nginx/conf.d/first.conf
within 60 lists 'first.conf is missing on n2'
on n1 cluster resource sync web-server
within 20 agrees

step "more files than a review names, and more than a sync copies"
on n1 sh -ec 'mkdir /etc/nginx/pages; cd /etc/nginx/pages; seq 1200 | xargs touch; echo a >"$(printf "caf\351")"'
says 0 '1202 files on n2' on n1 cluster resource sync web-server
on n2 sh -c 'grep a /etc/nginx/pages/caf?*'
within 60 agrees
on n1 sh -c 'echo edited >/etc/nginx/pages/999'
within 60 lists 'too many to name them'
says 1 'pages/999 has different contents' on n1 cluster resource diff web-server
on n1 sh -c 'cd /etc/nginx/pages; seq 10000 | xargs touch'
says 7 'nothing was changed.*more than 10000 files' on n1 cluster resource sync web-server
both rm -r /etc/nginx/pages
within 60 agrees

step "a package's unit is left alone, but not the site's file next to it"
unit=/usr/lib/systemd/system/nginx.service
on n2 sh -ec "echo '# newer' >>$unit; mkdir $unit.d; touch $unit.d/site.conf"
says 0 "$unit belongs to a package" on n1 cluster resource sync web-server --plan
[[ $said != *"copy $unit"* ]] || wrong "the plan copies the unit"
says 0 '2 files on n2' on n1 cluster resource sync web-server
on n2 sh -ec "test ! -e $unit.d; grep newer $unit; sed -i /newer/d $unit"
within 60 agrees

step "a directory that belongs to the application, and an accepted difference"
on n1 sh -c 'echo "host all all 10.77.1.0/24 scram-sha-256" >>/etc/postgresql/15/main/pg_hba.conf'
within 60 lists 'pg_hba.conf has different contents'
says 0 '1 file on n2' on n1 cluster resource sync db-server
says 0 '^postgres 640$' on n2 stat -c '%U %a' /etc/postgresql/15/main/pg_hba.conf
says 0 'Reloaded on n1' on n2 cluster resource reload db-server
on n2 sh -c 'echo "# n2" >>/etc/nginx/conf.d/shop.conf'
within 60 lists 'shop.conf has different contents'
on n1 cluster resource accept web-server
within 20 agrees
says 0 'No files differ' on n1 cluster resource sync web-server

step "user IDs and packages"
on n2 usermod -u 2003 alice
within 60 lists 'User alice has UID 2003'
on n2 usermod -u 2001 alice
on n1 sh -ec 'groupadd -g 2010 staffers; useradd -u 2020 -c "Bob B" -G staffers -e 2099-01-01 bob; gpasswd -a alice staffers
  echo bob:secret | chpasswd; printf "x\nx\n" | smbpasswd -s -a bob'
within 60 lists 'User bob is missing on n2.*sync files-server --from=n1'
says 7 'user visitor has UID 2020 there.*usermod --uid' on n1 cluster resource sync files-server
on n2 userdel visitor
says 0 'create the user bob .UID 2020. on n2.*add bob to the user group staffers' on n1 cluster resource sync files-server --plan
on n1 cluster resource sync files-server
account='getent passwd bob; id bob; id alice; getent shadow bob | cut -d: -f2,8'
[ "$(on n1 sh -c "$account")" = "$(on n2 sh -c "$account")" ] || wrong "$(both sh -c "$account")"
hash=$(on n1 getent shadow bob | cut -d: -f2)
[[ $said$(both sh -c 'cluster events --json; cluster problems --json; journalctl --no-pager') != *"$hash"* ]] || wrong "the hash is shown"
within 60 agrees
on n2 sed -i '/^Package: nginx$/,/^$/s/^Version: .*/Version: 1.0-1/' /var/lib/dpkg/status
within 60 lists 'Package nginx has version 1.0-1 on n2'
on n1 cluster resource accept web-server package:nginx
within 60 agrees

step "a configuration that nginx rejects"
on n2 sh -c 'echo "server { listen 443 ssl; ssl_certificate /etc/ssl/shop.pem; }" >/etc/nginx/conf.d/tls.conf'
within 60 lists 'configuration test fails.*shop.pem'
says 7 'fail the configuration test' on n1 cluster resource sync web-server --from=n2
on n2 rm /etc/nginx/conf.d/tls.conf

step "a standby that rejects the copy gets its files back"
on n1 sh -c 'touch /opt/only-n1.conf; echo "include /opt/only-n1.conf;" >/etc/nginx/conf.d/local.conf'
says 7 'n2 has its previous files again.*test of .* failed on n2.*only-n1.conf' on n1 cluster resource sync web-server
on n2 test ! -e /etc/nginx/conf.d/local.conf
on n1 rm /etc/nginx/conf.d/local.conf

step "reload"
on n1 nginx -s reload
both sh -ec 'cd /etc/postgresql/15/main; echo "work_mem = 5MB" >>postgresql.conf'
within 60 lists 'postgresql.conf has changed since.*cluster resource reload db-server'
on n1 runuser -u postgres -- env -C / psql -c 'SELECT pg_reload_conf()'
both sh -c 'echo "# no setting of the server" >>/etc/postgresql/15/main/start.conf'
on n1 cluster validate >/dev/null || true
within 60 is_current web-server
within 60 is_current db-server
on n1 sed -i s/old/new/ /etc/nginx/conf.d/shop.conf
on n1 sh -c 'echo "# edited" >>/etc/nginx/nginx.conf'
within 60 lists 'nginx.conf has changed since.*cluster resource reload web-server'
says 0 'test the configuration of web-server on n1' on n2 cluster resource reload web-server --plan
says 0 '"message":"Reloaded on n1"' on n2 cluster resource reload web-server --json --request-id=once
says 0 'was not repeated' on n1 cluster resource reload web-server --request-id=once
within 20 is_current web-server
within 10 on n2 sh -c '[ "$(curl -s http://10.77.1.100:81/)" = new ]'
on n1 sh -c 'echo nonsense >>/etc/nginx/conf.d/shop.conf'
says 7 'nothing was reloaded.*shop.conf' on n2 cluster resource reload web-server
on n1 sed -i '$d' /etc/nginx/conf.d/shop.conf
on n1 sh -c 'echo "server { listen 445; }" >/etc/nginx/conf.d/taken.conf'
says 7 'still uses the old configuration' on n2 cluster resource reload web-server
on n1 rm /etc/nginx/conf.d/taken.conf

on n1 cluster resource set web-server RestartAction=none
follow_remedy n1 'web-server. is not restarted after a failure' 'resource set'

on n1 cluster group create proxy --clone
on n1 cluster resource create haproxy --group=proxy --type=generic-service ServiceName=haproxy.service \
  ConfigurationTest='haproxy -c -f /etc/haproxy/haproxy.cfg'
on n1 cluster resource create dummy --group=proxy --type=ocf-agent Agent=ocf:heartbeat:Dummy
on n1 cluster resource create app --group=proxy --type=generic-application \
  CommandLine="sh -c 'trap \"touch /run/reloaded\" HUP; while sleep 0.5; do :; done'"
both sh -c 'printf "frontend f\n bind :8000\n" >>/etc/haproxy/haproxy.cfg'
says 5 'not online' on n1 cluster resource reload haproxy
on n1 cluster online proxy
says 0 'Reloaded on n1, n2' on n1 cluster resource reload haproxy
says 0 'Reloaded on n1, n2' on n1 cluster resource reload dummy
on n1 cluster resource set haproxy ConfigurationPaths=/etc/haproxy
on n1 sh -c 'printf "frontend g\n bind :8001\n http-request return status 200\n" >>/etc/haproxy/haproxy.cfg'
says 0 'reload haproxy on n2' on n1 cluster resource sync haproxy --from=n1 --plan
says 0 'Reloaded on n2' on n1 cluster resource sync haproxy --from=n1
within 10 on n2 curl -fsS http://127.0.0.1:8001/
says 5 'neither ReloadSignal' on n1 cluster resource reload app
on n1 cluster resource set app ReloadSignal=SIGHUP
on n1 cluster resource reload app
within 10 on n2 test -e /run/reloaded
on n2 sh -c 'echo nonsense >>/etc/haproxy/haproxy.cfg'
says 7 'failed on n2, so nothing was reloaded' on n1 cluster resource reload haproxy
says 5 'does not support' on n1 cluster resource reload web-address

step "without a test, a failed reload undoes the copy, and disqualifies the source"
within 60 lists 'files on n2 have failed their test or reload'
on n1 cluster resource set haproxy ConfigurationTest=
before=$(on n1 cat /etc/haproxy/haproxy.cfg)
says 7 'n1 has its previous files again.*reload of .* failed on n1' on n1 cluster resource sync haproxy --from=n2
[ "$(on n1 cat /etc/haproxy/haproxy.cfg)" = "$before" ] || wrong "the file of n1 was not restored"
within 60 lists 'newest edit is on n2'
says 7 'failed on n2' on n1 cluster resource reload haproxy
within 60 lists 'files on n2 have failed their test or reload.*sync haproxy --from=n1.*sync haproxy --from=n2'
says 7 'their last reload has failed' on n1 cluster resource sync haproxy --from=n2
says 0 'Reloaded on n2' on n1 cluster resource sync haproxy --from=n1

step "a unit has a start guard, except in a clone"
is_guarded n2 nginx || wrong "nginx could start on the standby"
! is_guarded n2 haproxy || wrong "the unit of a clone cannot start at boot"
is_current db-server || wrong "start.conf waits for a reload"

step "a container image"
both sh -ec 'mkdir -p /etc/containers; printf "[containers]\nkeyring = false\n" >/etc/containers/containers.conf
  printf "[storage]\ndriver = \"vfs\"\nrunroot = \"/run/podman\"\ngraphroot = \"/var/lib/podman\"\n" >/etc/containers/storage.conf'
on n1 sh -ec 'for file in /bin/busybox /bin/true $(ldd /bin/busybox | grep -o "/lib[^ ]*"); do install -D "$file" "/tmp/image$file"; done
  tar -C /tmp/image -cf /shared/image.tar .; podman import --quiet /shared/image.tar shop.test/app:1'
on n1 cluster group create box --template=container --set=image=shop.test/app:1 --set=pull=no \
  --set=command='/bin/busybox sleep 1d' --set=options='--cgroups=disabled --network=host --stop-signal=KILL'
start_on_n1 box
within 60 lists 'box-container”: the image is missing'
on n2 podman import --quiet --change=ENV=OTHER=1 /shared/image.tar shop.test/app:1
finds n1 'image:shop.test/app:1 is'
says 1 'image:shop.test/app:1 is' on n1 cluster resource diff box-container
step "done"
