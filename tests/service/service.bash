# SPDX-License-Identifier: GPL-2.0-or-later
# What scripts of this folder share: the service of one-node.bash, ended, started anew, and asked with the command.

. "$source_dir/tests/bus/one-node.bash"

cluster () { CLUSTER_BUS_ADDRESS=$DBUS_SYSTEM_BUS_ADDRESS "$build/cli/cluster" "$@"; }

# start_service [STATE [OPTION...]]: starts clusterd with the directories of the test; its log goes on.
start_service ()
{
  "$clusterd" --standalone --bus-address "$DBUS_SYSTEM_BUS_ADDRESS" --state-dir "${1:-$place/state}" --run-dir "$place/run" \
    --resource-type-dir "$place/types" --resource-monitor "$build/service/monitor/cluster-resource-monitor" "${@:2}" \
    >>"$place/clusterd.log" 2>&1 &
  service=$!
  gdbus wait --address "$DBUS_SYSTEM_BUS_ADDRESS" --timeout $limit_seconds org.cluster.Service || die "clusterd does not start"
}

# end_service SIGNAL: its exit status is in $ended
end_service ()
{
  ended=0
  kill -"$1" "$service"
  wait "$service" 2>/dev/null || ended=$?
}

adopt_service () { service=$(pgrep -o -x clusterd); }

# refused WORD COMMAND...: it fails, and says WORD
refused ()
{
  local word=$1 said
  shift

  ! said=$("$@" 2>&1) || die "not refused: $*"
  [[ $said == *"$word"* ]] || die "the refusal of '${*:0:80}' does not say '$word': $said"
}
state_is () { [[ $(cluster -g State resource show "$1") == *"$2"* ]]; }
