#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Follows docs/getting-started.md in the lab. The commands, their order and the nodes that run them come from the page.
# This script names each command, runs or skips it, and checks the result that the page promises.
# Containers have no DRBD, so nginx without data stands for the wiki. tests/vm/test-vm-plain-machines.sh adopts Apache and MariaDB.
#
#   test-getting-started.sh BUILD_DIRECTORY 2|3
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
for program in nginx curl sshd ufw fence_ipmilan script; do
  command -v "$program" >/dev/null ||
    { echo "needs $program: apt-get install nginx-light curl openssh-server ufw fence-agents bsdutils"; exit 77; }
done
open_lab getting-started "$2" "$1"
# shellcheck source=tests/lab/switch.sh
. "$here/switch.sh"

mapfile -t nodes < <(seq -f 'n%g' "$machines")
mapfile -t page < <(awk -f "$here/page-commands.awk" "$here/../../docs/getting-started.md" |
  sed 's/192\.0\.2\./10.77.1./g; s/198\.51\.100\./10.77.2./g; s/wiki/web/g; s/apache2/nginx/')
position=0
client=''

at_end ()
{
  disconnect_switch
  [ -z "$client" ] || kill "$client"
}

# take PREFIX: sets $place and $command to the next command of the page, which must begin with PREFIX.
take ()
{
  IFS=$'\t' read -r place command <<<"${page[position]:-}"
  [[ $command == "$1"* ]] || wrong "the page's next command is '$command', but this test expects '$1'"
  position=$((position + 1))
}

# skip PREFIX REASON
skip ()
{
  take "$1"
  echo "skipped: $command ($2)"
}

# Prints the nodes that $place stands for.
places ()
{
  case $place in
    "every node") echo "${nodes[@]}" ;;
    "any node") echo "${nodes[-1]}" ;;
    "the node that owns "*) owner_of n1 "${place##* }" ;;
    *) echo "$place" ;;
  esac
}

# announce NODE COMMAND: every command of the page passes through here before it runs.
announce ()
{
  [[ $2 != *sysrq* ]] || wrong "refusing to run '$2': lab nodes share the kernel of this machine"
  echo "$1# $2"
}

# execute NODE COMMAND: the command must succeed. A comment after it is the output that the page promises.
execute ()
{
  local output

  announce "$1" "$2"
  output=$(on "$1" bash -c "$2" </dev/null) || wrong "exit status $?: $output"
  [ -z "$output" ] || echo "$output"
  [[ $2 != *" # "* ]] || [ "$output" = "${2##* # }" ] || wrong "the page promises '${2##* # }'"
}

is_prompting () { [ -n "$(tail -c 1 "$shared/terminal")" ]; }

# execute_and_answer NODE COMMAND ANSWER: runs the command on a terminal, and types ANSWER at its prompt.
execute_and_answer ()
{
  local code=0

  announce "$1" "$2"
  : >"$shared/terminal"
  { within 60 is_prompting; echo "$3"; } |
    on "$1" env SHELL=/bin/bash TERM=dumb script --quiet --return --command "$2" /dev/null >>"$shared/terminal" || code=$?
  cat "$shared/terminal"
  [ $code = 0 ] || wrong "exit status $code"
}

# run PREFIX: runs the next command where the page says.
run ()
{
  local node

  take "$1"
  for node in $(places); do
    execute "$node" "$command"
  done
}

# for_node COMMAND EXAMPLE NODE: adapts a command that the page shows for the node EXAMPLE to NODE.
for_node () { sed -E "s/\b$2\b/$3/g; s/(10\.77\.[12])\.${2#n}\b/\1.${3#n}/g" <<<"$1"; }

# Runs the page's watch loop on a client that is connected to the first switch and is not a node.
start_client ()
{
  local switches=cl-$CLUSTER_LAB-switches

  ip -n "$switches" link set switch0 address 02:63:6c:00:00:c8
  ip -n "$switches" address add 10.77.1.200/24 dev switch0
  announce client "$command"
  ip netns exec "$switches" env -i PATH=/usr/bin:/bin bash -c "$command" >"$shared/answers" 2>&1 &
  client=$!
}

has_new_answer () { [ "$(tail -n "+$(($2 + 1))" "$shared/answers" | tail -n 1)" = "$1" ]; }

# expect_served_by NODE: the group is online on NODE, and the client gets its next answer from there.
expect_served_by ()
{
  within 60 group_is "$1" web online "$1"
  within 30 has_new_answer "$1" "$(wc -l <"$shared/answers")"
}

has_left () { group_is "$1" web online && [ "$(owner_of "$1" web)" != "$2" ]; }

# expect_failover LOST VIEWER CUTS: LOST is fenced and rejoins, and the group stays on the node that took over.
expect_failover ()
{
  local successor

  within 90 has_left "$2" "$1"
  successor=$(owner_of "$2" web)
  expect_served_by "$successor"
  within 90 are_up "${nodes[@]}"
  [ "$(tail -n 1 "$power/cuts")" = "$1" ] || wrong "$1 was not fenced"
  were_cut "$3" || wrong "too many nodes were fenced: $(cat "$power/cuts")"
  group_is "$1" web online "$successor" || wrong "web did not stay on $successor"
}

# Without fence devices, the test starts the node again. With them, the cluster does.
pull_the_plug ()
{
  local crashed viewer=n1 earlier_cuts successor

  step "pull the plug"
  skip "echo c >/proc/sysrq-trigger" "it would crash this machine, so the lab kills the node instead"
  crashed=$(places)
  [ "$crashed" != n1 ] || viewer=n2
  if [ "$machines" = 2 ]; then
    earlier_cuts=$(cuts)
    "$lab" kill "$crashed"
    expect_failover "$crashed" "$viewer" $((earlier_cuts + 1))
  else
    "$lab" kill "$crashed"
    within 90 has_left "$viewer" "$crashed"
    successor=$(owner_of "$viewer" web)
    expect_served_by "$successor"
    "$lab" start "$crashed"
    within 90 are_up "${nodes[@]}"
    group_is "$crashed" web online "$successor" || wrong "web did not stay on $successor"
  fi
  run "cluster move web n1"
  expect_served_by n1
}

step "boot $machines nodes, each with a simulated BMC"
install -D -m 755 "$here/fence_lab" "$tree/usr/sbin/fence_lab"
install -m 755 "$here/fence_lab_ipmi" "$tree/usr/sbin/fence_ipmilan"
fence_ipmilan -o metadata >"$tree/usr/share/fence_ipmilan.xml" 2>/dev/null
# With cgroup v1, systemd in a container can miss the end of the killed web server, and waits 90 s.
"$lab" up "$machines" --unified --tree "$tree"
connect_switch "${nodes[@]}"

step "install the packages"
skip "apt install ./cluster-" "the nodes have the installed tree, and tests/package tests the packages"
skip "apt install nginx" "the nodes have the programs of this machine"
for node in "${nodes[@]}"; do
  on "$node" systemctl --quiet enable --now nginx # as its package does
  on "$node" sh -c 'hostname >/var/www/html/index.html'
done

step "open the firewall"
run "ufw allow proto udp"
run "ufw allow in on cluster-wg"
run "ufw allow 22"
run "ufw allow 80"
# The page assumes an active firewall. It blocks all other traffic from here on.
for node in "${nodes[@]}"; do
  on "$node" sh -c 'ufw --force enable && systemctl --quiet enable ufw'
done

step "create the cluster"
run "cluster create"
run "cluster join"
[ "$machines" = 2 ] || execute n3 "$(for_node "$command" n2 n3)"
run "cluster status"
within 60 are_up "${nodes[@]}"
[ "$(on n1 cluster cluster show -g FencingState)" = not-protected ] || wrong "the cluster does not report missing fencing"

step "adopt the web server"
process=$(process_of_service n1 nginx)
take "cluster adopt nginx mariadb"
command=${command/ mariadb/}
execute_and_answer "$(places)" "${command/--data=replicated*/--data=none --harmless-copies}" y
skip "cluster volume list" "the group has no volume"
skip "cluster problems" "it checks the volume and its standby"
take "while sleep 1; do curl"
start_client
expect_served_by n1
[ "$(process_of_service n1 nginx)" = "$process" ] || wrong "nginx was restarted"
! on n2 systemctl --quiet is-active nginx || wrong "nginx still runs on n2"

step "drill"
take "cluster drill web"
execute_and_answer "$(places)" "$command" y
expect_served_by n1
for node in "${nodes[@]}"; do
  grep -qE "done +Check .*web.* on .*$node" "$shared/terminal" || wrong "the drill did not check $node"
done

step "kill the application"
process=$(process_of_service n1 nginx)
run "systemctl kill"
run "cluster events web-service"
within 60 is_another_process n1 nginx "$process"
expect_served_by n1

plug_position=$position
if [ "$machines" = 2 ]; then
  skip "echo c" "two nodes need fencing first"
  skip "cluster move" "it follows the crash"
else
  pull_the_plug
fi

for verb in set confirm run test; do
  skip "cluster backup $verb" "nginx has no data here; tests/backups runs these commands"
done

step "configure fencing"
skip "apt install fence-agents" "the nodes cannot reach a mirror, and have the programs of this machine"
first=$position
for node in "${nodes[@]}"; do
  position=$first
  take "cluster fence create"
  execute_and_answer "$(places)" "$(for_node "$command" n1 "$node")" hush
  for prefix in "cluster node fence-levels" "cluster fence test"; do
    take "$prefix"
    execute "$(places)" "$(for_node "$command" n1 "$node")"
  done
done
run "cluster cluster show -g FencingState"
run "cluster quorum show -g SurvivesNext"
[ ! -e "$power/cuts" ] || wrong "a fence test cut the power"
if [ "$machines" = 2 ]; then
  run "cluster cluster set FenceDelay"
else
  skip "cluster cluster set FenceDelay" "it is for two nodes"
fi

step "fence the node"
run "cluster resource set web-service"
take "cluster node fence n1"
# Like a real BMC, the device confirms only after the others have elected a new leader.
[ "$machines" = 2 ] || echo slow >"$power/mode"
execute_and_answer "$(places)" "$command" y
echo well >"$power/mode"
if [ "$machines" = 2 ]; then
  # Either node may get the group, depending on whether n1 boots within FenceDelay.
  within 90 are_up "${nodes[@]}"
  [ "$(sort -u "$power/cuts")" = n1 ] || wrong "the fenced nodes are: $(cat "$power/cuts")"
  within 60 group_is n2 web online
  expect_served_by "$(owner_of n2 web)"
else
  expect_failover n1 n2 1
fi

[ $position = ${#page[@]} ] || wrong "the page has a command that this test neither runs nor skips: ${page[position]}"
if [ "$machines" = 2 ]; then
  position=$plug_position
  pull_the_plug
fi
step "done"
