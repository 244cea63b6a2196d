#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Makes a cluster of fresh machines from a workstation, as Cluster Administrator does it: over ssh, without a word typed on any of them. One that cannot
# join leaves nothing behind, and joins once it is corrected.
#
#   test-founding.sh BUILD_DIRECTORY FOUNDER    FOUNDER is found-cluster.c
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/workstation.sh
. "$here/workstation.sh"
founder=$(readlink -f "$2")
[ -x /usr/sbin/sshd ] || { echo "needs sshd: apt-get install openssh-server"; exit 77; }
open_lab founding 3 "$1"

found () { PATH=$place:$PATH LD_LIBRARY_PATH=$build/lib/client "$founder" "$@"; }
has_witness () { on "$1" cluster quorum show -g Witness | grep /shared/witness >/dev/null; }
has_setup () { [ "$(on "$1" cluster setup show -g State)" = "$2" ]; }

step "three machines that belong to no cluster"
cp "$founder" "$tree/usr/bin/found-cluster"
"$lab" up 3 --tree "$tree"
place=/tmp/cluster-$CLUSTER_LAB/workstation
mkdir -m 700 "$place"
make_ssh "$place"
for node in n1 n2 n3; do within 60 has_setup $node none; done

step "a cluster of them, with a witness; Corosync does not start on one"
# shellcheck disable=SC2016 # the other shell reads it
on n3 sh -c 'mv /usr/sbin/corosync /usr/sbin/corosync.whole; printf "#!/bin/sh\n[ \"\$1\" = -v ] && exec /usr/sbin/corosync.whole -v\nexit 1\n" >/usr/sbin/corosync; chmod 755 /usr/sbin/corosync'
! said=$(found --witness=/shared/witness Finance n1 n2 n3 2>&1) || wrong "n3 cannot have joined: $said"
echo "$said"
[[ $said == *"removed from the cluster again"* ]] || wrong "it does not say what was taken back"
within 60 are_up n1 n2
[ "$(on n1 cluster node list -g Name | wc -l)" = 2 ] || wrong "n3 is still in the list"
has_setup n3 none || wrong "n3 was changed"
within 30 has_witness n2
within 60 has_voters n1 3

step 'corrected, it joins by itself, as from the entry “Join This Computer”'
on n3 mv /usr/sbin/corosync.whole /usr/sbin/corosync
on n3 found-cluster --join n1 .
within 60 are_up n1 n2 n3
within 60 has_voters n1 3
[ "$(on n1 cluster cluster show -g Name)" = Finance ] || wrong "it is called otherwise"
[ "$(on n1 cluster network list -g Name | wc -l)" = 2 ] || wrong "not both networks are used"
step "done"
