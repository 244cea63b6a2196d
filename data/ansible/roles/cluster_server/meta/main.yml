# SPDX-License-Identifier: GPL-2.0-or-later
galaxy_info:
  role_name: cluster_server
  description: Installs Cluster Server, forms a cluster and applies its configuration
  license: GPL-2.0-or-later
  min_ansible_version: "2.14"
dependencies: []
