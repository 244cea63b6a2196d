#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
#   package-names.sh OS_RELEASE_FILE PACKAGE...
#
# Prints the names that these Debian packages have on the described system, one per line. It fails if that system's
# libraries are too old.
set -euo pipefail

ID='' VERSION_CODENAME='' UBUNTU_CODENAME=''
# shellcheck source=/dev/null
. "$1"
shift
# Distributions that are based on Ubuntu also set UBUNTU_CODENAME.
release=${UBUNTU_CODENAME:-$VERSION_CODENAME}
[ -z "$UBUNTU_CODENAME" ] || ID=ubuntu

case $release in
  buster | bullseye | bionic | focal | jammy)
    echo "This system ($release) has no GLib 2.74, so Cluster Server cannot be built. Use Debian 12, Ubuntu 24.04 or a later release." >&2
    exit 1
    ;;
esac

is_installed () { [ "$(dpkg-query --show --showformat='${db:Status-Status}' "$1" 2>/dev/null)" = installed ]; }

for package; do
  case $ID:$package in
    ubuntu:resource-agents | ubuntu:fence-agents) printf '%s\n' "$package"-{base,extra} ;;
    # Ubuntu installs busybox-static by default, and the two packages conflict.
    *:busybox) if is_installed busybox-static; then echo busybox-static; else echo busybox; fi ;;
    # On Debian 12, systemd.pc is in the package systemd.
    *:systemd-dev) if [ "$release" = bookworm ]; then echo systemd; else echo systemd-dev; fi ;;
    *) echo "$package" ;;
  esac
done
