#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
#   install-packages.sh PACKAGE...
#
# Installs Debian packages without starting or enabling their services, which only lab nodes run. Services that were
# installed before keep their state, and no package is removed. Needs root.
set -euo pipefail

presets=(/run/systemd/{system,user}-preset/00-cluster-dev-$$.preset)

list_init_scripts () { [ ! -d /etc/init.d ] || find /etc/init.d -type f -printf '%f\n' | sort; }

# Presets do not apply to init scripts, which systemd runs when a package has no unit.
finish ()
{
  local script

  rm -f "${presets[@]}"
  for script in $(comm -13 <(echo "$old_scripts") <(list_init_scripts)); do
    ! compgen -G "/etc/rc?.d/S??$script" >/dev/null || update-rc.d "$script" disable
  done
}

old_scripts=$(list_init_scripts)
trap finish EXIT
mkdir -p "${presets[@]%/*}"
# Debian applies presets only when it installs a unit for the first time.
echo 'disable *' | tee "${presets[@]}" >/dev/null

# With this, systemctl ignores the requests of maintainer scripts to start or restart a unit.
export SYSTEMD_OFFLINE=1
DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends --no-remove "$@" </dev/null
