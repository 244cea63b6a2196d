#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests that this build continues with the adopted group and the timers' runs that a release has stored.
#
#   test-units.sh BUILD_DIRECTORY VERSION
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/compat/units.sh
. "$here/../compat/units.sh"
open_lab compat-units 1 "$1"
recorded=$here/../compat/$2/units

# Each line of an export, with its section.
list_settings () { awk '/^\[/ { section = $0 } /^[^#]/ { print section, $0 }' | sort; }

install -D --mode=644 --target-directory="$tree/etc/systemd/system" "$recorded"/system/*
boot_alone "$tree"
cp "$recorded"/cluster.{db,mark} "$shared"
on n1 sh -ec 'systemctl stop clusterd; cd /var/lib/cluster; find . -mindepth 1 -delete
  install --mode=600 /shared/cluster.db /shared/cluster.mark .; chown --reference=. cluster.*; systemctl start clusterd'

step "the adopted group starts with all its settings"
within 60 group_is n1 shop online
on n1 busybox wget -q -O /dev/null http://127.0.0.1:8001/shop.service
lost=$(comm -23 <(list_settings <"$recorded/export-3.txt") <(on n1 cluster config export --format=3 | list_settings))
[ -z "$lost" ] || wrong "these settings are lost: $lost"

step "the times and the failure of a job are known, and one that was running is not repeated"
while read -r run; do within 60 has_run "$run"; done <"$recorded/runs.txt"
within 60 has_run "was interrupted"
! on n1 pgrep --full '^/bin/sleep infinity' || wrong "the interrupted job was repeated"

step "a run that was due is made up for"
on n1 cluster online overdue
within 60 test -s "$shared/overdue"

step "a hand-back leaves the adopted unit running and enabled"
pid=$(process_of_service n1 shop)
on n1 cluster group delete shop --keep-running --yes
[ "$(on n1 systemctl is-enabled shop)" = enabled ] || wrong "the unit does not start at boot"
[ "$(process_of_service n1 shop)" = "$pid" ] || wrong "the unit was restarted"
[ "$(<"$shared/overdue")" = run ] || wrong "the job has run more than once"
