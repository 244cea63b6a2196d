#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Sets up, makes and restores backups with Cluster Administrator over SSH, on a real service with restic.
#
#   test-administrator-restic.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/workstation.sh
. "$here/workstation.sh"
need_screen_tools
for program in busybox restic; do
  command -v $program >/dev/null || { echo "needs $program"; exit 77; }
done

open_lab backup-window 1 "$1"
"$lab" up 1 --tree "$tree"
make_cluster 1
on n1 sh -ec 'mkdir /srv/wiki; echo first >/srv/wiki/index.html
  printf "%s\n" [Service] "ExecStart=/bin/busybox httpd -f -p 8001 -h /srv/wiki" >/etc/systemd/system/wiki.service
  systemctl start wiki'
on n1 cluster adopt wiki --address=10.77.1.101 --data=local --check=none --yes
run_jobs --host=n1 "$here/../admin-gui/job-backups.py"
