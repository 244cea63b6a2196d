#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests which package names ./dev uses on each distribution.
set -euo pipefail

# shellcheck source=tests/package/packages.sh
. "$(dirname "$(readlink -f "$0")")/packages.sh"

names_on () { "$source_dir/tests/runner/package-names.sh" <(echo "$1") meson systemd-dev {resource,fence}-agents 2>&1 | xargs; }
expect () { [[ $(names_on "$1") == "$2"* ]] || wrong "with $1, the names are: $(names_on "$1")"; }

split=$(echo meson systemd-dev {resource,fence}-agents-{base,extra})
expect "ID=debian VERSION_CODENAME=bookworm" "meson systemd resource-agents fence-agents"
expect "ID=debian VERSION_CODENAME=trixie" "meson systemd-dev resource-agents fence-agents"
expect "ID=ubuntu VERSION_CODENAME=noble UBUNTU_CODENAME=noble" "$split"
expect "ID=linuxmint VERSION_CODENAME=wilma UBUNTU_CODENAME=noble" "$split"
expect "ID=ubuntu VERSION_CODENAME=jammy UBUNTU_CODENAME=jammy" "This system (jammy) has no GLib 2.74"
! names_on "ID=debian VERSION_CODENAME=bullseye" || wrong "Debian 11 is accepted"
