#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests two nodes with a witness server on n3, at a round-trip time of 150 ms.
#
#   test-witness-server.sh BUILD_DIRECTORY [--short]
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
[ -x /usr/sbin/sshd ] || { echo "needs sshd: apt-get install openssh-server"; exit 77; }
open_lab witness-server 3 "$1"
install -D "$here/delay-proxy.py" "$tree/opt/delay-proxy.py"
host=10.77.1.3:5414
store=/var/lib/cluster-witness-server

writes () { on "$1" cluster database set /applications/lab/value "$2" --timeout 5s; }
value_is () { [ "$(on "$1" cluster database get /applications/lab/value)" = "$2" ]; }
witness_is () { [[ "$(on "$1" cluster quorum show -g Witness)" == *"$2"* ]]; }
both_see () { within 60 witness_is n1 "$1"; within 60 witness_is n2 "$1"; }
has_records () { [ "$(on n3 find $store -name '*.record' | wc -l)" = "$1" ]; }
advises () { [[ "$(on "$1" cluster problems)" == *"$2"* ]]; }
helper_of () { on "$1" pgrep --exact --euid nobody cluster-witness; }
at_end () { on n3 journalctl --no-pager -n 20 -u cluster-witness-server; }

step "one node enrolls with a token"
"$lab" up 3 --tree "$tree"
within 60 on n3 cluster setup show
on n3 systemctl disable --now clusterd
on n3 systemctl enable --now cluster-witness-server.socket
on n3 systemd-run /opt/delay-proxy.py 5414 5413 150
make_cluster 1
token=$(on n3 cluster-witness-server enroll)
on n1 cluster quorum witness server Host=$host --plan
module=$(echo /usr/lib/*/gio/modules/libgiognutls.so)
on n1 mv "$module" /root/tls.so
refusal=$(on n1 cluster quorum witness server Host=$host Token="$token" 2>&1) && wrong "the witness works without TLS"
[[ $refusal == *"install the package glib-networking"* ]] || wrong "$refusal"
on n1 mv /root/tls.so "$module"
refusal=$(on n1 cluster quorum witness server Host=$host Token="${token#*-}-${token#*-}" 2>&1) && wrong "another certificate was accepted"
[[ $refusal == *"did not issue"* ]] || wrong "$refusal"
on n1 cluster quorum witness server Host=$host Token=- <<<"$token"

step "a node that joins later uses the witness"
on n2 cluster join --token="$(on n1 cluster node add n2 --address=10.77.1.2 --address=10.77.2.2)"
both_see voting
within 60 has_voters n1 3
within 60 votes_are n1 3
on n2 cluster quorum witness server Host=$host Token=- <<<"$token"
refusal=$(on n2 cluster quorum witness server Host=10.77.2.3 Token="$token" 2>&1) && wrong "a used token was accepted"
[[ $refusal == *"enroll again"* ]] || wrong "$refusal"

if $is_long; then
  step "a server on a node, and an unknown user, are refused"
  on n1 systemctl start cluster-witness-server.socket
  on n1 ip address add 10.77.1.99/24 dev eth0
  for address in 10.77.1.1 10.77.1.99; do
    refusal=$(on n2 cluster quorum witness server Host=$address Token="$(on n1 cluster-witness-server enroll)" 2>&1) && wrong "$address was accepted"
    [[ $refusal == *"is a node"* ]] || wrong "$refusal"
  done
  refusal=$(on n2 cluster quorum witness server Host=admin@$host 2>&1) && wrong "an unknown user was accepted"
  [[ $refusal == *"Login to"*"Host=$host"* ]] || wrong "$refusal"
fi

step "the key cannot be read"
on n1 cluster database get /witness/Token && wrong "the token is readable"
shown=$(on n1 sh -ec 'cluster config export; cluster quorum show --json; cluster database list /witness --json; cluster database changes 1 --json
  cluster database snapshot; cluster events --json; cluster snapshot save /root/snapshot; zcat -f /root/snapshot | tr -d "\0"; journalctl -u clusterd')
[[ $shown == *$host* && $shown != *"${token#*-}"* ]] || wrong "the key is shown, or the host is not"

for lost in n1 n2; do
  $is_long || [ $lost = n1 ] || break
  left=n1; [ $lost = n2 ] || left=n2
  step "$lost loses power, and $left continues, also after a crash of the server"
  "$lab" kill $lost
  within 60 writes $left alone
  on n3 systemctl kill --signal=KILL cluster-witness-server
  within 60 writes $left "without $lost"
  "$lab" start $lost
  within 90 are_up n1 n2
  within 30 value_is $lost "without $lost"
  both_see voting
done

if $is_long; then
  step "a slow helper is not started again"
  both_see voting
  helper=$(helper_of n1)
  on n1 kill -STOP "$helper"
  within 30 witness_is n1 away
  on n1 kill -CONT "$helper"
  both_see voting
  [ "$(helper_of n1)" = "$helper" ] || wrong "another helper was started"

  step "the nodes continue without the server"
  "$lab" cut n3
  both_see away
  writes n1 unplugged
  writes n2 unplugged
  shown=$(on n1 cluster node drain n2 --yes 2>&1)
  # A node that shuts down cleanly gives up its vote, as the next step shows.
  [[ $shown == *"is paused"* && $shown != *"loses quorum"* ]] || wrong "$shown"
  on n1 cluster node resume n2

  step "a node leaves cleanly without the server, and the other continues"
  "$lab" stop n2
  within 60 writes n1 left
  "$lab" heal n3
  "$lab" start n2
  both_see voting

  step "a lone node is told its options, and continues when the server returns"
  "$lab" cut n3
  both_see away
  "$lab" kill n2
  within 30 advises n1 "Start another node, or repair the witness"
  "$lab" heal n3
  within 60 writes n1 healed
  # A majority that forms again first gives n2 30 s to return.
  within 60 has_voters n1 1
  on n1 cluster quorum witness server Host=$host
  within 30 has_records 1
  on n3 cp -a $store /root/backup
  "$lab" start n2
  within 90 are_up n1 n2
  both_see voting

  step "a restored server refuses, and enrolling over SSH repairs that"
  on n3 sh -ec "mv /root/backup/*.record $store; systemctl restart cluster-witness-server"
  both_see restored
  shown=$(on n1 cluster problems) || true
  [[ $shown == *"witness is unavailable"* && $shown != *reach* ]] || wrong "$shown"
  writes n2 restored
  on n1 chmod 0 $store/server.pem
  refusal=$(on n2 cluster quorum witness server Host=10.77.1.1 2>&1) && wrong "a broken server was accepted"
  [[ $refusal == *server.pem* && $refusal != *installed* ]] || wrong "$refusal"
  on n1 rm /usr/bin/cluster-witness-server
  refusal=$(on n2 cluster quorum witness server Host=10.77.1.1 2>&1) && wrong "a machine without the server was accepted"
  [[ $refusal == *"is installed there"* ]] || wrong "$refusal"
  on n2 cluster quorum witness server Host=$host
  both_see voting
  within 30 has_records 1

  step "so does an emptied server"
  on n3 sh -ec "rm -r $store; systemctl restart cluster-witness-server"
  both_see "lost its store"
  writes n1 emptied
  on n1 cluster quorum witness server Host=$host
fi

step "a node that missed a change does not continue alone"
both_see voting
within 60 has_voters n2 3
"$lab" kill n2
within 60 writes n1 missed
"$lab" kill n1
on n3 systemctl restart cluster-witness-server
"$lab" start n2
within 90 witness_is n2 ahead
shown=$(on n2 cluster status) || true
[[ $shown == *"newer data"* && $shown == *"1 of 3 votes"* ]] || wrong "$shown"
writes n2 refused && wrong "n2 accepted a write"
"$lab" start n1
within 90 are_up n1 n2
within 30 value_is n2 missed

$is_long || exit 0

step "after a clean shutdown of one node after the other, the first starts alone"
both_see voting
"$lab" stop n2
"$lab" stop n1
"$lab" start n2
within 90 writes n2 inherited
"$lab" start n1
within 60 are_up n1 n2
within 30 value_is n1 inherited
both_see voting

step "a slow server is reported, and still lets a survivor continue"
on n3 systemd-run /opt/delay-proxy.py 5415 5413 800
within 30 on n3 bash -c ': </dev/tcp/127.0.0.1/5415'
on n1 cluster quorum witness server Host=10.77.1.3:5415
both_see "too slowly"
both_see voting
[ "$(on n1 cluster quorum show -g SurvivesNext)" = no ] || wrong "a failover is promised"
"$lab" kill n1
within 60 writes n2 slowly
for i in {1..10}; do
  writes n2 "$i"
  [ "$(on n2 cluster quorum show -g Quorate)" = yes ] || wrong "n2 lost quorum"
done
"$lab" start n1
within 90 are_up n1 n2

step "a disk replaces the server"
on n1 cluster quorum witness disk Path=/shared/witness
both_see /shared/witness
both_see voting
within 30 has_records 0

step "after a failed witness is removed, a node can shut down"
on n1 cluster quorum witness server Host=$host
both_see voting
"$lab" cut n3
both_see away
on n1 cluster quorum witness none
"$lab" stop n2
within 60 writes n1 "without both"
