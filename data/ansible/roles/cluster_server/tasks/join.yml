# SPDX-License-Identifier: GPL-2.0-or-later
- name: Add the node to the cluster
  ansible.builtin.command:
    argv: >-
      {{ ['cluster', 'node', 'add'] + cluster_server_addresses | map('regex_replace', '^', '--address=') | list
         + ['--', cluster_server_node_name] }}
  delegate_to: "{{ cluster_server_contact }}"
  register: cluster_server_token
  changed_when: true
  failed_when: false
  # The output is the cluster's key.
  no_log: true

- name: Report why the node was not added
  ansible.builtin.fail:
    msg: "{{ cluster_server_token.stderr }}"
  when: cluster_server_token.rc != 0

- name: Join the cluster
  ansible.builtin.command:
    cmd: cluster join --token-file=/dev/stdin
    stdin: "{{ cluster_server_token.stdout }}"
  register: cluster_server_join
  changed_when: true
  failed_when: false
  no_log: true

- name: Report why the node did not join
  ansible.builtin.fail:
    msg: "{{ cluster_server_join.stderr }}"
  when: cluster_server_join.rc != 0

- name: Wait until the node is up
  ansible.builtin.command:
    argv: [cluster, node, show, -g, State, --, "{{ cluster_server_node_name }}"]
  register: cluster_server_node_state
  until: cluster_server_node_state.stdout == 'up'
  retries: 60
  delay: 1
  changed_when: false
