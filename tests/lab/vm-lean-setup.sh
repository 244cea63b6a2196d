#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# For lab.sh --setup: shortens the boot of a virtual machine, for tests that do not need AppArmor or iSCSI.
systemctl --root="${1:?which root directory?}" --quiet mask apparmor.service open-iscsi.service iscsid.socket \
  systemd-{binfmt,update-utmp,update-utmp-runlevel,pstore,random-seed}.service modprobe@.service \
  dev-{hugepages,mqueue}.mount sys-kernel-{debug,tracing,config}.mount sys-fs-fuse-connections.mount
