# SPDX-License-Identifier: GPL-2.0-or-later
# This also asks the hosts that --limit leaves out, so that a new node never creates a second cluster.
- name: Find out which machines are members
  ansible.builtin.shell: >-
    if command -v cluster >/dev/null; then cluster setup show -g State; else echo none; fi
  delegate_to: "{{ item }}"
  loop: "{{ cluster_server_hosts }}"
  run_once: true
  any_errors_fatal: true
  register: cluster_server_states
  until: cluster_server_states is succeeded
  retries: 30
  delay: 1
  changed_when: false
  check_mode: false

- name: Choose the node that runs the cluster's commands
  ansible.builtin.set_fact:
    cluster_server_members: "{{ members }}"
    cluster_server_contact: "{{ (running + members + ansible_play_batch) | first }}"
  vars:
    members: "{{ cluster_server_states.results | rejectattr('stdout', '==', 'none') | map(attribute='item') | list }}"
    running: "{{ cluster_server_states.results | selectattr('stdout', '==', 'running') | map(attribute='item') | list }}"

- name: Create the cluster
  ansible.builtin.command:
    argv: >-
      {{ ['cluster', 'create', '--node=' ~ cluster_server_node_name]
         + cluster_server_addresses | map('regex_replace', '^', '--address=') | list + ['--', cluster_server_name] }}
  when: cluster_server_members | length == 0 and inventory_hostname == cluster_server_contact
  any_errors_fatal: true
  changed_when: true

- name: Check that it is the right cluster
  ansible.builtin.command: cluster cluster show -g Name
  delegate_to: "{{ cluster_server_contact }}"
  run_once: true
  any_errors_fatal: true
  when: cluster_server_members | length > 0
  register: cluster_server_actual_name
  changed_when: false
  failed_when: cluster_server_actual_name.stdout != cluster_server_name
  check_mode: false

- name: Add the other nodes, one at a time
  ansible.builtin.include_tasks: join.yml
  loop: "{{ ansible_play_batch | difference(cluster_server_members + [cluster_server_contact]) }}"
  when: item == inventory_hostname and not ansible_check_mode
