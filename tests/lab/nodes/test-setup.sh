#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Freshly booted machines become a cluster, with a command each; what cannot work is refused, and says what is wrong, before
# anything is changed; a node is taken out again.
#
#   test-setup.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/need.sh
. "$here/need.sh"
need_lab
for program in corosync sshd ssh-keygen; do
  command -v "$program" >/dev/null || [ -x "/usr/sbin/$program" ] || { echo "needs $program"; exit 77; }
done

build=$1
export CLUSTER_LAB=setup-$$
lab=$here/lab.sh
tree=$(mktemp -d)

ended ()
{
  local code=$? node

  if [ $code != 0 ]; then
    for node in n1 n2 n3 n4; do
      echo "---- $node"
      "$lab" exec $node journalctl --no-pager -o short-monotonic -n 40 -u clusterd -u cluster-setup -u corosync || true
    done
  fi
  "$lab" down || true
  rm -rf "$tree"
}
trap ended EXIT

step () { printf '\n== %s\n' "$*"; }
wrong () { echo "WRONG: $*"; exit 1; }
on () { "$lab" exec "$@"; }

# within SECONDS COMMAND...
within ()
{
  local end=$((SECONDS + $1))
  shift

  until "$@" >/dev/null 2>&1; do
    [ $SECONDS -lt $end ] || wrong "not in time: $*"
    read -r -t 0.1 <> <(:) || true
  done
}

# refused WORD COMMAND...: it fails, and says WORD
refused ()
{
  local word=$1 said
  shift

  ! said=$("$@" 2>&1) || wrong "not refused: $*"
  echo "refused: $said"
  [[ $said == *"$word"* ]] || wrong "the refusal of '$*' does not say '$word'"
}

setup_state () { on "$1" cluster setup show -g State; }
is_setup () { [ "$(setup_state "$1")" = "$2" ]; }
state_of () { on "$1" cluster node show "$2" -g State; }
is_up () { [ "$(state_of "$1" "$2")" = up ]; }
# What Corosync on NODE knows: nodes that are members, expected votes, whether it is quorate.
members_of () { on "$1" corosync-cmapctl runtime.members. | grep -c 'status (str) = joined'; }
votes_of () { on "$1" corosync-quorumtool -s | sed -n 's/^Expected votes: *//p'; }
has_members () { [ "$(members_of "$1")" = "$2" ]; }
has_votes () { [ "$(votes_of "$1")" = "$2" ]; }
conf_of () { on "$1" cat /etc/corosync/corosync.conf; }
says_taken_out () { on "$1" cluster status | grep 'This node was evicted' >/dev/null; }
has_nothing () { ! on "$1" ls /etc/corosync/authkey /var/lib/cluster/node.conf >/dev/null 2>&1; }

step "machines that belong to no cluster"
DESTDIR=$tree meson install -C "$build" --no-rebuild --quiet
"$lab" up 4 --tree "$tree"
for node in n1 n2 n3 n4; do
  within 30 is_setup $node none
done
refused 'not belong to a cluster' on n1 cluster group create web

step "what cannot work is refused before anything is changed"
refused 'network: ' on n1 cluster create Lab --address=10.77.1.9
refused 'network: ' on n1 cluster create Lab
on n4 touch /etc/corosync/corosync.conf
refused 'configuration: ' on n4 cluster create Lab --address=10.77.1.4
on n4 rm /etc/corosync/corosync.conf
refused 'name: ' on n2 cluster join no-such-host
refused 'not belong to a cluster' on n2 cluster join n1
has_nothing n1 || wrong "n1 was changed"
has_nothing n2 || wrong "n2 was changed"
on n1 systemctl is-active --quiet corosync && wrong "Corosync runs on n1"

step "a cluster of one"
[[ "$(on n1 cluster create Lab --address=10.77.1.1 --address=10.77.2.1)" == *"UDP ports 5405"* ]] || wrong "it is not made, or there is no word of firewalls"
is_setup n1 running || wrong "n1 is $(setup_state n1)"
within 30 is_up n1 n1
[ "$(on n1 stat -c '%a %U' /etc/corosync/authkey)" = '400 root' ] || wrong "the key is not root's alone"
refused 'already' on n1 cluster create Lab --address=10.77.1.1
on n1 cluster group create web

step "a second one that cannot join says why, and nothing is changed anywhere"
refused 'network: ' on n2 cluster join n1 --address=10.77.1.9 --address=10.77.2.9
refused 'same number of addresses' on n2 cluster join n1
refused 'name: ' on n2 cluster join n1 --node=n1 --address=10.77.1.2 --address=10.77.2.2
refused 'clock: ' on n1 cluster node add n2 --address=10.77.1.2 --address=10.77.2.2 --clock="$((($(date +%s) - 3600) * 1000000))"
refused 'UDP ports 5405' on n1 cluster node add n9 --address=10.77.1.9 --address=10.77.2.9
on n1 systemctl stop ssh
refused 'ssh' on n2 cluster join n1 --address=10.77.1.2 --address=10.77.2.2
on n1 systemctl start ssh
[ "$(on n1 cluster node list -g Name | wc -l)" = 1 ] || wrong "the list of nodes has changed: $(on n1 cluster node list)"
has_nothing n2 || wrong "n2 was changed"

step "a firewall is named, and so is what is left of the attempt"
wall () { on "$1" nft "add table inet wall; flush table inet wall; add chain inet wall input { type filter hook input priority 0; }; add rule inet wall input $2 drop"; }
wall n2 'th dport 5405-5412'
! said=$(on n2 cluster join n1 --address=10.77.1.2 --address=10.77.2.2 2>&1) || wrong "it has joined through a firewall"
echo "$said"
[[ $said == *"a firewall appears to block"*"cluster node evict n2"*"found no other node"* ]] || wrong "that does not say it all"
has_nothing n2 || wrong "n2 was changed"

step "a node that has not come costs Corosync no quorum"
conf_of n1 | grep 10.77.1.2 >/dev/null || wrong "Corosync does not know n2"
has_votes n1 1 || wrong "Corosync expects $(votes_of n1) votes"
on n1 corosync-quorumtool -s | grep '^Quorate: *Yes' >/dev/null || wrong "Corosync has lost its quorum"

step "over ssh, with two networks"
on n2 nft delete table inet wall
on n2 cluster join n1 --address=10.77.1.2 --address=10.77.2.2
within 30 is_up n1 n2
within 30 is_up n2 n1
within 30 has_votes n1 2
within 30 has_members n2 2
[ "$(on n2 cluster group list -g Name)" = web ] || wrong "n2 does not know what n1 made"

step "with a token, as where there is no ssh"
token=$(on n2 cluster node add n3 --address=10.77.1.3 --address=10.77.2.3 CanHost=no)
[[ "$(on n2 cluster node show n3 -g CanHost)" =~ no|false ]] || wrong "CanHost was not taken"
on n2 cluster node set n3 CanHost=yes
refused 'Omit --node' on n3 cluster join --token="$token" --node=other
[ "$(on n2 cluster node add n3 --address=10.77.1.3 --address=10.77.2.3 | cut -c 1-15)" = cluster-join-1: ] || wrong "no second token"
refused 'token' on n3 cluster join --token="${token:0:200}"
on n3 cluster join --token="$token"
for node in n1 n2 n3; do
  within 30 is_up $node n3
  within 30 has_members $node 3
  within 30 has_votes $node 3
done
{ [ "$(conf_of n1)" = "$(conf_of n2)" ] && [ "$(conf_of n1)" = "$(conf_of n3)" ]; } || wrong "corosync.conf differs"
on n3 cluster status

step "a power cut of all: they find each other again"
"$lab" kill n1 n2 n3
for node in n1 n2 n3; do "$lab" start $node; done
for node in n1 n2 n3; do within 60 is_up $node n3; done

step "a new key, with everybody"
before=$(on n1 md5sum /etc/corosync/authkey)
on n1 cluster cluster rotate-key >/dev/null 2>&1 &
other=$!
if on n2 cluster cluster rotate-key; then wait $other || true; else wait $other || wrong "of two at once both were refused"; fi
[ "$(on n1 md5sum /etc/corosync/authkey)" != "$before" ] || wrong "the key is the old one"
[ "$(on n1 md5sum /etc/corosync/authkey)" = "$(on n3 md5sum /etc/corosync/authkey)" ] || wrong "the keys differ"
for node in n1 n2 n3; do
  { is_up $node n1 && is_up $node n2 && is_up $node n3; } || wrong "a node is away: $(on $node cluster node list)"
done
on n1 cluster group create files

step "while one is off nobody else joins: it would not know the new one"
"$lab" kill n3
within 60 has_members n1 2
refused 'n3' on n4 cluster join n1 --address=10.77.1.4 --address=10.77.2.4
has_nothing n4 || wrong "n4 was changed"
"$lab" start n3
within 60 is_up n1 n3
wall n4 'tcp dport 5405-5412'
said=$(on n4 cluster join n1 --address=10.77.1.4 --address=10.77.2.4 2>&1) || wrong "$said"
[[ $said != *firewall* ]] || wrong "a firewall that is as it was advised is complained of: $said"
for node in n1 n2 n3 n4; do
  within 60 is_up $node n4
  within 60 has_members $node 4
  within 60 has_votes $node 4
done
[ "$(conf_of n1)" = "$(conf_of n3)" ] || wrong "corosync.conf differs"

step "one that is off for good is evicted"
"$lab" kill n4
within 60 has_members n1 3
on n1 cluster node evict n4 --confirm=Lab
for node in n1 n2 n3; do within 30 has_votes $node 3; done

step "one is taken out"
refused 'evict' on n3 cluster setup remove --confirm=Lab
refused 'confirm' on n1 cluster node evict n3
on n1 cluster node evict n3 --confirm=Lab
within 30 has_votes n1 2
within 30 has_votes n2 2
conf_of n1 | grep 10.77.1.3 >/dev/null && wrong "corosync.conf of n1 still has n3"
within 30 says_taken_out n3
on n3 cluster setup remove --confirm=Lab
is_setup n3 none || wrong "the command ends before the machine is free"
has_nothing n3 || wrong "something is left on n3"
on n3 systemctl is-active --quiet corosync && wrong "Corosync runs on n3"
is_up n1 n2 || wrong "n2 is $(state_of n1 n2)"

step "it can make a cluster of its own, and give that up"
on n3 cluster create Other --address=10.77.1.3
is_up n3 n3 || wrong "it waits for the nodes of its former cluster"
on n3 cluster setup remove --confirm=Other

step "and comes back, as another node"
on n3 cluster join n1 --address=10.77.1.3 --address=10.77.2.3
is_up n3 n3 || wrong "the command ends before the node has caught up"
for node in n1 n2 n3; do within 30 is_up $node n3; done
within 30 has_votes n3 3
step "done"
