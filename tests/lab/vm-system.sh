#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Installs a minimal Debian system for the lab's virtual machines, with Debian's kernel and the packages in
# vm-packages.txt. If the system exists, it only adds the packages that are missing.
#
#   vm-system.sh DIRECTORY
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
# shellcheck source=tests/package/packages.sh
. "$here/../package/packages.sh"
# shellcheck source=tests/package/debootstrap.sh
. "$here/../package/debootstrap.sh"
root=${1:?which directory?}

if [ ! -d "$root" ]; then
  need_debootstrap
  rm -rf --one-file-system "$root.new"
  suite=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
  bootstrap "$suite" "$root.new"
  printf 'path-exclude=/usr/share/%s/*\n' man locale >"$root.new/etc/dpkg/dpkg.cfg.d/smaller"
  install_in "$root.new" kmod xz-utils
  "$here/vm-kernel.sh" "$root.new" "$suite"
  mv "$root.new" "$root"
else
  in_root "$root" apt-get -qq update
fi
mapfile -t packages < <(sed 's/#.*//' "$here/vm-packages.txt" | xargs -n 1)
install_in "$root" "${packages[@]}"
in_root "$root" apt-get clean
