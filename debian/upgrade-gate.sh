# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh
# Refuses an unsupported rolling upgrade. dpkg unpacks the remaining packages after one has failed, so debian/rules puts
# this into the preinst of every package that needs the same version as cluster-server.

# refuse CAUSE: prints the steps that are on stdin, and ends the script.
refuse ()
{
  {
    echo "Error: $1"
    echo "This package was not installed, and the cluster keeps running as before."
    cat
  } >&2
  exit 1
}

# read_property OBJECT PROPERTY: prints a number or a simple string of the running clusterd, or nothing.
read_property ()
{
  busctl --auto-start=no get-property org.cluster.Service "/org/cluster/$1" "org.cluster.$1" "$2" 2>/dev/null | cut -d ' ' -f 2 | tr -d '"'
}

# clusterd lists the resources that may be running in this file. It blanks the line of a stopped resource.
has_resources ()
{
  grep -qs '[^ ]' /run/cluster/active
}

# An upgrade has replaced the file of an old monitor, but /proc still has it. It contains its version and a semicolon.
has_old_monitor ()
{
  for process in $(systemctl show --value --property=MainPID 'cluster-resource-monitor@*.service'); do
    ! grep -aqs '0\.[1-4]\.0;' "/proc/$process/exe" || return 0
  done
  return 1
}

check_running_node ()
{
  version=$(read_property Setup Version)
  level=$(read_property Cluster ProtocolLevel)
  if [ -z "$version" ] || [ -z "$level" ]; then
    refuse "clusterd does not answer, so it is unknown whether this node allows a rolling upgrade." <<END
Run "systemctl start clusterd", wait until "cluster status" works, and install again.
If clusterd cannot start, run "systemctl disable clusterd", reboot, install again, and run "systemctl enable --now clusterd".
END
  elif dpkg --compare-versions "$version" lt 0.5~; then
    refuse "This node runs Cluster Server $version, but a rolling upgrade needs release 0.5." <<END
To avoid an outage, first upgrade all nodes to 0.5. Otherwise:
  1. End the maintenance mode of the cluster if it is on, and run: cluster cluster shutdown --confirm=NAME
  2. Install the new packages on every node.
  3. Reboot every node.
END
  elif [ "$level" -lt 6 ]; then
    refuse "The cluster is at protocol level $level, but a rolling upgrade needs level 6." <<END
  1. Upgrade all nodes to release 0.5.
  2. Run: cluster cluster raise-level
  3. Install the new packages again.
END
  elif has_old_monitor; then
    refuse "A resource monitor of a release before 0.5 still runs on this node." <<END
  1. Run: cluster node drain NODE
  2. Wait until "cluster problems" no longer lists monitor-outdated for the node, and install the new packages again.
  3. Run: cluster node resume NODE
END
  fi
}

check_upgrade ()
{
  installed=$(dpkg-query --show --showformat='${Version}' cluster-server 2>/dev/null) || installed=
  ! dpkg --compare-versions "$installed" ge 0.6~ || return 0
  state=$(systemctl is-active clusterd.service) || true
  if has_resources || { [ -e /var/lib/cluster/node.conf ] && [ "$state" != inactive ] && [ "$state" != failed ]; }; then
    check_running_node
  fi
}

if [ "$1" != abort-upgrade ] && [ -z "${DPKG_ROOT:-}" ] && [ -d /run/systemd/system ]; then
  check_upgrade
fi
