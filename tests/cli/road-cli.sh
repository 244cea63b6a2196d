#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Every verb of the command against the real service: a cluster of one on a private bus, with one application in it.
# Writes what each command showed; fails with the first that exits with another code than it should.
set -euo pipefail

# shellcheck source=tests/bus/one-node.bash
. "$CLUSTER_SOURCE_DIR/tests/bus/one-node.bash"

# run CODE ARGUMENT...: runs the command, and once more with --json where it changes nothing; its text is in $output
run ()
{
  local code=$1 got=0
  shift

  printf '$ cluster %s\n' "$*"
  output=$("$build/cli/cluster" "$@" 2>&1) || got=$?
  printf '%s\n' "${output:+$output}"
  [ "$got" = "$code" ] || die "cluster $*: exits with $got, not $code"
}

# look CODE ARGUMENT...: a verb that changes nothing, as text and as JSON
look ()
{
  local code=$1
  shift

  run "$code" "$@"
  "$build/cli/cluster" "$@" --json=short >"$place/json" 2>"$place/json-error" || true
  /usr/bin/python3 -c 'import json, sys
text = open(sys.argv[1]).read() or open(sys.argv[2]).read()
for line in text.splitlines():
    assert json.loads(line)["schema"] == "cluster/1"' "$place/json" "$place/json-error" || die "cluster $*: no JSON: $(cat "$place/json" "$place/json-error")"
}

has () { [[ $output == *"$1"* ]] || die "'$1' is missing in: $output"; }

make_and_change ()
{
  step "make, set, look"
  run 0 group create web Priority=3000 failover-period=6h Description='a test'
  run 0 group create other
  run 5 group create web
  run 0 resource create app --group=web --type=generic-application CommandLine='sleep 1000' RestartThreshold=7
  run 0 resource create base --group=web --type=generic-application CommandLine='sleep 1001'
  run 2 resource create bad --group=web --type=generic-application Nonsense=1
  run 0 resource set app RestartPeriod=15min Description=hello
  run 0 resource set app Description=
  look 0 resource check app CommandLine='sleep 5'
  run 0 resource depend app base
  run 5 resource depend base app
  has app
  look 5 resource can-depend base app
  run 0 resource undepend app base
  run 0 resource set-dependencies app base
  run 0 group owners web "$node"
  run 0 node set "$node" Description='rack 4'
  run 0 cluster set Description='one node'
  run 0 group set web --private ticket=4711
  look 0 group show web
  has 4711
  look 0 resource show app
  look 0 type show generic-application
  look 0 config commands
  has "resource set-dependencies app base"
  has "group set web --private ticket=4711"
  has "'Description=one node'"
}

operate ()
{
  step "bring online, ask, take offline"
  look 0 group online web --plan
  look 0 plan 'online group/web; offline group/other'
  run 0 online group/web
  has "is online"
  run 0 online web
  has "already online"
  look 0 status
  look 0 check
  has "CLUSTER OK"
  look 0 explain app
  look 0 explain web
  look 0 explain
  run 0 resource restart app
  run 6 resource fail app
  run 0 resource fail app --yes
  run 0 resource maintenance app on --reason work --until 1h
  look 0 status
  has maintenance
  run 0 resource maintenance app off
  run 0 resource reset app
  run 0 group hold web --reason 'end of month' --until 2h
  look 0 status
  has "end of month"
  run 0 group release web
  run 0 pause "$node" --reason 'new memory'
  look 0 node list
  has paused
  run 0 resume node "$node"
  run 0 resource offline app
  run 0 resource online app
  run 0 resource offline base
  look 0 status
  has "Problems (1)"
  has "desired state"
  run 0 online web
  run 0 resource undepend app base
  run 0 resource offline base
  look 0 undo --plan
  has "take app offline"
  run 0 online web
  run 0 resource depend app base
  run 0 resource set app OnStopFailure=fence
  run 0 resource show app -g OnStopFailure
  has fence
  run 0 resource set app OnStopFailure=
  run 0 cluster set OnStopFailure=block
  run 0 cluster show -g Detection,onstopfailure
  has $'normal\tblock'
  run 0 offline group/web
  run 0 offline web
  has "already offline"
  run 0 group online web --no-wait
  [[ $output =~ ^[0-9]+$ ]] || die "no number of an operation: $output"
  run 0 operation wait "$output"
  look 0 operation list
  run 3 operation show 99999
  run 0 offline web
}

keep ()
{
  step "the database, events, history, backup"
  run 0 database set /applications/shop/color blue
  run 0 database set /applications/shop/limit 12 --signature=u
  look 0 database get /applications/shop/color
  [ "$output" = blue ] || die "not blue"
  look 0 database get /applications/shop/color /applications/shop/limit
  look 3 database get /applications/none
  look 0 database list /applications --recursive --values
  run 0 database transact equal /applications/shop/color=blue set /applications/shop/color=red set /applications/shop/x:i=-1
  run 11 database transact equal /applications/shop/color=blue delete /applications/shop/color
  run 0 database set /applications/shop/once 1 --request-id=once
  look 0 database request once
  look 0 database changes 1
  look 0 database snapshot /applications
  look 0 database flush
  look 0 database show
  run 6 database delete /applications/shop --recursive
  run 0 database delete /applications/shop --recursive --yes
  look 0 events
  look 0 event explain 2
  look 0 status --at now
  has web
  look 0 event list web -n 3
  look 0 config log -n 3
  look 0 config log web
  run 0 snapshot save "$place/now.cluster-snapshot"
  look 0 snapshot show "$place/now.cluster-snapshot"
  has web
  look 0 snapshot show "$place/now.cluster-snapshot" events web
  look 0 snapshot diff "$place/now.cluster-snapshot"
  run 0 group set other Priority=1000
  look 1 snapshot diff "$place/now.cluster-snapshot"
  [ "$output" = "group/other Priority: 2000 -> 1000" ] || die "another difference: $output"
  run 0 undo
  look 0 group show other -g Priority
  [ "$output" = 2000 ] || die "not undone: $output"
  look 0 config export
  printf '%s\n' "$output" >"$place/exported"
  look 0 config diff "$place/exported"
  run 0 config apply "$place/exported" --plan
  run 0 config apply "$place/exported" --yes
  run 0 database backup
  has "$place"
  look 0 database backups
  has "$place"
  look 0 validate
  look 0 cluster access
  look 0 log -n 5
  has ' clusterd: '
  run 11 group set other Priority=1 --expect-revision=1
}

# What other issues build is refused, and said.
refuse ()
{
  step "what this version does not have"
  run 5 create Another
  run 5 join elsewhere
  run 5 node add elsewhere --address=10.0.0.9
  run 5 quorum witness none
  run 5 fence create ipmi --agent=fence_scsi
  look 10 quorum what-if "$node"
  run 6 node evict "$node"
  run 3 move web nowhere
}

# The commands that `config commands` writes, in a cluster that is empty again, make the same configuration.
make_again ()
{
  local commands

  step "make it again from its commands"
  run 0 config commands
  commands=$output
  run 0 group offline web
  run 0 group delete web --destroy --yes
  run 0 group delete other
  run 0 node set "$node" Description=
  run 0 cluster set Description=
  PATH=$build/cli:$PATH bash -e <<<"$commands" || die "the commands cannot be run"
  run 0 config commands
  [ "$output" = "$commands" ] || die "other commands than before"
}

finish ()
{
  step "delete"
  run 0 resource delete app
  run 0 resource delete base
  run 0 group rename other another
  run 0 group delete web another
  look 0 group list
}

start_one_node
node=$("$build/cli/cluster" node list -g Name)
look 0 cluster show
look 0 quorum show
look 0 setup show
look 0 node show "$node"
look 0 type list
look 0 network list
look 0 interface list
look 0 fence list
make_and_change
operate
keep
refuse
make_again
finish
