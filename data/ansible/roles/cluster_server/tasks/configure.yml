# SPDX-License-Identifier: GPL-2.0-or-later
- name: Configure the cluster
  delegate_to: "{{ cluster_server_contact }}"
  run_once: true
  any_errors_fatal: true
  block:
    - name: Apply the configuration
      ansible.builtin.command:
        argv: >-
          {{ ['cluster', 'config'] + (['diff'] if ansible_check_mode else ['apply', '--yes', '--json'])
             + (['--confirm=' ~ cluster_server_name] if cluster_server_confirm | bool and not ansible_check_mode else [])
             + (['--merge'] if cluster_server_merge | bool else []) + ['-'] }}
        stdin: "{{ lookup('ansible.builtin.template', cluster_server_configuration) }}"
      when: cluster_server_configuration | length > 0
      register: cluster_server_applied
      check_mode: false
      changed_when: >-
        ((cluster_server_applied.rc == 1) if ansible_check_mode
        else (cluster_server_applied.rc == 0 and (cluster_server_applied.stdout | from_json)['items'][0].changed))
      failed_when: false
      # The configuration may contain passwords.
      no_log: true

    - name: Report why the configuration was refused
      ansible.builtin.fail:
        msg: "{{ cluster_server_applied.stderr }}"
      when: cluster_server_applied is not skipped and cluster_server_applied.rc > (1 if ansible_check_mode else 0)

    - name: Bring the groups online
      ansible.builtin.command:
        argv: [cluster, group, online, --json, --, "{{ item }}"]
      loop: "{{ cluster_server_online_groups }}"
      register: cluster_server_online
      changed_when: cluster_server_online.rc == 0 and (cluster_server_online.stdout | from_json)['items'][0].changed
