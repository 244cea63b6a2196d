#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Checks that ./dev installs packages without starting or enabling services. A lab node is the developer's machine.
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
need_lab
snippets=/usr/share/debhelper/autoscripts
[ -d $snippets ] || { echo "needs debhelper: apt-get install debhelper"; exit 77; }

export CLUSTER_LAB=install-$$
shared=/tmp/cluster-$CLUSTER_LAB/shared
trap '"$lab" down' EXIT

# make_package NAME VERSION unit|script: a service, with the maintainer script that debhelper would write.
make_package ()
{
  local root=$shared/$1-$2 parts=(postinst-init)

  install -d -m 755 "$root/DEBIAN"
  printf 'Package: %s\nVersion: %s\nArchitecture: all\nMaintainer: lab\nDescription: a service\n' "$1" "$2" >"$root/DEBIAN/control"
  if [ "$3" = unit ]; then
    parts=(postinst-systemd-enable postinst-systemd-restart)
    printf '[Service]\nExecStart=sleep infinity\n[Install]\nWantedBy=multi-user.target\n' \
      | install -D -m 644 /dev/stdin "$root/usr/lib/systemd/system/$1.service"
  else
    printf '#!/bin/sh\n### BEGIN INIT INFO\n# Provides: %s\n# Default-Start: 2 3 4 5\n# Default-Stop: 0 1 6\n### END INIT INFO\n' "$1" \
      | install -D /dev/stdin "$root/etc/init.d/$1"
  fi
  { echo '#!/bin/sh -e'; cat "${parts[@]/#/$snippets/}"; } \
    | sed -E "s/#UNITFILES?#/$1.service/; s/#RESTART_ACTION#/restart/; s/#SCRIPT#/$1/; s/#INITPARMS#/defaults/
        s/#INVOKE_RCD_PARAMS#//; s/#ERROR_HANDLER#/exit 1/" | install /dev/stdin "$root/DEBIAN/postinst"
  dpkg-deb --build "$root" "$root.deb"
}

# check_services STATE SERVICE...
check_services ()
{
  local service state

  for service in "${@:2}"; do
    state=$(on n1 sh -c "systemctl is-enabled $service 2>/dev/null; systemctl is-active $service; true" | xargs)
    [ "$state" = "$1" ] || wrong "$service is $state instead of $1"
  done
}

"$lab" up 1
on n1 sh -c 'rm -rf /usr/sbin/policy-rc.d /var/lib/apt/lists/*'
cp "$here/../runner/install-packages.sh" "$shared"
for kind in unit script; do
  for version in 1 2; do
    make_package old-$kind $version $kind
    make_package new-$kind $version $kind
  done
done
make_package later 1 unit

step "an ordinary installation enables and starts services"
on n1 dpkg --install /shared/old-{unit,script}-1.deb
check_services "enabled active" old-{unit,script}
process=$(process_of_service n1 old-unit)

step "new services stay off, and existing ones keep running even if their packages are upgraded"
on n1 /shared/install-packages.sh /shared/new-{unit,script}-1.deb /shared/old-{unit,script}-2.deb
check_services "disabled inactive" new-{unit,script}
check_services "enabled active" old-{unit,script}
[ "$(process_of_service n1 old-unit)" = "$process" ] || wrong "the existing service was restarted"

step "later installations work as usual, and an upgrade does not enable the new services"
! on n1 /shared/install-packages.sh no-such-package || wrong "a failed installation exited with 0"
on n1 dpkg --install /shared/later-1.deb /shared/new-{unit,script}-2.deb
check_services "enabled active" later
check_services "disabled inactive" new-{unit,script}
step "done"
