#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests two booted machines with a witness, a file that both reach: whichever loses power, the other one goes on; and who
# missed something does not go on alone.
#
#   test-witness.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab witness 2 "$1"

value_is () { [ "$(on "$1" cluster database get /applications/lab/value)" = "$2" ]; }
writes () { on "$1" cluster database set /applications/lab/value "$2" --timeout 5s; }
witness_is () { [[ "$(on "$1" cluster quorum show -g Witness)" == *"$2"* ]]; }

step "two machines become one cluster"
"$lab" up 2 --tree "$tree"
make_cluster 2

step "a file that is not the same everywhere is no witness"
refusal=$(on n1 cluster quorum witness disk Path=/var/lib/witness 2>&1) && wrong "it was taken"
[[ $refusal == *n2* ]] || wrong "it does not say that it is n2 that lacks it: $refusal"
witness_is n1 none || wrong "there is a witness all the same"

step "one that is, votes"
on n1 cluster quorum witness disk Path=/shared/witness --plan | grep /shared/witness >/dev/null || wrong "the plan does not say what is to be"
if on n1 test -e /shared/witness; then wrong "the plan has made it"; fi
on n1 cluster quorum witness disk Path=/shared/witness --reason "two machines"
within 30 witness_is n1 voting
within 30 witness_is n2 voting
within 30 has_voters n1 3
within 30 votes_are n1 3
on n1 sh -c 'cluster config export >/tmp/all.conf && cluster config apply /tmp/all.conf --yes'
witness_is n1 voting || wrong "an import has taken it away"
writes n1 first
within 30 value_is n2 first

step "it is named again, and under a name that only n1 knows: it stays the one that it is"
identity () { head -c 4096 "$shared/witness" | cksum; }
before=$(identity)
on n1 cluster quorum witness disk Path=/shared/witness
on n1 ln -s /shared/witness /var/lib/alias
on n1 cluster quorum witness disk Path=/var/lib/alias && wrong "it was taken"
[ "$(identity)" = "$before" ] || wrong "it was made anew"

step "at a shutdown it outlasts the service"
[[ "$(on n1 systemctl show --property After clusterd)" == *cluster-witness@* ]] || wrong "they are stopped side by side"

for lost in n2 n1; do
  left=n1; [ $lost = n2 ] || left=n2
  step "$lost loses power, $left goes on"
  "$lab" kill $lost
  within 60 writes $left "without $lost"
  within 30 has_voters $left 1
  within 30 votes_are $left 1
  on $left corosync-quorumtool -s | grep 'Quorate: *Yes' >/dev/null || wrong "Corosync still expects the lost node's vote"
  step "$lost is back, and has learned it"
  "$lab" start $lost
  within 60 are_up n1 n2
  within 30 value_is $lost "without $lost"
  within 30 has_voters $left 3
done

step "the network breaks, both reach the witness: one of them goes on"
"$lab" partition n1 n2
within 60 eval "writes n1 parted || writes n2 parted"
{ writes n1 again && writes n2 again; } && wrong "both go on"
"$lab" heal-all
within 60 are_up n1 n2

step "a node that sees a copy of the witness does not count it"
within 30 witness_is n1 voting
within 30 witness_is n2 voting
follower=n1; [ "$(on n1 cluster cluster show -g Coordinator)" = n2 ] || follower=n2
on $follower sh -ec 'cp /shared/witness /shared/copy; mount --bind /shared/copy /shared/witness'
within 30 witness_is $follower "different copies"
within 30 finds n1 witness
within 30 finds n2 witness
on $follower umount --lazy /shared/witness
within 30 witness_is $follower voting

step "n2 misses something, and then n1 is off: n2 does not go on alone"
"$lab" kill n2
within 60 writes n1 missed
"$lab" kill n1
"$lab" start n2
within 60 witness_is n2 ahead
refusal=$(writes n2 refused 2>&1) && wrong "it took a write"
[[ $refusal == *witness* ]] || wrong "it does not say why: $refusal"

step "n1 is back: all is there"
"$lab" start n1
within 60 are_up n1 n2
within 30 value_is n2 missed

step "without a witness again"
on n2 cluster quorum witness none
within 30 witness_is n1 none
within 30 has_voters n1 2
has_let_go () { ! on "$1" pgrep --exact cluster-witness; }
within 30 has_let_go n1
within 30 has_let_go n2
writes n2 last
step "done"
