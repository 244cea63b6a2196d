#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Crosses every shipped template with the faults of a real site. tests/matrix/README.md describes the cells.
#
#   test-fault-matrix.sh BUILD_DIRECTORY [--twin] [TEMPLATE]... [EVENT]...
#
# Fails over templates: load-balancer
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"

matrix () { PYTHONPATH=$here/../bench /usr/bin/python3 -B "$here/../matrix/matrix.py" "$1" "$results" "${@:2}"; }

need_lab
count=3 name=fault-matrix
[[ " $* " != *" --twin "* ]] || count=4 name=twin
results=${CLUSTER_MATRIX_RESULTS:-$1/$name.json}
sites=$(matrix plan "${@:2}")
[ -n "$sites" ] || { matrix report; echo "none of these cells can run here"; exit 77; }
open_lab matrix $count "$1"
# shellcheck source=tests/matrix/matrix-lab.sh
. "$here/../matrix/matrix-lab.sh"
at_end () { remove_site; }

while read -r -u 3 site templates; do
  step "$templates"
  # shellcheck disable=SC2086
  boot_site $templates >/dev/null
  matrix run "$site" || tell_all 3
  remove_site
done 3<<<"$sites"
machines=0
step "the results are in $results"
matrix report
