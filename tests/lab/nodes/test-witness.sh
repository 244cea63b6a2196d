#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests two booted machines with a witness, a file that both reach: whichever loses power, the other one goes on; and who
# missed something does not go on alone.
#
#   test-witness.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab witness 2 "$1"
# shellcheck source=tests/lab/switch.sh
. "$here/switch.sh"
at_end () { disconnect_switch; }

value_is () { [ "$(on "$1" cluster database get /applications/lab/value)" = "$2" ]; }
writes () { on "$1" cluster database set /applications/lab/value "$2" --timeout 5s; }
witness_is () { [[ "$(on "$1" cluster quorum show -g Witness)" == *"$2"* ]]; }

step "two machines become one cluster"
"$lab" up 2 --tree "$tree" --setup "$here/fence-setup.sh"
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

step "with fence devices, a witness that is away loses its vote, and regains it when it returns"
connect_switch n1 n2
on n1 cluster fence create switch --agent=fence_lab
on n1 cluster fence set switch passwd=secret:switch Action=off
on n1 cluster node fence-levels n1 switch
on n1 cluster node fence-levels n2 switch
on n1 cluster group create vip --template=address --set=address=10.77.1.100
on n1 cluster online vip

all_vote () { witness_is "$1" voting && has_voters "$1" 3 && votes_are "$1" 3; }
is_pair () { witness_is "$1" away && has_voters "$1" 2 && survives_next "$1"; }
on_both () { "$1" n1 && "$1" n2; }
within 60 on_both all_vote
mv "$shared/witness" "$shared/away"
within 60 on_both is_pair
on n1 cluster events | grep "vote is suspended" >/dev/null || wrong "no event reports the suspension"
mv "$shared/away" "$shared/witness"
within 60 on_both all_vote

step "the owner loses power while the witness is away, and the other node fences it and takes over"
mv "$shared/witness" "$shared/away"
within 60 on_both is_pair
lost=$(owner_of n1 vip)
left=n1; [ "$lost" = n2 ] || left=n2
"$lab" kill "$lost"
within 90 writes $left "by fencing"
within 30 group_is $left vip online $left
were_cut 1 || wrong "$lost was not fenced exactly once"

step "the fenced node cannot lead with the witness"
"$lab" kill $left
mv "$shared/away" "$shared/witness"
echo on >"$power/$lost.is"
"$lab" start "$lost"
within 60 witness_is "$lost" waiting
writes "$lost" stale && wrong "it took a write"
"$lab" start $left
within 60 are_up n1 n2
within 30 value_is "$lost" "by fencing"
within 60 on_both all_vote

step "without a witness again"
on n2 cluster quorum witness none
within 30 witness_is n1 none
within 30 has_voters n1 2
has_let_go () { ! on "$1" pgrep --exact cluster-witness; }
within 30 has_let_go n1
within 30 has_let_go n2
writes n2 last
step "done"
