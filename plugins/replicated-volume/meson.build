# SPDX-License-Identifier: GPL-2.0-or-later
subdir('storage')
# tests/volumes simulates these.
volume_loop_sources = files(
  'volume-chores.c',
  'volume-control.c',
  'volume-copy.c',
  'volume-health.c',
  'volume-instance.c',
  'volume-link.c',
  'volume-member.c',
  'volume-record.c',
  'volume-role.c',
  'volume-round.c',
  'volume-rules.c',
)
module_sources = volume_loop_sources + files(
  'replicated-volume.c',
  'volume-drbd.c',
  'volume-holder.c',
  'volume-keeper.c',
  'volume-netlink.c',
  'volume-network.c',
  'volume-notes.c',
  'volume-programs.c',
)
module_dependencies = [volume_storage_dep, cluster_text_dep, cluster_tunnel_dep, nl_dep]
