# SPDX-License-Identifier: GPL-2.0-or-later
- name: Install and configure Cluster Server
  hosts: cluster
  become: true
  roles:
    - cluster_server
