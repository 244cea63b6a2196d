# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# Sourced by tests that boot machines.

# A test with the option --short runs only its most important steps.
is_long=true
# shellcheck disable=SC2034
[[ " $* " != *" --short "* ]] || is_long=false

# Ends the test as skipped where no machine can be booted.
need_lab ()
{
  if [ "$(id -u)" != 0 ]; then
    echo "needs root, to boot a machine"
    exit 77
  fi
  if ! command -v systemd-nspawn >/dev/null || ! command -v nft >/dev/null; then
    echo "needs systemd-nspawn and nft: apt-get install systemd-container nftables"
    exit 77
  fi
  if [ -n "${CLUSTER_LAB_VM:-}" ] && ! { hash qemu-system-x86_64 qemu-img socat && [ -c /dev/net/tun ] && [ "$HOSTTYPE" = x86_64 ]; }; then
    echo "needs an x86-64 host with /dev/net/tun and QEMU: apt-get install qemu-system-x86 qemu-utils socat"
    exit 77
  fi
  if ! unshare --mount --net true 2>/dev/null; then
    echo "needs the right to make namespaces, which this container does not give"
    exit 77
  fi
}
