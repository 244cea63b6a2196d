#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests the agent of drbd-utils and our fence handler against mock-drbd.sh, which needs no kernel module.
#
#   test-agent-drbd.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab agent-drbd 3 "$1"
# shellcheck source=tests/lab/promotable.sh
. "$here/promotable.sh"
need_file /usr/lib/ocf/lib/heartbeat/ocf-shellfuncs resource-agents
download drbd-utils

# The agent itself is unchanged. Its wrapper only pretends that /proc/drbd and the block device exist.
dpkg --extract "$tree"/opt/packages/drbd-utils_*.deb "$tree/opt/drbd-utils"
install -D -m 755 "$here/mock-drbd.sh" "$tree/usr/local/sbin/drbdadm"
install -D -m 755 "$here/mock-drbd.sh" "$tree/usr/local/sbin/drbdsetup"
install -D -m 644 /dev/null "$tree/etc/drbd.conf"
install -D -m 755 /dev/stdin "$tree/usr/lib/ocf/resource.d/linbit/drbd" <<'END'
#!/bin/bash
test () { [ "$*" = "-f /proc/drbd" ] || [ "$*" = "-b /dev/drbd0" ] || builtin test "$@"; }
export -f test
exec /opt/drbd-utils/usr/lib/ocf/resource.d/linbit/drbd "$@"
END

drbd=$shared/drbd
is_primary () { roles_are n3 "$1" "n1 n2" && [ "$(grep -l Primary "$drbd"/n[12])" = "$drbd/$1" ]; }
is_marked () { on "${2:-n3}" cluster attribute get drbd-outdated-r0 --node="$1"; }
is_unmarked () { answers n3 && ! is_marked "$1"; }
has_score () { on n3 cluster attribute get master-r0 --node="$1"; }

# handler_exits CODE NODE [ARGUMENT]: calls the handler as DRBD would.
handler_exits ()
{
  local code=0

  on "$2" env DRBD_RESOURCE="${resource:-r0}" /usr/libexec/cluster/drbd-fence-peer "${@:3}" || code=$?
  [ $code = "$1" ] || wrong "the handler exited with $code instead of $1"
}

step "a template's application runs on the primary, and validate checks both DRBD nodes"
make_fenced_cluster
mkdir "$drbd"
on n1 cluster group create app --template=program --set=command='/bin/sleep infinity' --set=storage-type=drbd \
  --set=drbd-resource=r0 --set=drbd-node=n1 --set=drbd-peer=n2
on n1 cluster online app
on n1 cluster move app
on "$(basename "$(grep -l Primary "$drbd"/n[12])")" pgrep -f '^/bin/sleep infinity'
for node in n1 n2; do
  within 60 finds n3 "node "'“'"$node"'”'": DRBD resource 'r0' has no fencing policy"
done
! on n3 cluster validate | grep -E 'n3.*DRBD|drbd-outdated' || wrong "validate reports what is correct"
on n1 cluster offline app --yes
on n1 cluster group delete app --destroy --yes

step "the recipe, and a switchover"
group=data
follow 'Creating the clone'
within 120 has_primary n3
for primary in n2 n1; do
  within 60 has_score $primary
  is_primary $primary || on n3 cluster promote data $primary
  within 60 is_primary $primary
done

step "the handler promises nothing that no rule enforces"
resource=r handler_exits 1 n1

step "of two nodes that fence each other, exactly one wins"
touch "$drbd/cut"
# Another resource's marks move no primary.
on n1 sh -ec "cluster group create race; cluster group set race 'PrimaryRules=forbid defined drbd-outdated-race'"
codes=$(for node in n1 n2; do
  { on $node env DRBD_RESOURCE=race /usr/libexec/cluster/drbd-fence-peer || echo $?; } &
done | sort | xargs)
[ "$codes" = "4 6" ] || wrong "the handlers exited with $codes"

step "after the handler has given up, I/O resumes without a person, but only once the peer is marked"
on n1 cluster group set data PrimaryRules=
echo fencing >"$drbd/suspended-n1"
handler_exits 1 n1
within 90 on n3 sh -c 'cluster status | grep "DRBD has suspended I/O"'
[ -e "$drbd/suspended-n1" ] || wrong "I/O has resumed while the peer could be promoted"
on n1 cluster group set data 'PrimaryRules=forbid defined drbd-outdated-r0'
within 90 test ! -e "$drbd/suspended-n1"
is_marked n2 n1
echo user,fencing >"$drbd/suspended-n1"
handler_exits 1 n1 --resume
rm "$drbd/suspended-n1" "$drbd/cut"
within 120 is_unmarked n2

step "the replication link breaks: the peer is marked, and cannot be promoted or mark the primary"
touch "$drbd/cut"
handler_exits 4 n1
handler_exits 4 n1
within 60 is_marked n2 n2
within 60 on n3 sh -c 'cluster status | grep "DRBD is disconnected"'
[[ "$(on n1 cluster config export)" != *Attributes.drbd* ]] || wrong "the mark is part of the configuration"
! on n1 cluster promote data n2 || wrong "the outdated node was promoted"
handler_exits 6 n2
handler_exits 0 n1 --unfence
is_marked n2 n1 || wrong "the peer was unfenced while it is disconnected"
! is_marked n1 n2 || wrong "the outdated node has marked the primary"

step "the primary loses power: the outdated node is not promoted"
: >"$drbd/promotions"
"$lab" kill n1
rm -f "$drbd/n1"
within 120 were_cut 1
within 180 grep -q . "$drbd/promotions"
within 120 is_primary n1
[ "$(cat "$drbd/promotions")" = n1 ] || wrong "promoted: $(cat "$drbd/promotions")"

step "the link returns: the agent calls the unfence handler, and a power cut fails over"
rm "$drbd/cut"
within 120 is_unmarked n2
within 60 has_score n2
touch "$drbd/cut"
"$lab" kill n1
rm -f "$drbd/n1"
within 180 is_primary n2
