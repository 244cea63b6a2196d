#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests that the cluster learns which files its units write and read, and that Debian's servers raise no false problem.
#
#   test-observation.sh BUILD_DIRECTORY
# shellcheck disable=SC2016
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
for program in nginx smbd smbclient mariadbd curl mkfs.ext4; do
  command -v $program >/dev/null || { echo "needs $program"; exit 77; }
done

both () { on n1 "$@"; on n2 "$@"; }
lists () { [[ $(on n1 cluster problems --json) =~ $1 ]]; }
lacks () { ! lists "$1"; }
is_quiet () { lacks 'configuration-differs|resource-at-risk|restart-pending'; }
ask () { on "$1" curl --noproxy '*' -fsS -m 20 "http://127.0.0.1:8001$2" "${@:3}"; }
differs () { [[ $(on n1 cluster resource diff app-service || true) == *"$1"* ]]; }
at_end () { on n1 cluster problems; }

# The server's configuration names no path: it reads and writes the one in the request.
install_app ()
{
  cat >"$shared/app.py" <<'END'
import http.server, os, pathlib, urllib.parse

class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        path = pathlib.Path(urllib.parse.unquote(self.path))
        files = [file for file in path.iterdir() if file.is_file()] if path.is_dir() else [path]
        self.answer(b"".join(file.read_bytes() for file in files) if self.path != "/" else b"")

    def do_POST(self):
        path = pathlib.Path(urllib.parse.unquote(self.path))
        path.with_suffix(".part").write_bytes(self.rfile.read(int(self.headers["Content-Length"])))
        os.rename(path.with_suffix(".part"), path)
        self.answer(b"")

    def answer(self, body):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(body)

http.server.HTTPServer(("", 8001), Handler).serve_forever()
END
  both sh -ec 'install /shared/app.py /usr/local/bin
    printf "%s\n" [Service] "ExecStart=/usr/bin/python3 /usr/local/bin/app.py" ProtectSystem=full PrivateTmp=yes \
      StateDirectory=app WorkingDirectory=/opt/shop/current >/etc/systemd/system/app.service
    mkdir -p /opt/shop/releases/1; echo V=1 >/opt/shop/releases/1/helper.py; ln -s releases/1 /opt/shop/current
    systemctl daemon-reload'
}

# The observer has judged all earlier accesses once it reports a later one.
await_observer ()
{
  on n1 sh -ec "echo n1 >/opt/$1"
  ask n1 "/opt/$1"
  within 60 lists "/opt/$1 is missing on n2"
  on n1 cluster resource accept app-service "/opt/$1"
  on n1 cluster validate >/dev/null || true
}

open_lab observe 2 "$1"
"$lab" up 2 --unified --tree "$tree"
make_cluster 2
on n1 cluster cluster set Detection=relaxed --yes

step "an adoption follows a link from the data to the settings"
install_app
both sh -ec 'printf "%s\n" [projects] "path = /opt/%S" "guest ok = yes" "read only = no" >>/etc/samba/smb.conf'
on n1 sh -ec 'mkdir -p /var/lib/app /etc/site; echo n1 >/etc/site/settings; ln -s /etc/site/settings /var/lib/app
  systemctl start app nginx smbd mariadb'
within 30 ask n1 /
for unit in app nginx smbd mariadb; do
  on n1 cluster adopt $unit --data=none --copy-configuration --yes
done
[ "$(on n2 cat /etc/site/settings)" = n1 ] || wrong "the linked file was not copied"
on n1 cluster resource set app-service AcceptedDifferences=data:/var/lib/app,data:/opt/shop
on n1 cluster resource set nginx-service AcceptedDifferences=data:/var/www/html
on n1 cluster resource set smbd-service AcceptedDifferences=data:/var/lib/samba
on n1 cluster resource set mariadb-service AcceptedDifferences=data:/var/lib/mysql

step "servers with Debian's settings raise no problem, even if the machines differ"
within 60 on n1 systemctl is-active cluster-observer
on n1 sh -ec 'useradd only-here; echo "# n1" | tee -a /etc/hosts /etc/nsswitch.conf /etc/resolv.conf'
await_observer first
for unit in app nginx smbd mariadb; do
  on n1 cluster resource restart $unit-service
done
on n1 sh -ec 'curl --noproxy "*" -fsS http://127.0.0.1/ >/dev/null; smbclient -N -L 127.0.0.1
  mariadb -e "create database shop; create table shop.sales (id int); insert into shop.sales values (1)"'
within 30 ask n1 /etc/passwd
ask n1 /tmp/scratch -d x
ask n1 /var/log/app-messages -d x
await_observer second
within 60 is_quiet

step "a file that the standby lacks is a problem, and a sync copies it"
on n1 sh -ec 'mkdir "/opt/my site"; echo one >"/opt/my site/greeting"'
ask n1 /opt/my%20site/greeting
within 60 lists '/opt/my site/greeting is missing on n2'
follow_remedy n1 configuration-differs '^cluster resource sync'
[ "$(on n2 cat '/opt/my site/greeting')" = one ] || wrong "the sync has not copied the file"

step "code in the working directory is compared, although the directory is accepted as data"
on n1 sh -ec 'echo V=2 >/opt/shop/current/helper.py'
ask n1 /opt/shop/current/helper.py
within 60 lists '/opt/shop/releases/1/helper.py has different contents on n2 and n1'
follow_remedy n1 configuration-differs '^cluster resource sync'
[ "$(on n2 cat /opt/shop/current/helper.py)" = V=2 ] || wrong "the sync has not copied the code"

step "a release that only the owner has is a problem"
deploy () { on "$1" sh -ec 'cd /opt/shop; cp -a releases/1 releases/3; ln -sfn releases/3 current'; }
deploy n1
within 60 lists '/opt/shop/current has a link to releases/1 on n2, and a link to releases/3 on n1'
differs /opt/shop/current || wrong "resource diff does not show the link"
deploy n2
within 60 is_quiet

step "a large tree is counted"
on n1 sh -ec 'mkdir /opt/library; for name in $(seq 300); do echo $name >/opt/library/$name; done'
ask n1 /opt/library >/dev/null
within 60 lists '/opt/library has 0 files on n2, and 300 files on n1'
on n1 tar -C / -c opt/library | on n2 tar -C / -x
within 60 is_quiet

step "a second share is a problem"
on n1 sh -ec 'install -d -o nobody /opt/projects; smbclient -N //127.0.0.1/projects -c "mkdir 2027; put /etc/hosts 2027/plan"'
within 60 lists 'the data in /opt/projects stays behind'
! on n1 cluster move smbd n2 || wrong "the group has moved without its share"
on n1 cluster resource accept smbd-service data:/opt/projects
within 60 is_quiet

step "a binary log is data"
both sh -ec 'install -d -o mysql /var/log/mysql; printf "[mysqld]\nlog_bin = /var/log/mysql/mysql-bin.log\n" >/etc/mysql/conf.d/log.cnf'
on n1 cluster resource restart mariadb-service
within 60 lists 'the data in /var/log/mysql stays behind'
on n1 cluster resource accept mariadb-service data:/var/log/mysql
within 60 is_quiet

step "a later mount is observed, and can be unmounted"
on n1 sh -ec 'truncate -s 16M /shared/disk; mkfs.ext4 -q /shared/disk; mkdir /mnt/disk; mount -o loop /shared/disk /mnt/disk
  mkdir /mnt/disk/uploads'
is_disk_seen () { ask n1 /mnt/disk/uploads/scan -d x && lists 'the data in /mnt/disk/uploads stays behind'; }
within 60 is_disk_seen
on n1 sh -ec 'observer=$(systemctl show --value --property MainPID cluster-observer)
  kill -STOP $observer; cat /mnt/disk/uploads/scan; umount /mnt/disk; kill -CONT $observer'
within 60 is_quiet

step "what was learned survives a move, and the loss of the node that learned it"
on n1 cluster move app n2
on n1 sh -ec 'systemctl stop cluster-observer; rm -r /run/cluster-observer; systemctl restart clusterd'
within 60 are_up n1 n2
on n2 sh -ec 'echo two >"/opt/my site/greeting"'
within 60 lists '/opt/my site/greeting has different contents on n1 and n2'
differs '/opt/my site/greeting' || wrong "resource diff does not show the file"
on n1 cluster resource accept app-service '/opt/my site/greeting'
within 60 is_quiet
on n1 cluster validate >/dev/null || true
lacks restart-pending || wrong "an observed file asks for a restart"
