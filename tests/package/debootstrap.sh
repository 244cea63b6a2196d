# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# Minimal Debian systems for the long tests. Sourced after packages.sh.

# Prints the Debian mirror that apt uses on this machine.
find_mirror ()
{
  # shellcheck disable=SC2016 # apt expands it
  apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Origin: Debian' 'Label: Debian' | sed -n 1p
}

need_debootstrap ()
{
  [ "$(id -u)" = 0 ] || skip "needs root, to run debootstrap"
  command -v debootstrap >/dev/null || skip "needs debootstrap: apt-get install debootstrap"
  unshare --mount true 2>/dev/null || skip "needs the right to create mount namespaces"
  [ -n "$(find_mirror)" ] || skip "needs a Debian mirror in apt's sources, and its lists: apt-get update"
}

# bootstrap SUITE ROOT
bootstrap ()
{
  local http_proxy=${http_proxy:-}

  eval "$(apt-config shell http_proxy Acquire::http::Proxy)"
  env ${http_proxy:+"http_proxy=$http_proxy"} unshare --mount debootstrap --variant=minbase "$1" "$2" "$(find_mirror)" >"$2.log" 2>&1 \
    || { tail "$2.log"; wrong "debootstrap failed"; }
  apt-config dump | grep -E '^Acquire::(https?::Proxy|Check-)' >"$2/etc/apt/apt.conf.d/50host" || true
  echo force-unsafe-io >"$2/etc/dpkg/dpkg.cfg.d/unsafe-io"
  cp /etc/hosts "$2/etc/hosts"
  printf '#!/bin/sh\nexit 101\n' | install /dev/stdin "$2/usr/sbin/policy-rc.d"
  in_root "$2" apt-get --quiet update
}

in_root ()
{
  "$(dirname "${BASH_SOURCE[0]}")/in-root.sh" "$@"
}

# install_in ROOT ARGUMENT...
install_in ()
{
  in_root "$1" apt-get --yes --quiet --no-install-recommends install "${@:2}" >"$1.log" 2>&1 || { tail -n 30 "$1.log"; wrong "cannot install: ${*:2}"; }
}

# copy_compiler ROOT: Debian 13's GCC is too old, so that system gets a copy of this machine's.
copy_compiler ()
{
  local driver prefix

  driver=$(readlink -f "$(gcc -v 2>&1 | sed -n 's/^COLLECT_GCC=//p' | xargs which)")
  prefix=${driver%/bin/*}
  [[ $prefix != /usr && $prefix == /?* ]] || skip "needs a GCC in a directory of its own, which can be copied to another system"
  mkdir -p "$1$prefix"
  cp --archive --update "$prefix/." "$1$prefix"
  # shellcheck disable=SC2016 # the script expands it
  printf '#!/bin/bash\nexec %q --sysroot=/ "$@"\n' "$driver" | install /dev/stdin "$1/usr/local/bin/gcc"
  ln -sf gcc "$1/usr/local/bin/cc"
}

# build_in ROOT [VERSION_SUFFIX]: builds the packages on that system, into its /packages.
build_in ()
{
  copy_compiler "$1"
  mkdir "$1/src" "$1/packages"
  archive_sources | tar --extract --directory="$1/src" --touch
  in_root "$1" apt-get --yes --quiet --no-install-recommends build-dep /src >"$1.log" 2>&1 \
    || { tail -n 30 "$1.log"; wrong "cannot install the build dependencies"; }
  install_in "$1" ccache
  in_root "$1" bash -ec ". /src/tests/package/packages.sh; build_quickly /src /packages ${2:-}"
}
