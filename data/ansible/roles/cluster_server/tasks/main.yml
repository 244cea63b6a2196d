# SPDX-License-Identifier: GPL-2.0-or-later
- name: Check the variables
  ansible.builtin.assert:
    that:
      - cluster_server_name | length > 0
      - inventory_hostname in cluster_server_hosts
    fail_msg: Set cluster_server_name, and put every node into the inventory group "cluster" or into cluster_server_hosts.
    quiet: true

- ansible.builtin.import_tasks: install.yml

# Before the packages are installed, there is no cluster to compare with.
- when: not (ansible_check_mode and [cluster_server_from_apt, cluster_server_copies, cluster_server_from_files] | select("changed") | list)
  block:
    - ansible.builtin.import_tasks: form.yml

    - ansible.builtin.import_tasks: configure.yml
      when: not ansible_check_mode or cluster_server_members | length > 0
