#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Measures a MariaDB client's longest wait during a backup of its volume, and what the next backup reads after a power cut.
#
#   backups-volume.sh BUILD_DIRECTORY FIGURES.json
# shellcheck disable=SC2119
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/lab/vm-frame.sh
. "$here/vm-frame.sh"
# shellcheck source=tests/lab/vm-shop.sh
. "$here/vm-shop.sh"
# shellcheck source=tests/lab/vm-wiki.sh
. "$here/vm-wiki.sh"

files=2000

# longest_wait COMMAND...: the commits after it reveal a wait that it has left unfinished.
longest_wait ()
{
  local count

  count=$(count_commits)
  "$@" >&2 || exit
  await_commits >&2
  longest_outage "$count"
}

# count_files ACTIONS PATH: both are regular expressions. restic reads the new and the modified files. A directory's name ends with /.
count_files () { grep -cE "\"action\":\"($1)\",\"item\":\"$2[^\"]*[^/\"]\"" "$shared/report" || true; }

# The group is only partially online while a node is down.
is_online_here () { [ "$(on "$secondary" cluster resource show "$1" -g State)" = online ]; }

open_vm_lab backups "$1" --slow-clocks
prepared wiki
await_two_copies wiki
start_client
primary=$(serving_node)
[ "$primary" = n1 ] && secondary=n2 || secondary=n1

step "$files files on $primary"
on "$primary" python3 - $files <<'END'
import os, sys
for number in range(int(sys.argv[1])):
    os.makedirs(f"/var/www/bench/{number // 100}", exist_ok=True)
    with open(f"/var/www/bench/{number // 100}/{number}", "w") as file:
        file.write(os.urandom(500).hex())
os.sync()
END
echo secret >"$shared/password"
on "$primary" cluster backup set wiki --repository=/shared/vault --password=@/shared/password --size=32M --schedule=never

step "the first backup, and as long without one"
await_commits
start=$SECONDS
wait=$(longest_wait on "$primary" cluster backup run wiki)
idle_wait=$(longest_wait sleep $((SECONDS - start)))

step "a power cut, and a backup on $secondary that reports each file"
on "$secondary" sh -ec 'cat >/usr/local/bin/restic; chmod +x /usr/local/bin/restic' <<'END'
#!/bin/bash
set -o pipefail
[ "$1" = backup ] || exec /usr/bin/restic "$@"
/usr/bin/restic "$@" --verbose=2 | tee /run/restic-report
END
"$lab" kill "$primary"
await_commits "$secondary"
within 400 is_online_here wiki-backup
on "$secondary" cluster backup run wiki
on "$secondary" cat /run/restic-report >"$shared/report"
read=$(count_files 'new|modified' /var/www/bench/)
[ $((read + $(count_files unchanged /var/www/bench/))) = $files ] || wrong "restic has not reported all $files files"
check_commits

echo "{\"files\": $files, \"read\": $read, \"configuration\": $(count_files 'new|modified' '/(etc|lib|usr)/'),
  \"wait\": $wait, \"idle-wait\": $idle_wait}" | tee "$2"
