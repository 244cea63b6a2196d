# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# The network of the lab: two switches (bridges in a namespace of their own), two cables a node. Sourced by lab.sh.
# shellcheck disable=SC2154

switches="cl-$lab-switches"

netns_of ()
{
  echo "cl-$lab-$1"
}

in_switches ()
{
  ip netns exec "$switches" "$@"
}

lay_switches ()
{
  local number

  ip netns add "$switches"
  for number in 0 1; do
    ip -n "$switches" link add "switch$number" type bridge
    ip -n "$switches" link set "switch$number" up
  done
}

take_switches_away ()
{
  ip netns del "$switches" 2>/dev/null || true
}

plug_in ()
{
  local node=$1 name number

  name=$(netns_of "$node")
  ip netns add "$name"
  ip -n "$name" link set lo up
  for number in 0 1; do
    ip -n "$switches" link add "$node-$number" type veth peer name "eth$number" netns "$name"
    # A machine keeps its hardware address when it is off.
    ip -n "$name" link set "eth$number" address "$(printf '02:63:6c:00:%02x:%02x' "$number" "${node#n}")"
    ip -n "$switches" link set "$node-$number" master "switch$number" up
    ip -n "$name" address add "${subnets[$number]}.${node#n}/24" dev "eth$number"
    ip -n "$name" link set "eth$number" up
  done
}

unplug ()
{
  local number

  for number in 0 1; do
    ip -n "$switches" link del "$1-$number" 2>/dev/null || true
  done
  ip netns del "$(netns_of "$1")" 2>/dev/null || true
}

# set_cables up|down NODE [CABLE]
set_cables ()
{
  local cable

  for cable in ${3:-0 1}; do
    echo "link set $2-$cable $1"
  done | ip -n "$switches" -batch - # together, also on a busy host
}

# part GROUP GROUP...: GROUP is a list of nodes with commas
part ()
{
  local from to a b cable

  [ $# -ge 2 ] || die "partition needs two groups of nodes or more, such as n1,n2 n3"
  unpart
  {
    printf 'table bridge partition {\nchain cables {\ntype filter hook forward priority 0; policy accept;\n'
    for from in "$@"; do
      for to in "$@"; do
        [ "$from" != "$to" ] || continue
        for a in ${from//,/ }; do
          for b in ${to//,/ }; do
            for cable in 0 1; do
              echo "iifname \"$a-$cable\" oifname \"$b-$cable\" drop"
            done
          done
        done
      done
    done
    printf '}\n}\n'
  } | in_switches nft -f -
}

unpart ()
{
  in_switches nft delete table bridge partition 2>/dev/null || true
}

lose ()
{
  in_switches nft delete table bridge loss 2>/dev/null || true
  [ "$1" != 0 ] || return 0
  in_switches nft -f - <<N
table bridge loss {
  chain cables {
    type filter hook forward priority 1; policy accept;
    numgen random mod 100 < $1 drop
  }
}
N
}
