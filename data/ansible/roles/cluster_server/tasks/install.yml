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

# The module "apt" cannot install files that depend on each other.
- name: Install the package files
  ansible.builtin.command:
    argv: >-
      {{ ['apt-get', 'install', '--simulate' if ansible_check_mode else '--yes', '--option=Dpkg::Options::=--force-confold']
         + cluster_server_package_files | map('basename') | map('regex_replace', '^', '/var/cache/cluster-server-packages/') | list }}
  environment:
    DEBIAN_FRONTEND: noninteractive
    LC_ALL: C.UTF-8
  throttle: 1
  when:
    - cluster_server_package_files | length > 0
    - not (ansible_check_mode and cluster_server_copies is changed)
  check_mode: false
  register: cluster_server_from_files
  changed_when: cluster_server_from_files.stdout is search('^(Setting up|Inst) ', multiline=true)
