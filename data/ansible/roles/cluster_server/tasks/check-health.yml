# SPDX-License-Identifier: GPL-2.0-or-later
- name: Wait until the cluster is healthy
  ansible.builtin.command: cluster status --json
  register: cluster_server_status
  until:
    - cluster_server_status.rc == 0
    - status.quorum is not none
    - status.problems | rejectattr('name', 'in', cluster_server_tolerated | default([])) | list | length == 0
    - status.nodes | rejectattr('state', '==', 'up') | rejectattr('name', 'in', cluster_server_tolerated | default([])) | list | length == 0
    - status.groups | selectattr('state', '==', 'pending') | list | length == 0
  vars:
    status: "{{ cluster_server_status.stdout | from_json }}"
  retries: "{{ (cluster_server_health_timeout | default(300) | int) // 2 }}"
  delay: 2
  changed_when: false
  check_mode: false
