#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Has Ansible parse the playbooks and the role. test-ansible.sh runs them.
set -euo pipefail

data=$(readlink -f "$(dirname "$0")/../../data/ansible")
[ -x /usr/bin/ansible-playbook ] || { echo "needs Ansible: apt-get install ansible-core"; exit 77; }
place=$(mktemp -d)
trap 'rm -rf "$place"' EXIT

# A syntax check does not follow include_tasks, so one more playbook imports those files.
cat >"$place/included.yml" <<END
- hosts: cluster
  tasks:
    - import_tasks: $data/roles/cluster_server/tasks/join.yml
    - import_tasks: $data/roles/cluster_server/tasks/check-health.yml
END
printf '[cluster]\nn1\n' >"$place/inventory"
ANSIBLE_HOME=$place /usr/bin/ansible-playbook --syntax-check --inventory "$place/inventory" "$data"/*.yml "$place/included.yml" </dev/null 2>&1 | cat
