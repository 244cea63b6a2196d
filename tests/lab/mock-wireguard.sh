#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Stands in for ip and modprobe in the resource monitors of a container, whose kernel may lack WireGuard. The interface
# comes from Debian's wireguard-go instead. All other calls go to the real programs.
case "${0##*/} $*" in
  "modprobe --dry-run wireguard") command -v wireguard-go ;;
  "ip link add "*" type wireguard") exec systemd-run --quiet --collect -p Type=forking -p DefaultDependencies=no wireguard-go "$3" ;;
  *) PATH=${PATH#*:} exec "${0##*/}" "$@" ;;
esac
