#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Half a minute of ./dev torture, always with the same faults. With --database, five minutes of the database mode.
# With another option, five minutes of that mode.
#
#   test-torture.sh BUILD_DIRECTORY [--database | --guests | --operator | --witness | --unfenced | --two-nodes]
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
# shellcheck source=tests/lab/need.sh
. "$here/../lab/need.sh"
need_lab
command -v corosync >/dev/null || { echo "needs corosync: apt-get install corosync"; exit 77; }
/usr/bin/python3 -c 'import gi' 2>/dev/null || { echo "needs PyGObject: apt-get install python3-gi"; exit 77; }

if [[ ${2:-} =~ ^--(database|unfenced|two-nodes)$ ]]; then
  command -v pg_ctlcluster >/dev/null || { echo "needs PostgreSQL: apt-get install postgresql"; exit 77; }
fi

# The seed names the lab and the results, so each test needs its own.
case ${2:-} in
  --database) exec /usr/bin/python3 -B "$here/database_torture.py" "$1" 5 --seed 1 ;;
  --unfenced) exec /usr/bin/python3 -B "$here/small_site_torture.py" "$1" 5 --unfenced --seed 6 ;;
  --two-nodes) exec /usr/bin/python3 -B "$here/small_site_torture.py" "$1" 5 --two-nodes --seed 7 ;;
  --guests)
    [ "$HOSTTYPE" = x86_64 ] || { echo "needs an x86 assembler for the guests"; exit 77; }
    command -v qemu-img >/dev/null || { echo "needs qemu-img: apt-get install qemu-utils"; exit 77; }
    exec /usr/bin/python3 -B "$here/guest_torture.py" "$1" 5 --seed 5 --recovery-seconds 240 ;;
  --operator) exec /usr/bin/python3 -B "$here/operator_torture.py" "$1" 5 --seed 3 --recovery-seconds 240 ;;
  --witness) exec /usr/bin/python3 -B "$here/witness_torture.py" "$1" 5 --seed 4 --recovery-seconds 240 ;;
esac

# Other tests share the machine, so the time that recovery takes is not judged here.
exec /usr/bin/python3 -B "$here/torture.py" "$1" 0.5 --seed 2210 --recovery-seconds 240
