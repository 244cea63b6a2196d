# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# What tests of several machines share. Sourced; $here is the folder of this file.
# shellcheck disable=SC2154,SC2034

# shellcheck source=tests/lab/need.sh
. "$here/need.sh"

lab=$here/lab.sh

# open_lab NAME COUNT BUILD_DIRECTORY: what was built is installed in $tree, for COUNT machines that all reach $shared. They end with the
# test, after at_end, which it may define anew.
open_lab ()
{
  need_lab
  command -v corosync >/dev/null || { echo "needs corosync: apt-get install corosync"; exit 77; }
  # The number: a run that was cut off leaves its machines behind, and another may be on.
  export CLUSTER_LAB=$1-$$
  machines=$2
  build=$3
  tree=$(mktemp -d)
  shared=/tmp/cluster-$CLUSTER_LAB/shared
  trap close_lab EXIT
  trap 'echo "WRONG: exit code $? in line $LINENO: $BASH_COMMAND"' ERR
  DESTDIR=$tree meson install -C "$build" --no-rebuild --quiet
}

close_lab ()
{
  local code=$?

  # The ERR trap does not see a command that fails inside a function.
  [[ $code =~ ^(0|77)$ || ${FUNCNAME[1]:-} =~ ^(main|wrong)$ ]] \
    || echo "WRONG: exit code $code in ${FUNCNAME[*]:1}, called from the lines ${BASH_LINENO[*]:1}"
  [ $code = 0 ] || tell_all "$machines"
  at_end || true
  "$lab" down || true
  rm -rf "$tree"
}

at_end () { :; }

step () { printf '\n== %3d s: %s\n' "$SECONDS" "$*"; }
wrong () { echo "WRONG: $*"; exit 1; }
on () { "$lab" exec "$@"; }

# within SECONDS COMMAND...: far more than it takes; a machine with much else to do is slow.
within ()
{
  local end=$((SECONDS + $1 * ${CLUSTER_VM_SLOWDOWN:-1})) limit=$1 pause_ms=50 pause
  shift

  until "$@" >/dev/null 2>&1; do
    [ $SECONDS -lt $end ] || wrong "not within $limit s: $*"
    # Each try starts several processes: poll less often during a long wait, since other labs need the processors.
    printf -v pause '0.%03d' $pause_ms
    [ -z "${CLUSTER_LAB_VM:-}" ] || pause=$((1 + ${CLUSTER_VM_SLOWDOWN:-1}))
    read -r -t "$pause" <> <(:) || true
    [ $pause_ms -ge 400 ] || pause_ms=$((pause_ms + 50))
  done
}

# What every node says of NODES (all of them run)
are_up ()
{
  local node other

  for node in "$@"; do
    for other in "$@"; do
      [ "$(on "$node" cluster node show "$other" -g State)" = up ] || return 1
    done
  done
}

node_is () { [ "$(on "$1" cluster node show "$2" -g State)" = "$3" ]; }
# group_is VIEWER GROUP STATE [NODE]
group_is () { [ "$(on "$1" cluster group show "$2" -g "State${4:+,OwnerNode}")" = "$3${4:+$'\t'$4}" ]; }
owner_of () { on "$1" cluster group show "$2" -g OwnerNode; }
answers () { on "$1" cluster status; }
finds () { [[ "$(on "$1" cluster validate)" == *"$2"* ]]; }
# follow_remedy NODE FINDING [COMMAND]: runs the command that a problem or a validation result offers. The finding must end.
# FINDING and COMMAND are regular expressions; see tests/matrix/remedies.py.
follow_remedy () { /usr/bin/python3 -B "$here/../matrix/remedies.py" "$@" || wrong "the remedy for $2 does not work"; }
has_voters () { [ "$(on "$1" cluster quorum show -g ExpectedVotes)" = "$2" ]; }
votes_are () { [ "$(on "$1" cluster quorum show -g Votes)" = "$2" ]; }
process_of_service () { on "$1" systemctl show --value --property MainPID "$2"; }
is_another_process () { ! [[ "$(process_of_service "$1" "$2")" =~ ^($3|0)$ ]]; }

# is_guarded NODE UNIT
is_guarded () { [[ $(on "$1" systemctl show --value --property=DropInPaths "$2") == *cluster-guard* ]]; }
# is_enabled NODE UNIT: a guard makes every unit "enabled-runtime".
is_enabled () { [ "$(on "$1" systemctl is-enabled "$2")" = enabled ]; }
# lift_guards NODE: until its next boot, systemctl starts stray copies there.
lift_guards () { on "$1" touch /run/cluster/permits/all; }

# make_cluster COUNT: machines that are up become one cluster. With tokens: not every machine lets in by ssh.
make_cluster ()
{
  local count=$1 number token

  within 60 on n1 cluster setup show
  on n1 cluster create lab --address=10.77.1.1 --address=10.77.2.1
  within 60 node_is n1 n1 up
  [ -z "${CLUSTER_LAB_VM:-}" ] || on n1 cluster cluster set Detection=relaxed --yes
  for number in $(seq 2 "$count"); do
    within 60 on "n$number" cluster setup show
    token=$(on n1 cluster node add "n$number" --address="10.77.1.$number" --address="10.77.2.$number")
    on "n$number" cluster join --token="$token"
  done
  within 60 has_voters n1 "$count"
  # shellcheck disable=SC2046
  within 60 are_up $(seq -f 'n%g' "$count")
}

# add_witness_server MACHINE: that machine becomes the witness of the cluster of n1 and n2.
add_witness_server ()
{
  on "$1" systemctl enable --now cluster-witness-server.socket
  on n1 cluster quorum witness server "Host=10.77.1.${1#n}" "Token=$(on "$1" cluster-witness-server enroll)"
  within 60 survives_next n1
  within 60 survives_next n2
}

survives_next () { [ "$(on "$1" cluster quorum show -g SurvivesNext)" = yes ]; }

# download_package NAME: puts Debian's package into /shared of a running lab, or skips the test.
download_package ()
{
  local cache=/var/cache/cluster-lab/packages

  mkdir -p $cache
  compgen -G "$cache/$1_*.deb" || (cd $cache && apt-get -qq download "$1") || { machines=0; echo "cannot download $1"; exit 77; }
  cp "$cache/$1"_*.deb "$shared"
}

# install_tree NODE: installs $tree on a running node.
# Puts each file in place by renaming it, as dpkg does: polkit reads a rule file as soon as it appears.
install_tree ()
{
  on "$1" mkdir /var/tmp/new
  tar -C "$tree" -cf - usr etc | on "$1" tar -C /var/tmp/new -xf - --no-same-owner
  # shellcheck disable=SC2016
  on "$1" sh -ec 'cd /var/tmp/new; find . -type d -printf "/%P\n" | xargs mkdir --parents
    find . ! -type d | while read -r file; do mv --no-target-directory "$file" "/$file"; done'
  # On a node with running guests, a reload of the bus hangs if it directly follows a reload of systemd.
  on "$1" sh -c 'systemd-sysusers; systemd-tmpfiles --create --prefix=/run/cluster; systemctl reload dbus; systemctl daemon-reload'
}

# shut_down NODE...: shuts down the cluster of these nodes, and waits until their monitors have ended.
shut_down ()
{
  local node

  on "$1" cluster cluster shutdown --confirm=lab --yes
  for node; do within 120 has_no_cluster_process "$node"; done
}
has_no_cluster_process () { [ -z "$(on "$1" systemctl list-units --no-legend --state=active,deactivating clusterd.service 'cluster-resource-monitor@*')" ]; }

# stop_and_upgrade NODE...: upgrades all nodes of a cluster whose release allows no rolling upgrade.
stop_and_upgrade ()
{
  local node

  shut_down "$@"
  for node; do install_tree "$node"; done
  for node; do on "$node" systemctl start clusterd; done
  within 60 are_up "$@"
}

# upgrade_node NODE: upgrades one of three running nodes.
upgrade_node ()
{
  install_tree "$1"
  on "$1" systemctl restart clusterd
  within 60 are_up n1 n2 n3
}

has_update_ended () { on "$1" cluster update --status --wait=30s || [ $? = 7 ]; }

# await_update NODE: follows the update across that node's reboot. The update must succeed.
await_update ()
{
  within 900 has_update_ended "$1"
  on "$1" cluster update --status
}

# tell_all COUNT: what is known of a failure
tell_all ()
{
  local node

  for node in $(seq -f 'n%g' "$1"); do
    echo "--- $node"
    on "$node" journalctl --no-pager -o short-monotonic -n 40 -u clusterd -u corosync -u 'cluster-resource-monitor@*' || true
    on "$node" cluster status || true
  done
}
