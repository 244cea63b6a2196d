#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Commits numbered rows until it is stopped. /run/rows/NAME has the last acknowledged number, and the longest wait in ms.
#
#   commit-rows.sh NAME STATEMENT CLIENT...     @ in STATEMENT is the number, which the client must print as its answer
set -euo pipefail

mkdir -p /run/rows
coproc client { "${@:3}"; }
exec {never}<> <(:)
for ((number = 1, longest = 0; ; number++)); do
  start=${EPOCHREALTIME/./}
  echo "${2//@/$number}" >&"${client[1]}"
  read -r answer <&"${client[0]}"
  [ "$answer" = $number ]
  waited=$(((${EPOCHREALTIME/./} - start) / 1000))
  ((number == 1 || waited <= longest)) || longest=$waited
  echo "$number $longest" >>"/run/rows/$1"
  read -r -t 0.05 -u "$never" || true
done
