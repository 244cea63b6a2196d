#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests with Debian's cron and dpkg that the cron jobs of an application follow it, and tests cluster-runs-here.
#
#   test-cron-jobs.sh BUILD_DIRECTORY
# shellcheck disable=SC2016
set -euo pipefail

[ -x /usr/lib/ocf/resource.d/heartbeat/Stateful ] || { echo "the package resource-agents is not installed"; exit 77; }
here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab cron 3 "$1"

# build_package VERSION: a server with a client program, a crontab and a daily script.
build_package ()
{
  local root=$shared/shop-$1

  mkdir -p "$root"/{DEBIAN,etc/cron.{d,daily},lib/systemd/system,usr/bin}
  printf '%s\n' 'Package: shop' "Version: $1" 'Architecture: all' 'Maintainer: nobody' 'Description: a shop' >"$root/DEBIAN/control"
  # The new conffiles are in place before dpkg's database says so.
  printf '#!/bin/sh\nsleep 4\n' | install /dev/stdin "$root/DEBIAN/postinst"
  printf '%s\n' /etc/cron.d/shop /etc/cron.daily/shop >"$root/DEBIAN/conffiles"
  printf '%s\n' '[Service]' 'ExecStart=/bin/sleep infinity' User=www-data '[Install]' WantedBy=multi-user.target >"$root/lib/systemd/system/shop.service"
  echo "* * * * * root note package$1" >"$root/etc/cron.d/shop"
  printf '#!/bin/sh\nnote daily%s\n' "$1" | install /dev/stdin "$root/etc/cron.daily/shop"
  printf '#!/bin/sh\nnote "$1$(cat)"\n' | install /dev/stdin "$root/usr/bin/till"
  dpkg-deb --root-owner-group --build "$root"
}

install_package () { on "$1" systemd-run --quiet --wait --pipe dpkg --no-triggers --force-unsafe-io --install "${@:2}" </dev/null; }
has_text () { on "$1" grep --fixed-strings --quiet -- "$3" "$2"; }
runs_here () { on "$1" runuser -u nobody -- cluster-runs-here "${2:-shop}"; }
exits_with () { local code=0; "${@:2}" || code=$?; [ $code = "$1" ]; }
list_jobs () { on "$1" sh -c 'cd /etc; grep -r . cron.d* /var/spool/cron/crontabs crontab | sort; dpkg-divert --list "*cron*"'; }
has_problem () { [[ $(on n1 cluster problems) == *"$1"* ]]; }
lacks_problem () { ! has_problem "$1"; }

# expect_runs NODE:JOB...: in a whole minute, cron runs exactly these jobs.
expect_runs ()
{
  local wanted got minute=$((EPOCHSECONDS / 60 + 1))

  wanted=$(printf '%s\n' "$@" | sort | xargs)
  within 100 has_finished $minute
  got=$(sed -n "s/^$minute //p" "$shared/runs" | sort | xargs)
  [ "$got" = "$wanted" ] || wrong "cron ran '$got' instead of '$wanted'"
}
has_finished () { [ "$EPOCHSECONDS" -ge $(($1 * 60 + 15)) ]; }

"$lab" up 3 --unified --tree "$tree"
download_package cron-daemon-common
download_package cron
build_package 1
build_package 2
install -m 666 /dev/null "$shared/runs"
printf '#!/bin/sh\necho "$(($(date +%%s) / 60)) $(hostname):$1" >>/shared/runs\n' >"$shared/note"
for node in n1 n2; do
  on $node rm -f /var/lib/man-db/auto-update
  on $node install /shared/note /usr/bin
  on $node sh -c 'cp /shared/cron-daemon-common_*.deb /tmp/common.deb; cp /shared/cron_*.deb /tmp/cron.deb'
  install_package $node /tmp/common.deb
  install_package $node /tmp/cron.deb /shared/shop-1.deb
  on $node systemctl enable --now cron
  echo '* * * * * www-data note machine' | on $node tee /etc/cron.d/other
done
on n1 systemctl enable --now shop
echo '* * * * * till du\%mp%-in' | on n1 crontab -
own_jobs=$(list_jobs n1)
make_cluster 3
on n1 cluster cluster set Detection=relaxed --yes

step "the plan lists the jobs"
plan=$(on n1 cluster adopt shop --data=none --check=none --yes)
echo "$plan"
for job in '/etc/cron.d/shop (* * * * * note): runs on the owner' '/etc/cron.daily/shop: runs on the owner' \
  'crontabs/root (* * * * * till): runs on the owner' '/etc/cron.d/other (* * * * * note): stays'; do
  [[ $plan == *"$job"* ]] || wrong "the plan lacks $job"
done
on n1 cluster group owners shop n1 n2

step "the guard answers any user, also while clusterd restarts"
within 30 runs_here n1
exits_with 1 runs_here n2
exits_with 2 runs_here n1 shopp
on n1 sh -ec 'systemctl restart --no-block clusterd; for i in $(seq 100); do cluster-runs-here shop; sleep 0.05; done'
within 60 group_is n2 shop online n1

step "a drain leaves a service that a person has stopped, and the plan of a move says that it starts"
on n1 systemctl stop shop
within 30 has_problem "'shop.service' was stopped outside the cluster"
[[ $(on n1 cluster move shop n2 --plan) == *"was stopped outside the cluster, and the move starts it"* ]]
! on n1 cluster node drain n1 || wrong "the drain has succeeded"
! on n2 systemctl is-active shop || wrong "the drain has started the service"
on n1 cluster node resume n1
on n1 cluster resource control shop-service start
within 30 runs_here n1

step "they run on the owner only, and a package upgrade asks nothing"
within 90 has_text n2 /var/spool/cron/crontabs/root till
for node in n1 n2; do
  within 60 has_text $node /etc/cron.d/shop cluster-runs-here
  on $node cmp /etc/cron.daily.cluster/shop /shared/shop-1/etc/cron.daily/shop
  install_package $node /shared/shop-2.deb
  within 60 has_text $node /etc/cron.d/shop 'exit 0; note package2'
  on $node /etc/cron.daily/shop
done
[ "$(grep -o 'n.:daily.' "$shared/runs")" = n1:daily2 ]
expect_runs n1:package2 n1:du%mp-in n1:machine n2:machine
has_problem "apt install cron" # on n3
lacks_problem "the cron job"

step "an edit with crontab -e reaches the next owner, and a node that boots runs nothing"
# crontab tells an edit by the second of the file's time.
printf '#!/bin/sh\nsed -i s/du.%%mp%%-in/edited/ "$1"; touch -d "2 seconds" "$1"\n' | install /dev/stdin "$shared/editor"
on n1 env EDITOR=/shared/editor crontab -e
within 90 has_text n2 /var/spool/cron/crontabs/root edited
on n1 sh -c 'systemctl disable clusterd; sync'
"$lab" kill n1
within 90 on n2 cluster node confirm-down n1 --confirm=lab --yes --reason "it is off"
within 90 runs_here n2
"$lab" start n1
within 90 on n1 systemctl is-active cron
exits_with 1 runs_here n1
expect_runs n2:package2 n2:edited n1:machine n2:machine
on n1 systemctl enable --now clusterd
within 90 are_up n1 n2

step "an excluded job stays with each node"
on n1 cluster resource set shop-service LocalCronJobs=/etc/cron.d/shop
for node in n1 n2; do within 90 on $node cmp /etc/cron.d/shop /shared/shop-2/etc/cron.d/shop; done

step "removing the package or deleting the resource gives each node its own jobs back"
on n1 cluster move shop n1
within 30 runs_here n1
exits_with 1 runs_here n2
on n2 systemctl stop clusterd
on n2 /usr/libexec/cluster/cluster-release-cron
[[ $(list_jobs n2) != *cluster* && $(list_jobs n2) != *till* ]]
on n1 cluster offline shop
exits_with 1 runs_here n1
on n1 cluster group delete shop --destroy --yes
own_jobs=$(sed 's/package1/package2/; s/daily1/daily2/; s/du.%mp%-in/edited/' <<<"$own_jobs" | grep -v 'root:#')
has_own_jobs () { [ "$(list_jobs n1 | grep -v 'root:#')" = "$own_jobs" ]; }
within 60 has_own_jobs

step "the jobs of a resource with PrimaryOnly follow the primary"
on n2 systemctl start clusterd
within 90 are_up n1 n2
on n1 cluster group create db --clone --primaries=1
on n1 cluster resource create db-server --group db --type ocf-agent Agent=ocf:heartbeat:Stateful
on n1 cluster online db
runs_here n1 db || on n1 cluster promote db n1
on n1 cluster resource create till --group db --type generic-service ServiceName=shop.service PrimaryOnly=yes
on n1 cluster online till
within 30 runs_here n1 db
exits_with 1 runs_here n2 db
within 90 has_text n2 /var/spool/cron/crontabs/root edited
on n1 cluster promote db n2
within 30 runs_here n2 db
exits_with 1 runs_here n1 db
expect_runs n2:package2 n2:edited n1:machine n2:machine

step "the answer ends with the lease, even if clusterd cannot say so"
on n1 cluster cluster set FencingPolicy=none --confirm=lab --yes --reason "a lab"
on n2 sh -c 'mkdir -p /run/systemd/system/clusterd.service.d; printf "[Service]\\nRestart=no\\n" >/run/systemd/system/clusterd.service.d/off.conf; systemctl daemon-reload'
on n2 systemctl kill --signal=KILL clusterd
runs_here n2 db
within 90 exits_with 1 runs_here n2 db
