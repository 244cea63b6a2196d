# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# A major version of PostgreSQL that the host's Debian release does not have. Sourced after machines.sh.

# find_postgresql VERSION: sets prefix, or skips the test. CLUSTER_POSTGRESQL_17, for example, names an installation.
# Otherwise it is Debian's, or conda-forge's, which is kept with the other caches.
find_postgresql ()
{
  local variable=CLUSTER_POSTGRESQL_$1 cache=/var/cache/cluster-lab-postgresql/$1

  prefix=${!variable:-/usr/lib/postgresql/$1}
  if [ ! -x "$prefix/bin/postgres" ] && command -v micromamba >/dev/null; then
    prefix=$cache
    mkdir -p "${cache%/*}"
    [ -x "$prefix/bin/postgres" ] || flock "$cache.lock" micromamba create --yes --quiet --prefix "$prefix" \
      --override-channels --channel conda-forge "postgresql=$1"
  fi
  [ -x "$prefix/bin/postgres" ] || { echo "needs PostgreSQL $1: install micromamba, or set $variable"; exit 77; }
}

# install_postgresql NODE VERSION: puts it where Debian's tools look for it, without an instance.
install_postgresql ()
{
  on "$1" test -d "$prefix" || tar -cP "$prefix" | on "$1" tar -xP
  on "$1" test -d "/usr/lib/postgresql/$2" || on "$1" ln -s "$prefix" "/usr/lib/postgresql/$2"
}
