# SPDX-License-Identifier: GPL-2.0-or-later
- name: Patch and reboot the nodes, one at a time
  hosts: cluster
  become: true
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  vars:
    node: "{{ cluster_server_node_name | default(inventory_hostname_short) }}"
  tasks:
    - name: Refresh the package lists
      ansible.builtin.apt:
        update_cache: true
      changed_when: false

    - name: Look for updates
      ansible.builtin.apt:
        upgrade: safe
      check_mode: true
      register: updates

    - name: Look for a pending reboot
      ansible.builtin.stat:
        path: /run/reboot-required
      register: reboot_required

    - name: Patch the node
      when:
        - updates is changed or reboot_required.stat.exists or cluster_server_always_reboot | default(false) | bool
        - not ansible_check_mode
      block:
        - ansible.builtin.include_role:
            name: cluster_server
            tasks_from: check-health

        # Exit status 5 means "not ready".
        - name: Wait until the node can be taken down
          when: not (cluster_server_tolerated | default([]) or cluster_server_allow_quorum_loss | default(false) | bool)
          ansible.builtin.command:
            argv: "{{ ['cluster', 'node', 'ready'] + downtime + ['--', node] }}"
          vars:
            downtime: "{{ ['--allow-downtime'] if cluster_server_allow_downtime | default(false) | bool else [] }}"
          register: ready
          until: ready.rc != 5
          retries: "{{ (cluster_server_health_timeout | default(300) | int) // 2 }}"
          delay: 2
          changed_when: false

        - name: Check that the cluster keeps quorum without this node
          when:
            - ready is skipped
            - not cluster_server_allow_quorum_loss | default(false) | bool
          ansible.builtin.command:
            argv: [cluster, quorum, what-if, --json, --, "{{ node }}"]
          register: what_if
          changed_when: false
          failed_when: what_if.rc != 0 or not (what_if.stdout | from_json).answer.quorate

        - name: Drain the node
          ansible.builtin.command:
            argv: [cluster, node, drain, --yes, --reason=patching, --, "{{ node }}"]
          changed_when: true

        # The module keeps changed configuration files, such as corosync.conf.
        - name: Install the updates
          ansible.builtin.apt:
            upgrade: safe

        - name: Reboot
          ansible.builtin.reboot:

        - name: Wait until the node has rejoined
          ansible.builtin.command:
            argv: [cluster, node, show, -g, State, --, "{{ node }}"]
          register: state
          until: state.stdout == 'paused'
          retries: 150
          delay: 2
          changed_when: false

        - name: Resume the node and move its groups back
          ansible.builtin.command:
            argv: [cluster, node, resume, --failback=immediately, --, "{{ node }}"]
          changed_when: true

        - ansible.builtin.include_role:
            name: cluster_server
            tasks_from: check-health
