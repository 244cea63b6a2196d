# SPDX-License-Identifier: GPL-2.0-or-later
- name: Install packages from the repositories
  ansible.builtin.apt:
    name: "{{ cluster_server_packages }}"
  when: cluster_server_packages | length > 0
  register: cluster_server_from_apt

- name: Copy the package files
  ansible.builtin.copy:
    src: "{{ item }}"
    dest: /var/cache/cluster-server-packages/
    mode: "0644"
  loop: "{{ cluster_server_package_files }}"
  register: cluster_server_copies

- name: Install the package files
  ansible.builtin.apt:
    deb: "{{ cluster_server_package_files | map('basename') | map('regex_replace', '^', '/var/cache/cluster-server-packages/') | join(',') }}"
  # An upgrade restarts clusterd, and the other nodes must keep quorum meanwhile.
  throttle: 1
  when:
    - cluster_server_package_files | length > 0
    - not (ansible_check_mode and cluster_server_copies is changed)
  register: cluster_server_installation

- name: Note whether package files were installed
  ansible.builtin.set_fact:
    cluster_server_from_files:
      changed: "{{ cluster_server_copies is changed or cluster_server_installation is changed }}"
