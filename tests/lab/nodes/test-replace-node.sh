#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests address changes, a node that has the host name of another one, the replacement of a machine, and the
# key that a replaced or evicted machine keeps.
#
#   test-replace-node.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab replace 3 "$1"

application () { on n1 pgrep --full --exact 'sleep 471113'; }

key_of () { on "$1" md5sum /etc/corosync/authkey; }
has_new_key () { [ "$(key_of n1)" != "$key" ] && [ "$(key_of n2)" = "$(key_of n1)" ]; }
reports_key () { [[ $(on n1 cluster problems --json) == *key-exposed* ]]; }
reports_no_key () { ! reports_key; }

# rejoin TOKEN: n3 is a member again and has kept its settings, and the application on n1 was not restarted.
rejoin ()
{
  on n3 cluster join --token="$1"
  within 60 are_up n1 n2 n3
  within 60 has_voters n1 3
  [ "$(on n3 cluster resource show app -g PossibleOwners)" = "$owners" ] || wrong "the possible owners changed"
  [ "$(on n3 cluster node show n3 -g Description)" = "rack 4" ] || wrong "the description is lost"
  [ "$(application)" = "$process" ] || wrong "the application was restarted"
}

step "the only node of a cluster changes its address in place"
"$lab" up 3 --tree "$tree"
within 60 on n3 cluster setup show
on n3 sh -ec "cluster create solo --address=10.77.1.3
  cluster group create web
  cluster resource create app --group web --type generic-application 'CommandLine=sleep 471114'
  cluster group online web"
process=$(on n3 pgrep --full --exact 'sleep 471114')
on n3 cluster node set-address n3 10.77.2.3 --confirm=solo
within 60 on n3 sh -c 'corosync-cfgtool -s | grep -q 10.77.2.3'
within 60 on n3 cluster node set n3 Description=moved
[ "$(on n3 pgrep --full --exact 'sleep 471114')" = "$process" ] || wrong "the application was restarted"
on n3 sh -ec 'cluster group offline web; cluster setup remove --confirm=solo'

step "n3 joins with the host name of n1"
# clusterd and cluster-setup are running, and must notice the new name.
on n3 sh -ec 'systemctl start cluster-setup; hostname n1'
make_cluster 3
on n1 sh -ec "cluster group create web
  cluster resource create app --group web --type generic-application 'CommandLine=sleep 471113'
  cluster group move web n1
  cluster resource remove-owner app n2
  cluster node set n3 'Description=rack 4'
  cluster group online web"
owners=$(on n1 cluster resource show app -g PossibleOwners)
process=$(application)

step "it gets another address"
on n3 ip address add 10.77.1.33/24 dev eth0
token=$(on n2 cluster node set-address n3 10.77.1.33 10.77.2.3 --confirm=lab)
on n3 cluster setup remove --confirm=lab
rejoin "$token"
on n1 grep -q 'ring0_addr: 10.77.1.33' /etc/corosync/corosync.conf || wrong "corosync.conf lacks the new address"

step "it is lost, and reinstalled with the same addresses"
on n3 sh -ec 'systemctl stop clusterd; systemctl stop --job-mode=ignore-dependencies corosync;
  rm -rf /var/lib/cluster/* /etc/corosync/corosync.conf /etc/corosync/authkey'
within 60 node_is n1 n3 down
key=$(key_of n1)
token=$(on n1 cluster node replace n3 --confirm=lab)
has_new_key || wrong "the replaced machine still has a valid key"
on n3 systemctl start clusterd
within 60 on n3 cluster setup show
rejoin "$token"
on n1 cluster group move web n3
within 30 group_is n1 web online n3

step "an eviction changes the key, and restarts nothing"
on n1 cluster group move web n1
process=$(application)
key=$(key_of n1)
on n2 cluster node evict n3 --confirm=lab
within 60 has_new_key
within 30 reports_no_key
[ "$(key_of n3)" = "$key" ] || wrong "the evicted machine got the new key"
on n3 cluster setup remove --confirm=lab
on n3 cluster join --token-file=/dev/stdin <<<"$(on n1 cluster node add n3 --address=10.77.1.3 --address=10.77.2.3)"
within 60 has_voters n1 3

step "the change waits for a node whose Corosync still runs"
on n3 sh -ec 'ip address add 10.77.1.44/24 dev eth0; ip address add 10.77.2.44/24 dev eth1'
on n1 cluster node add n4 --address=10.77.1.44 --address=10.77.2.44 >/dev/null # its token is the key
on n2 systemctl stop clusterd
within 60 node_is n1 n2 down
key=$(key_of n1)
on n1 cluster node evict n4 --confirm=lab
within 30 reports_key
[ "$(key_of n1)" = "$key" ] || wrong "the key changed without n2"
on n2 systemctl start clusterd
within 60 has_new_key
within 30 reports_no_key
within 60 are_up n1 n2 n3

step "it does not wait for a node that is powered off, which returns with a copy of the key"
on n1 cluster node add n4 --address=10.77.1.44 --address=10.77.2.44 >/dev/null
"$lab" stop n3
within 60 node_is n1 n3 down
key=$(key_of n1)
on n1 cluster node evict n4 --confirm=lab
within 60 has_new_key
within 30 reports_no_key
[[ $(on n2 cluster problems --json) == *key-missed:n3* ]] || wrong "nothing says that n3 cannot rejoin"
"$lab" start n3
within 60 on n3 systemctl is-active corosync clusterd
[ "$(key_of n3)" = "$key" ] || wrong "n3 does not have the old key"
on n1 cat /etc/corosync/authkey | on n3 sh -ec 'cat >/etc/corosync/authkey; systemctl restart corosync clusterd'
within 90 are_up n1 n2 n3
on n3 systemctl stop clusterd
within 60 node_is n1 n3 down
[[ $(on n1 cluster problems --json) != *key-missed* ]] || wrong "n3 is still said to have an old key"
[ "$(application)" = "$process" ] || wrong "the application was restarted"
step "done"
