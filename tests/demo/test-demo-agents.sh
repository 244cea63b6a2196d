#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# The service tells what fence agents take, and holds devices to it.
set -euo pipefail
. "${CLUSTER_SOURCE_DIR:?the source directory}/tests/demo/demo.bash"

# refused WORDS ARGUMENT...
refused ()
{
  local said

  ! said=$(cluster "${@:2}" 2>&1) || die "not refused: ${*:2}"
  [[ $said == *"$1"* ]] || die "${*:2}: $said"
}

start_demo --quiet

step "what there is"
[ "$(cluster fence agents | xargs)" = "fence_apc fence_ipmilan fence_redfish fence_relay" ] || die "other agents: $(cluster fence agents)"
[[ $(cluster fence agent fence_apc) == *"ip=TEXT  (required; former name: ipaddr)"* ]] || die "ip is not described"
[[ $(cluster --json fence agent fence_apc) == *'"supplied"'* ]] || die "the plug is not the cluster's"
refused fence_none fence agent fence_none

step "a device is made at once"
refused fence_none fence create pdu --agent=fence_none
refused "no configurable parameter" fence create pdu --agent=fence_apc ip=a pasword=b
refused "these parameters: ip" fence create pdu --agent=fence_apc username=a
cluster fence create pdu --agent=fence_apc ipaddr=a password=hush DelayMs=1s
cluster fence set pdu password=- ssh=On power_timeout=30 <<<hush-hush
[[ $(cluster fence show pdu; cluster config log; cluster events) != *hush* ]] || die "the password is shown"

step "what the agent would not understand"
refused "yes, no" fence set pdu ssh=perhaps
refused "whole number" fence set pdu power_timeout=-1
refused "single line" fence set pdu $'username=a\naction=on'
refused "to the agent itself" fence set pdu --private action=on
refused "is an alias" fence set pdu ip=b
refused "requires a value" fence set pdu ipaddr=
cluster fence set pdu ssh=

step "a device is filled in before it is used"
cluster fence create board --agent=fence_apc
refused "these parameters: ip" fence test board oak
refused "these parameters: ip" node fence-levels oak pdu power-strip,board
cluster fence set board ip=a
cluster node fence-levels oak pdu power-strip,board
cluster fence test board oak

step "a file, and a change of several kinds of properties at once, are held to the same rules"
merge () { printf '%s\n' 'format = 2' "$@" >"$place/merged.conf"; }
apply=(config apply "$place/merged.conf" --merge --yes)
refused "yes, no" fence set pdu Description=x ssh=perhaps
refused "requires a value" fence set pdu Description=x ipaddr=
merge '[fence pdu]' 'ipaddr ='
refused "requires a value" "${apply[@]}"
merge '[fence pdu]' 'ip = b'
refused "is an alias" "${apply[@]}"
merge '[fence pdu]' 'ip = b' 'ipaddr =' 'ssh = yes'
cluster "${apply[@]}"
merge '[fence pdu]' 'Agent = fence_ipmilan'
refused "no configurable parameter “ssh”" "${apply[@]}"
merge '[fence empty]' 'Agent = fence_apc' '[node oak]' 'FenceLevels = pdu; empty'
refused "Line 5" "${apply[@]}"
refused "these parameters: ip" "${apply[@]}"
merge '[fence reset]' 'Agent = fence_relay' '[node oak]' 'FenceLevels = pdu, reset'
refused "cannot share a fence level" "${apply[@]}"
merge '[fence reset]' 'Agent = fence_relay' '[node oak]' 'FenceLevels = pdu; reset'
cluster "${apply[@]}"
refused "cannot share a fence level" node fence-levels oak pdu,reset

step "the parameters of the real agents are accepted, also by their former names"
merge '[fence bmc]' 'Agent = fence_ipmilan' 'ipaddr = a' 'login = admin' 'passwd_script = /bin/true' 'ipport = 623' \
  'lanplus = 1' 'method = onoff' 'auth = md5' 'privlvl = OPERATOR' 'power_wait = 4' 'ipmitool_timeout = 5' \
  '[fence rack]' 'Agent = fence_apc' 'ipaddr = b' 'login = admin' 'port = 3' 'secure = 1' 'ipport = 22' 'switch = 2'
cluster "${apply[@]}"
[[ $(cluster fence show bmc) == *privlvl*OPERATOR* ]] || die "privlvl was not stored"
refused "md5" fence set bmc auth=rot13

end_demo
[ "$ended" = 0 ] || die "the demo ended with $ended: $(cat "$place/demo.log")"
