# SPDX-License-Identifier: GPL-2.0-or-later
# The manual's page "Ansible" describes these variables.
cluster_server_name: ""
cluster_server_hosts: "{{ groups['cluster'] }}"
cluster_server_node_name: "{{ inventory_hostname_short }}"
cluster_server_addresses: ["{{ ansible_facts.default_ipv4.address }}"]
cluster_server_package_files: []
cluster_server_packages: "{{ [] if cluster_server_package_files else ['cluster-server', 'cluster-client'] }}"
cluster_server_configuration: ""
cluster_server_merge: true
cluster_server_confirm: false
cluster_server_online_groups: []
