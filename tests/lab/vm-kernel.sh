#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Replaces the kernel of the system in ROOT with that of a Debian release. It unpacks the package instead of
# installing it, because the lab has its own, much faster, initial RAM disk.
#
#   vm-kernel.sh ROOT SUITE
set -euo pipefail

"$(dirname "$0")/../package/in-root.sh" "${1:?which system?}" bash -euo pipefail -s "${2:?which release?}" <<'END'
cd "$(mktemp -d)"
chown _apt .
mkdir lists
awk -v suite="$1" '$1 == "deb" { print $1, $2, suite, "main"; exit }' /etc/apt/sources.list >sources.list
options=(-o "Dir::Etc::SourceList=$PWD/sources.list" -o "Dir::State::Lists=$PWD/lists" -o "Dir::Cache=$PWD")
apt-get "${options[@]}" -qq update
package=$(apt-cache "${options[@]}" depends linux-image-amd64 | awk '/Depends: linux-image/ { print $2 }')
apt-get "${options[@]}" -qq download "$package"
rm -rf /boot/* /lib/modules/*
dpkg --fsys-tarfile "$package"_*.deb \
  | tar -C / -x --keep-directory-symlink --exclude={sound,drivers/{gpu,media,net/wireless,net/ethernet}}
# An emulated node is slow to decompress modules.
find /lib/modules -name '*.ko.xz' -exec unxz {} +
depmod "${package#linux-image-}"
rm -r "$PWD"
END
