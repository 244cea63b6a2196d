#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# What a module publishes beyond the state of its resource reaches people, also after the service has died.
set -euo pipefail
source_dir=${CLUSTER_SOURCE_DIR:?the source directory}
. "$source_dir/tests/service/service.bash"

says () { [ "$(cluster -g StateDetail resource show talker)" = "$1" ]; }

start_one_node
adopt_service
install -m 644 "$build/tests/monitor/libmock-resource.so" "$place/types"
printf '[Resource Type]\nModule=libmock-resource.so\nTypes=mock\nRunAs=root\n' >"$place/types/mock.type"
end_service TERM
start_service "$place/state"

step "a status"
cluster group create web >/dev/null
cluster resource create talker --group web --type mock Needed=yes Count=5 >/dev/null
cluster online web >/dev/null
within $limit_seconds says 'Count: 5' || die "it says: $(cluster resource show talker)"
end_service KILL
start_service "$place/state"
within $limit_seconds says 'Count: 5' || die "after the service has died it says: $(cluster resource show talker)"
cluster resource control talker forget-count >/dev/null
within $limit_seconds says '' || die "what was taken back is still said: $(cluster resource show talker)"

step "degradation and figures"
has_metrics () { [ "$(cluster metrics | sed -nE 's/^cluster_resource_(degraded|figure).*="(.*)"\} /\2=/p' | sort | xargs)" = "$1" ]; }
cluster resource control talker degrade >/dev/null
within $limit_seconds has_metrics 'busy=1 cache=1 sessions=7' || die "wrong metrics: $(cluster metrics)"
[[ $(cluster status) == *"sessions 7"* ]] || die "no figures in: $(cluster status)"
end_service KILL
start_service "$place/state"
within $limit_seconds has_metrics 'busy=1 cache=1 sessions=7' || die "they did not outlast the service: $(cluster metrics)"
offers_remedy () { [[ $(cluster problems) == *"the cache is cold"*"cluster resource control talker warm --node="* ]]; }
within $limit_seconds offers_remedy || die "no remedy in: $(cluster problems)"
node=$(cluster node list -o name | sed 's|^node/||')
names_node () { cluster resource control talker "$1" "--node=$node" --json | grep "\"node\" *: *\"$node\"" >/dev/null; }
! names_node degrade || die "a control that is no remedy got more input"
names_node warm || die "the remedy did not get its node"
within $limit_seconds has_metrics 'busy=1 sessions=7' || die "the degradation has not ended: $(cluster metrics)"
cluster resource restart talker >/dev/null
within $limit_seconds has_metrics '' || die "figures have outlasted a restart: $(cluster metrics)"

step "a remedy with fields"
# advise FIELDS: the module gives them as its remedy
advise ()
{
  gdbus call --address "$DBUS_SYSTEM_BUS_ADDRESS" --dest org.cluster.Service --method org.cluster.Resource.Control \
    --object-path "/org/cluster/resource/$(cluster -g Id resource show talker)" advise "$1" '{}' >/dev/null
}
remedies_are ()
{
  [ "$(cluster problems --json | python3 -c '
import json, sys
print([[r["action"], r["command"], *r.get("settings", [])] for p in json.load(sys.stdin)["items"]
       if p["details"] == "the count is low" for r in p["remedies"][1:]])')" = "$1" ]
}
advise "{'action': <'properties'>, 'settings': <['Count=9', 'Note=a; b']>}"
within $limit_seconds remedies_are "[['properties', \"cluster resource set talker Count=9 'Note=a; b'\", 'Count=9', 'Note=a; b']]" ||
  die "wrong remedies: $(cluster problems --json)"
[[ $(cluster problems) == *"Change the settings: cluster resource set talker Count=9"* ]] || die "no command in: $(cluster problems)"
has_metrics 'count=1' || die "the remedy is a figure: $(cluster metrics)"
advise "{'action': <'properties'>, 'settings': <['--force=yes']>}"
within $limit_seconds remedies_are "[]" || die "an invalid remedy is offered: $(cluster problems --json)"
has_metrics 'count=1' || die "an invalid remedy has hidden its degradation: $(cluster metrics)"

step "a quorum device that is lost"
cluster resource control talker quorum-lost >/dev/null
told () { cluster events | grep 'quorum device “talker”: the disk is gone' >/dev/null; }
within $limit_seconds told || die "nobody is told: $(cluster events)"
cluster offline web >/dev/null
