#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Puts the same server through each way into the cluster and out of it, and requires the same protections.
#
#   test-ways.sh BUILD_DIRECTORY
# shellcheck disable=SC2016,SC2317
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
for program in busybox curl; do
  command -v $program >/dev/null || { echo "needs $program"; exit 77; }
done

# The name of the unit and its group, its port, the way in, and the way out.
rows=(
  'adopted 8001 by_adoption by_hand_back'
  'served 8002 by_template by_group_deletion'
  'created 8003 by_commands by_resource_deletion'
  'filed 8004 by_file by_file_without_it'
  'imported 8005 by_importer by_undo'
  'kept 8006 by_web_template by_leaving_the_cluster'
)

c () { on n1 cluster "$@"; }
by_adoption ()
{
  [[ $(c adopt "$name" --data=local --plan 2>&1) != *fencing* ]] || wrong "a service that stays is said to need fencing"
  c adopt "$name" --data=local --yes
}
by_template () { c group create "$name" --template=service --set=unit="$name.service"; }
by_web_template ()
{
  c group create "$name" --template=web-server --set=unit="$name.service" --set=address=10.77.1.16 --set=check="http://:$port/"
}
by_commands ()
{
  c group create "$name"
  c resource create "$name-service" --group="$name" --type=generic-service ServiceName="$name"
}
by_file ()
{
  printf '%s\n' 'format = 3' "[group $name]" "[resource $name-service]" 'Type = generic-service' "Group = $name" \
    "ServiceName = $name.service" >"$shared/file.conf"
  c config apply /shared/file.conf --merge --yes
}
by_importer ()
{
  cat >"$shared/cib.xml" <<END
<cib><configuration><crm_config/><nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes><resources>
<group id="$name"><primitive id="$name-service" class="systemd" type="$name"/></group></resources><constraints/></configuration></cib>
END
  on n1 sh -c 'cluster config from-pacemaker /shared/cib.xml >/shared/cib.conf || [ $? = 12 ]' # it has no fence devices
  import=$(c config apply /shared/cib.conf --merge --yes | sed -n 's/.*(revision \([0-9]*\)).*/\1/p')
}

by_hand_back () { c group delete "$name" --keep-running --yes; }
by_group_deletion () { c offline "$name" && c group delete "$name" --destroy --yes; }
by_resource_deletion () { c offline "$name" && c resource delete "$name-service" --yes; }
by_file_without_it ()
{
  c offline "$name"
  printf '%s\n' 'format = 3' "scope = group $name" "[group $name]" >"$shared/file.conf"
  c config apply /shared/file.conf --yes
}
by_undo () { c offline "$name" && c undo "$import" --yes --confirm=lab; }
by_leaving_the_cluster ()
{
  c offline "$name"
  c node evict n2 --confirm=lab --yes
  within 60 on n2 cluster setup remove --confirm=lab --yes
  within 60 on n2 test ! -e "/run/systemd/generator/$name.service.d"
  c group delete "$name" --destroy --yes
}

# each FUNCTION: calls it with the fields of each row.
each ()
{
  local row name port way_in way_out

  for row in "${rows[@]}"; do
    read -r name port way_in way_out <<<"$row"
    echo "-- $name"
    "$1"
  done
}

resource () { c resource list -g Name,Type,Group | awk -F '\t' -v group="$name" '$2 == "generic-service" && $3 == group { print $1 }'; }
is_active () { on "$1" systemctl --quiet is-active "$name"; }
is_free () { ! is_guarded "$1" "$name"; }
has_never_started () { [ "$(on "$1" systemctl show --value --property=InactiveExitTimestampMonotonic "$name")" = 0 ]; }
has_check () { [[ $(c resource show "$(resource)" --json) == *"http://:$port/"* ]]; }
lists () { [[ $(c problems) == *"$1"* ]]; }
links () { on "$1" sh -c 'find /etc/systemd/system -type l -lname "/opt/*" -printf "%p %l\n" | sort'; }

# The unit is linked from /opt, has an alias, and is enabled on both nodes.
install_server ()
{
  for node in n1 n2; do
    on $node sh -ec "install -d -o www-data /srv/$name; mkdir /opt/$name
      printf '%s\n' [Service] User=www-data 'ExecStart=/bin/busybox httpd -f -p $port -h /srv/$name' \
        [Install] WantedBy=multi-user.target Alias=$name-alias.service >/opt/$name/$name.service
      systemctl --quiet --no-reload enable /opt/$name/$name.service"
  done
  on n1 sh -ec "echo $name >/srv/$name/index.html; chown www-data /srv/$name/index.html; systemctl daemon-reload; systemctl start $name"
}

enter ()
{
  local pid

  pid=$(process_of_service n1 "$name")
  $way_in
  c online "$name"
  group_is n1 "$name" online n1 || wrong "$name is not online on its node"
  [ "$(process_of_service n1 "$name")" = "$pid" ] || wrong "$name was restarted"
}

check_protections ()
{
  within 90 has_check
  within 90 lists "the data in /srv/$name"
  if c move "$name" n2; then wrong "$name has left its data"; fi
  within 30 is_guarded n2 "$name"
  on n2 systemctl start "$name-alias"
  has_never_started n2 || wrong "$name has started on the standby"
  on n1 systemctl restart "$name"
  is_active n1 || wrong "$name cannot be restarted on its owner"
}

check_standby () { has_never_started n2 || wrong "a boot has started $name on the standby"; }

leave ()
{
  $way_out
  within 30 is_free n1
}

check_boot ()
{
  within 30 is_active n1
  within 30 is_active n2
}

open_lab ways 2 "$1"
"$lab" up 2 --unified --tree "$tree"
make_cluster 2
c cluster set Detection=relaxed --yes
each install_server
on n2 systemctl daemon-reload
before=$(links n1; links n2)

step "each way in keeps the process"
each enter

step "a server that runs on both nodes keeps its data and its process"
name=twice port=8007
install_server
on n2 sh -ec 'systemctl daemon-reload; systemctl start twice'
pid=$(process_of_service n1 twice)
on n2 cluster group create twice --template=service --set=unit=twice.service
on n2 cluster move twice n2
if on n2 cluster online twice; then wrong "it is online without its data"; fi
within 30 lists 'has data of its own in /srv/'
on n2 sh -ec 'systemctl stop twice; cluster online twice'
group_is n1 twice online n1 || wrong "it is not with its data"
[ "$(process_of_service n1 twice)" = "$pid" ] || wrong "it was restarted"
before=$(links n1; links n2)

step "each has a health check, stays with its data, and starts nowhere else"
each check_protections

step "a boot starts nothing on the standby, also in maintenance mode"
name=created
c maintenance on $name
"$lab" stop n2
"$lab" start n2
within 90 are_up n1 n2
each check_standby

step "in maintenance mode, a person may start it on the standby, but a package may not"
on n2 sh -ec "mkdir -p /tmp/p/DEBIAN; cd /tmp/p/DEBIAN
  printf '%s\n' 'Package: $name' 'Version: 1' 'Architecture: all' 'Maintainer: nobody' 'Description: empty' >control
  printf '%s\n' '#!/bin/sh' 'deb-systemd-invoke stop $name.service' >preinst
  printf '%s\n' '#!/bin/sh' 'deb-systemd-invoke start $name.service' >postinst
  chmod +x preinst postinst; dpkg-deb --build /tmp/p /shared/p.deb"
within 30 on n2 sh -c 'ls /run/cluster/permits/*.open'
on n2 sh -ec 'rm -f /usr/sbin/policy-rc.d; dpkg --install /shared/p.deb'
has_never_started n2 || wrong "a package has started $name on the standby"
on n2 systemctl start $name
is_active n2 || wrong "a person cannot start $name in maintenance mode"
on n2 systemctl stop $name
c maintenance off $name

step "a package restarts it on the owner, also if it is disabled there"
on n1 sh -ec "mv /etc/systemd/system/multi-user.target.wants/$name.service /etc/systemd/system/$name-alias.service /root
  systemctl daemon-reload; rm -f /usr/sbin/policy-rc.d; dpkg --install /shared/p.deb"
is_active n1 || wrong "the package has left $name stopped"
on n1 sh -ec "mv /root/$name.service /etc/systemd/system/multi-user.target.wants; mv /root/$name-alias.service /etc/systemd/system
  systemctl daemon-reload"

step "what a person stops stays stopped, also just after a package"
on n1 systemctl stop $name
within 30 lists "'$name.service' was stopped outside the cluster"
! is_active n1 || wrong "the cluster has started $name"
c resource control $name-service start
within 30 is_active n1

step "each way out leaves the links, and the start at boot"
each leave
[ "$(links n1; links n2)" = "$before" ] || wrong "the links have changed: $(links n1; links n2)"
for node in n1 n2; do
  "$lab" stop $node
  "$lab" start $node
done
each check_boot
step "passed"
