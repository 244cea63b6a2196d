# SPDX-License-Identifier: GPL-2.0-or-later
# The contract: everything that names a D-Bus member of ours is generated from these files.
interface_files = files(
  'org.cluster.Alert.xml',
  'org.cluster.Cluster.xml',
  'org.cluster.Database.xml',
  'org.cluster.FenceDevice.xml',
  'org.cluster.Group.xml',
  'org.cluster.Job.xml',
  'org.cluster.Network.xml',
  'org.cluster.NetworkInterface.xml',
  'org.cluster.Node.xml',
  'org.cluster.Quorum.xml',
  'org.cluster.Resource.xml',
  'org.cluster.ResourceType.xml',
  'org.cluster.Setup.xml',
)
install_data(interface_files, install_dir: datadir / 'dbus-1' / 'interfaces')

# Between clusterd and a resource monitor, peer to peer: not on the bus, so not installed.
private_interface_files = files('org.cluster.ResourceMonitor.xml')

gdbus_codegen = find_program('gdbus-codegen')

# The descriptions for GDBus, org_cluster_group_interface and so on, and no code beyond that.
interface_info_h = custom_target('cluster-interface-info.h',
  input: [interface_files, private_interface_files],
  output: 'cluster-interface-info.h',
  command: [gdbus_codegen, '--interface-info-header', '--output', '@OUTPUT@', '@INPUT@'],
)
interface_info_c = custom_target('cluster-interface-info.c',
  input: [interface_files, private_interface_files],
  output: 'cluster-interface-info.c',
  command: [gdbus_codegen, '--interface-info-body', '--output', '@OUTPUT@', '@INPUT@'],
)

introspection_dep = declare_dependency(
  link_with: static_library('cluster-interface-info', interface_info_c, interface_info_h,
    include_directories: root_inc,
    dependencies: [gio_dep],
    pic: true,
  ),
  sources: [interface_info_h],
  include_directories: include_directories('.'),
  dependencies: [gio_dep],
)
