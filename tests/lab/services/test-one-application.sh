#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# An application of a shipped template that not every machine can run: made on one of two booted machines, and found again on the other, with what it
# wrote, once the first has lost its power.
#
#   test-one-application.sh BUILD_DIRECTORY
#
# Fails over templates: container
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/applications.sh
. "$here/applications.sh"
address=10.77.1.101

# need_program PROGRAM PACKAGE...
need_program () { PATH=$PATH:/usr/sbin command -v "$1" >/dev/null || { echo "needs $1: apt-get install ${*:2}"; exit 77; }; }

# both COMMANDS: on both machines at once
both ()
{
  on n1 sh -euc "$1" &
  on n2 sh -euc "$1"
  wait $!
}

# is_refused GROUP PATTERN: the group may not move to n2.
is_refused () { local said; ! said=$(on n1 cluster move "$1" n2 2>&1) && grep -E -- "$2" <<<"$said"; }
inside () { on n1 podman exec store-container /bin/busybox sh -ec "$1"; }
has_check () { [[ $(on n2 cluster resource show store-container -g HealthCheck) == http://127.0.0.1:8081/* ]]; }
is_stopped () { [ -z "$(on "$1" podman ps --quiet --filter=name=store-container)" ]; }

try_local_data ()
{
  local common='--network=host --cgroups=disabled --stop-signal=KILL'
  local options="$common --restart=always -v /srv/uploads:/uploads --mount type=volume,src=named,dst=/named -v /cache"
  local files=(/data/rows /uploads/file /named/file /cache/file) fact

  step "a container keeps its data and its node"
  both 'mkdir /srv/uploads'
  on n1 cluster group create store --template=container --set=image=localhost/store:1 --set=pull=no \
    --set=command='/bin/busybox httpd -f -p 8081 -h /data' --set=options="$options"
  on n1 cluster move store n1
  on n1 cluster online store
  within 60 has_check
  inside "for file in ${files[*]} /layer; do echo kept >\$file; done"
  for fact in store-container:/data /srv/uploads volumes/named/_data store-container:/cache; do
    is_refused store "accept store-container .*$fact" || wrong "$fact does not keep the group on its node"
  done
  on n1 cluster offline store
  is_stopped n1 || wrong "the container runs after its stop"
  on n1 cluster online store
  inside "/bin/busybox cat ${files[*]} /layer"
  on n1 cluster resource set store-container --private Parameters="image=localhost/store:1,run_cmd=/bin/busybox sleep 1d,run_opts=$common --rm -v /cache"
  for _ in 1 2; do
    on n1 cluster offline store
    on n1 cluster online store
    inside '/bin/busybox cat /data/rows /cache/file; [ ! -e /layer ]'
  done

  step "a container that its engine has started on a standby is stopped, and keeps its volume"
  # shellcheck disable=SC2086 # the options are words
  on n2 podman run --detach --name=store-container --restart=always $common localhost/store:1 \
    /bin/busybox sh -c 'echo stray >/data/rows; exec /bin/busybox sleep 1d'
  within 120 is_stopped n2
  on n1 cluster resource accept store-container data:store-container:/data data:store-container:/cache
  on n1 cluster move store n2
  [ "$(on n2 podman exec store-container /bin/busybox cat /data/rows)" = stray ] || wrong "the stop has removed a volume"
  on n1 cluster offline store
  on n1 cluster group delete store --destroy --yes
}

try_init_script ()
{
  step "the files that the daemon of an init script writes keep it on its node"
  cat >"$shared/ledger" <<'END'
#!/bin/sh
daemon="start-stop-daemon --pidfile /run/ledger.pid"
case $1 in
  start) $daemon --start --background --make-pidfile --startas /bin/sh -- -c 'exec >>/srv/books/journal; echo entry; exec sleep 1d' ;;
  stop) $daemon --stop --oknodo --retry 5 --remove-pidfile ;;
  status) $daemon --status ;;
esac
END
  both 'mkdir /srv/books; install /shared/ledger /etc/init.d'
  on n1 sh -ec 'cluster group create ledger; cluster resource create ledger-script --group=ledger --type=ocf-agent Agent=lsb:ledger
    cluster move ledger n1; cluster online ledger'
  is_refused ledger 'accept ledger-script data:/srv/books' || wrong "the group has left its data"
  on n1 cluster offline ledger
  on n1 cluster group delete ledger --destroy --yes
}

# A web server in a container whose image holds nothing but busybox. Each machine adds its name to the page.
try_container ()
{
  # shellcheck disable=SC2016
  # Here podman can neither lay an overlay on the overlay, nor make a key ring or a group of processes.
  both 'mkdir -p /etc/containers
    printf "[storage]\ndriver = \"vfs\"\nrunroot = \"/run/podman\"\ngraphroot = \"/var/lib/podman\"\n" >/etc/containers/storage.conf
    printf "[containers]\nkeyring = false\n" >/etc/containers/containers.conf
    image=$(mktemp -d)
    for file in /bin/busybox $(ldd /bin/busybox | grep --only-matching "/lib[^ ]*"); do
      install -D "$file" "$image$file"
    done
    ln -s busybox "$image/bin/true"
    tar -C "$image" -c . | podman import --quiet - localhost/web:1
    tar -C "$image" -c . | podman import --quiet --change="VOLUME /data" - localhost/store:1'
  try_local_data
  try_init_script
  on_disk disk 'echo page >/mnt/page'

  make web container disk /srv/disk --set=address=$address --set=image=localhost/web:1 --set=command='/bin/busybox httpd -f -p 8080 -h /www' \
    --set=options='--network=host --cgroups=disabled -v /srv/disk:/www'
  on n1 sh -c 'hostname >>/srv/disk/page'
  [ "$(on n2 curl --silent http://$address:8080/page | paste -s)" = $'page\tn1' ] || wrong "the container does not serve what is on the disk"
  take_over web
  on n2 sh -c 'hostname >>/srv/disk/page'
  [ "$(on n2 curl --silent http://$address:8080/page | paste -s)" = $'page\tn1\tn2' ] || wrong "on n2 the container does not serve what is on the disk"
}

need_program podman podman
need_program busybox busybox
open_lab container 2 "$1"
"$lab" up 2 --tree "$tree"
make_cluster 2
step container
try_container
step "done"
