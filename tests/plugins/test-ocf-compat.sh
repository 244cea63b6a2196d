#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# The stand-ins for Pacemaker's tools, in the forms in which agents call them. Argument: the folder they are in.
tools=$1
CLUSTER_RUN_DIR=$(mktemp -d)
trap 'rm -rf "$CLUSTER_RUN_DIR"' EXIT
export CLUSTER_RUN_DIR CLUSTER_NODE=node1 OCF_RESOURCE_INSTANCE=db
# No cluster service runs here, so only this node's attributes until a reboot work. tests/service has the rest.
export DBUS_SYSTEM_BUS_ADDRESS="unix:path=$CLUSTER_RUN_DIR/no-bus"
failures=0

# expect CODE OUTPUT TOOL ARGUMENTS…
expect () {
  code=$1 output=$2 tool=$3
  shift 3
  got=$("$tools/$tool" "$@" 2>/dev/null)
  result=$?
  if [ "$result" != "$code" ] || [ "$got" != "$output" ]; then
    echo "$tool $*: expected $code '$output', got $result '$got'"
    failures=$((failures + 1))
  fi
}

expect 105 '' crm_attribute -l reboot -n status -G -q
expect 0 '' crm_attribute -l reboot -N node1 -n status -v 'PRI "1" ü'
expect 0 'PRI "1" ü' crm_attribute -l reboot --node node1 --name status --query --quiet
expect 0 'scope=status  name=status value=PRI "1" ü' crm_attribute -l reboot -n status -G
expect 0 'name="status" host="node1" value="PRI "1" ü"' attrd_updater -Q -n status
expect 0 '' crm_attribute -l reboot -n status -D
expect 0 '' crm_attribute -l reboot -n status -D
expect 105 '' crm_attribute -n status -t status -Q -G
expect 0 'none' crm_attribute -l reboot -n status -G -q -d none
expect 64 '' crm_attribute -G
expect 64 '' crm_attribute --no-such-option

expect 0 '' attrd_updater -n pingd -v 100 -d 5s -q
expect 0 'name="pingd" host="node1" value="100"' attrd_updater --name pingd --query
expect 0 '' attrd_updater -n pingd -U 200 -p
expect 0 'name="pingd" host="node1" value="200"' attrd_updater -n pingd -Q -N node1
expect 102 '' attrd_updater -n pingd -Q -N node2
expect 102 '' attrd_updater -n pingd -Q -A
expect 102 '' crm_attribute -n pingd -G -N node2 -d 0
expect 0 '' attrd_updater -D -n pingd
expect 105 'name="pingd" host="node1" value=""' attrd_updater -n pingd -Q

expect 105 '' crm_master -l reboot -G -q
expect 0 '' crm_master -l reboot -v 10
expect 0 '10' crm_master -l reboot -Q -G
expect 0 '10' crm_attribute -p -G -q
expect 0 '10' crm_attribute -p db -G -q
expect 0 '' crm_attribute --promotion=db -v 5
expect 0 '' crm_master -l reboot -D
expect 105 '' crm_attribute -p -G -q

expect 0 node1 crm_node -n
expect 102 '' crm_node -l
expect 102 '' crm_node -p
expect 102 '' crm_node -q
expect 102 '' crm_node -i

# What cannot be known or kept here fails, and nothing is printed that an agent could take for an answer.
expect 102 '' crm_attribute -l forever -n data-status -v LATEST
expect 102 '' crm_attribute -t crm_config -n x -v y
expect 105 '' crm_attribute -l forever -n data-status -G -q
expect 102 '' attrd_updater -n x -v y -N node2
expect 3 '' crm_mon -1 -n
expect 102 '' crm_mon --as-xml
expect 3 '' cibadmin -Q --xpath //node_state
expect 102 '' crm_resource -W -r db

# Names that would leave the folder
expect 0 '' attrd_updater -n ../../x -v 1
expect 0 'name="../../x" host="node1" value="1"' attrd_updater -n ../../x -Q
if [ "$(find "$CLUSTER_RUN_DIR" -type f | wc -l)" != 1 ]; then
  echo "an attribute was kept in the wrong place"
  failures=$((failures + 1))
fi

# The quick basename says what the real one says.
if [ -x "$tools/basename" ]; then
  for path in /usr/lib/ocf/Dummy Dummy ./Dummy a/ a// / // /// '' . .. /. 'a b/c d' ü/ä a.sh/ -x; do
    expect 0 "$(/usr/bin/basename -- "$path")" basename -- "$path"
    [ "$path" = -x ] || expect 0 "$(/usr/bin/basename "$path")" basename "$path"
    for suffix in '' Dummy my y .sh / longer-than-the-name -a; do
      [ "$path" = -x ] || expect 0 "$(/usr/bin/basename "$path" "$suffix")" basename "$path" "$suffix"
    done
  done
  expect 0 "$(/usr/bin/basename -s .sh /a/b.sh)" basename -s .sh /a/b.sh
  expect 1 '' basename
  expect 1 '' basename a b c
  "$tools/basename" a >/dev/full && failures=$((failures + 1))
fi

[ "$failures" = 0 ]
