#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Runs the restic of each Debian release against REST servers, of which one is append-only. The versions differ in
# their exit codes, messages and retries.
#
#   test-backup-repositories.sh BUILD_DIRECTORY [RELEASE]...
# shellcheck disable=SC2016 # the node expands its scripts
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/package/debootstrap.sh
. "$here/../package/debootstrap.sh"
command -v redis-server >/dev/null || { echo "needs redis-server"; exit 77; }

declare -A versions=([bookworm]=0.14 [trixie]=0.18)
releases=("${@:2}")
[ $# -gt 1 ] || releases=(bookworm trixie)

# download_from RELEASE PACKAGE: leaves the machine's own package lists as they are.
download_from ()
(
  cd "$(mktemp -d)"
  trap 'rm -r "$PWD"' EXIT
  options=(-qq -o "Dir::Etc::SourceList=$PWD/sources.list" -o Dir::Etc::SourceParts=/dev/null -o "Dir::State::Lists=$PWD/lists"
    -o "Dir::Cache=$PWD" -o Acquire::Languages=none)
  chown _apt . && mkdir lists \
    && echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $(find_mirror) $1 main" >sources.list \
    && apt-get "${options[@]}" update && apt-get "${options[@]}" download "$2" \
    && mv "$2"_*.deb "/var/cache/cluster-lab/packages/$1-$2.deb"
)

# install_from RELEASE PACKAGE: these Go programs run on either release.
install_from ()
{
  mkdir -p /var/cache/cluster-lab/packages
  [ -e "/var/cache/cluster-lab/packages/$1-$2.deb" ] || download_from "$@" || { machines=0; echo "cannot download $2 of $1"; exit 77; }
  dpkg --fsys-tarfile "/var/cache/cluster-lab/packages/$1-$2.deb" | on n1 tar -C / -x "./usr/bin/$2"
}

# backup CODE PATTERN ARGUMENT...: "cluster backup" exits with CODE, and its output matches.
backup ()
{
  local code=0

  said=$(on n1 cluster backup "${@:3}" 2>&1 </dev/null) || code=$?
  echo "$said"
  [[ $said != *message_type* && $said != *unshown* ]] || wrong "JSON or a password is shown"
  [[ $code = "$1" && $(tr -s ' \n' ' ' <<<"$said") =~ $2 ]] || wrong "expected $1 and '$2', but got $code from: ${*:3}"
}

saves_quietly ()
{
  backup 0 'Saved the backup' run "$group"
  [[ $said != *cannot* ]] || wrong "it has warned"
}

has_problem () { [[ $(on n1 cluster problems | tr -s ' \n' ' ') =~ $1 ]]; }
lacks_problem () { ! has_problem "$1"; }
in_vault () { on n1 restic --repo "/shared/$vault" --password-file /shared/password --no-cache --quiet "$@"; }
list_stored () { find "$shared/$vault/$1" -type f | sort; }
expect_stored () { [ "$(list_stored "$1" | wc -l)" = "$2" ] || wrong "expected $2 $1, but the repository has: $(list_stored "$1")"; }
to_hex () { od -An -v -tx1 | tr -d ' \n'; }
read_key () { sed -n "s/.*\"$1\": \"\(.*\)\".*/\1/p" <<<"$keys" | base64 -d | to_hex; }

# leave_lock AGE IS_EXCLUSIVE HOST PID: nothing can set restic's clock, so this writes the file as restic's design
# document describes it. A nonce is followed by the text in AES-CTR, and by its Poly1305-AES.
leave_lock ()
{
  local keys nonce mask

  keys=$(in_vault cat masterkey --no-lock)
  head -c 16 /dev/urandom >"$shared/nonce"
  nonce=$(to_hex <"$shared/nonce")
  mask=$(openssl enc -aes-128-ecb -nopad -K "$(read_key k)" <"$shared/nonce" | to_hex)
  printf '{"time":"%s","exclusive":%s,"hostname":"%s","username":"root","pid":%s}' "$(date -Iseconds -d "$1 ago")" "${@:2}" \
    | openssl enc -aes-256-ctr -K "$(read_key encrypt)" -iv "$nonce" >"$shared/text"
  openssl mac -binary -macopt "hexkey:$(read_key r)$mask" -in "$shared/text" POLY1305 | cat "$shared"/{nonce,text} - >"$shared/lock"
  mv "$shared/lock" "$shared/$vault/locks/$(sha256sum <"$shared/lock" | cut -c 1-64)"
}

# set_up SERVER PORT: makes a group whose backups go to that server. A shared command line would be adopted.
set_up ()
{
  group=$release-$1
  vault=$1/$group
  on n1 cluster group create "$group"
  on n1 cluster resource create "$group-app" --group="$group" --type=generic-application "CommandLine=/bin/sleep $2d ${versions[$release]}"
  on n1 cluster online "$group"
  backup 0 'are set up' set "$group" --repository="rest:http://lab:unshown@127.0.0.1:$2/$group/" --password=@/shared/password \
    --path=/srv/wiki --schedule=never
}

try_verbs ()
{
  step "$release: the verbs"
  set_up plain 8000
  on n1 cluster resource set "$group-backup" 'Exclude=manifest,*.tmp'
  saves_quietly
  on n1 cluster status | grep -E "n1: last backup [-0-9]+ [0-9:]+$"
  backup 0 '"unchanged_files":2[,}]' run "$group" --json
  backup 0 "($group\.[0-9a-f]{6} complete.*){2}" list "$group"
  backup 0 '6 bytes [^/]*/srv/wiki/index.html' files "$group" /srv/wiki
  [[ $said != *.tmp* ]] || wrong "an excluded file is saved"
  backup 0 Restored restore "$group" '/srv/wiki/a [1]*.png' --to="/root/$group"
  [ "$(on n1 sh -c 'cd "$0"; ls -A; cat ./*' "/root/$group")" = $'a [1]*.png\nodd' ] || wrong "other files"
  backup 7 'does not have /srv/wiki/none' restore "$group" /srv/wiki/none --to="/root/$group"
  backup 0 'verified (.+) from .*The backup works' test "$group"
  # Without its cache, the node measures the backup.
  on n1 rm -r /var/cache/cluster-backup
  backup 0 "verified ${BASH_REMATCH[1]} from .*The backup works" test "$group"
  backup 0 '/srv/wiki/index.html' files "$group" /srv/wiki
  backup 0 'are set up' set "$group" --path=/etc/hostname --env=A=1 --env=B=1
  backup 0 'are set up' set "$group" --env=B=2
  backup 0 '^[^/]*/etc/hostname /srv/wiki .* 1 2 $' exec "$group" -- sh -c 'echo $CLUSTER_BACKUP_PATHS $A $B'
}

try_shrinkage ()
{
  step "$release: the data disappears"
  on n1 dd if=/dev/zero of=/srv/wiki/large bs=1M count=1 status=none
  saves_quietly
  lacks_problem 'has only' || wrong "growth is a problem"
  on n1 rm /srv/wiki/large
  saves_quietly
  has_problem 'has only [0-9.]+.+KiB, and an earlier one has 1.0.+MiB' || wrong "the loss is no problem"
  expect_stored snapshots 2
  saves_quietly
  lacks_problem 'has only' || wrong "the problem stays"
  expect_stored snapshots 1
}

try_faults ()
{
  local damaged pack packs

  step "$release: a wrong password, a damaged snapshot and an absent repository"
  backup 7 'wrong password' list --repository="rest:http://127.0.0.1:8000/$group/" --password=@/etc/hostname
  head -c 300 /dev/urandom >"$shared/damaged"
  damaged=$shared/$vault/snapshots/$(sha256sum <"$shared/damaged" | cut -c 1-64)
  mv "$shared/damaged" "$damaged"
  backup 7 'cannot be read.*--id' restore "$group" /srv/wiki/index.html --to="/root/$group-older"
  rm "$damaged"
  mv "$shared/$vault" "$shared/away"
  backup 7 'Is there a repository' run "$group"
  has_problem "$group-backup.*last backup has failed" || wrong "the problem comes later than the result"
  backup 7 'cannot be opened.*If it is lost' set "$group" --schedule=yearly
  [ ! -e "$shared/$vault" ] || wrong "a new repository was created"
  mv "$shared/away" "$shared/$vault"
  # The node's cache has the directories intact.
  packs=$(on n1 find "/var/cache/cluster-backup" -path '*/data/*' -type f -printf '%f\n')
  [ -n "$packs" ] || wrong "the cache has no directories"
  cp -a "$shared/$vault/data" "$shared/intact"
  for pack in $packs; do dd if=/dev/zero of="$shared/$vault/data/${pack:0:2}/$pack" bs=4k count=1 conv=notrunc status=none; done
  backup 7 restic test "$group"
  cp -aT "$shared/intact" "$shared/$vault/data"
  rm -r "$shared/intact"
  on n1 systemctl stop plain
  backup 7 'connection refused' run "$group"
  serve plain 8000
}

try_locks ()
{
  local bystander

  step "$release: locks"
  on n1 cluster resource set "$group-backup" Keep=last=1
  # This node has rebooted, and another program has the process ID of the lock.
  bystander=$(process_of_service n1 bystander)
  leave_lock '1 minute' false n1 "$bystander"
  saves_quietly
  expect_stored snapshots 3
  [ "$(process_of_service n1 bystander)" = "$bystander" ] || wrong "the program has got a signal"
  rm "$shared/$vault"/locks/*
  leave_lock '20 minutes' true dead 100
  backup 7 'already locked exclusively by PID 100 on dead' run "$group"
  rm "$shared/$vault"/locks/*
  leave_lock '31 minutes' true dead 100
  saves_quietly
  expect_stored snapshots 1
  leave_lock '31 minutes' false dead 100
  saves_quietly
  expect_stored snapshots 1
  expect_stored locks 0
  lacks_problem "$group-backup.*last backup has failed" || wrong "the problem stays"
  in_vault check
}

try_append_only ()
{
  local count packs

  step "$release: an append-only repository"
  set_up kept 8001
  # The default retention keeps the last three, and restic 0.18 also the oldest.
  for count in 1 2 3 4 5; do
    packs=$(list_stored data | wc -l)
    backup 0 'Saved the backup' run "$group"
    [[ $said != *cannot* ]] || break
  done
  [[ $count -gt 3 && $(tr -s ' \n' ' ' <<<"$said") =~ cannot\ be\ removed.*403.*--keep=all ]] || wrong "the refusal is not reported"
  expect_stored snapshots "$count"
  # A backup writes one pack of files and one of directories. An attempt to prune would add more.
  [ "$(list_stored data | wc -l)" -le $((packs + 2)) ] || wrong "the repository was repacked"
  has_problem "$group-backup.*cannot be removed" || wrong "the refusal is no problem"
  backup 0 'are set up' set "$group" --keep=all
  within 30 lacks_problem 'cannot be removed'
  saves_quietly
  expect_stored snapshots $((count + 1))
  expect_stored locks 0
  backup 0 'The backup works' test "$group"
}

# The server keeps two files open. A stand-in for diff writes a row to both between a copy and its comparison, until
# they have as many as /run/rows says.
try_unknown_database ()
{
  local server

  step "a database of an unknown kind"
  on n1 install /dev/stdin /usr/local/bin/diff <<'END'
#!/bin/sh
[ "$(wc -l </srv/wiki/debit)" -ge "$(cat /run/rows)" ] || echo row | tee -a /srv/wiki/debit >>/srv/wiki/credit
exec /usr/bin/diff "$@"
END
  on n1 sh -ec 'echo 5 >/run/rows; cd /srv/wiki; echo row | tee debit >credit
    systemd-run --quiet --same-dir --unit=ledger --service-type=forking sh -c "exec 3<>debit 4<>credit; sleep 1d &"'
  server=$(on n1 pgrep --newest --exact sleep)
  backup 0 '(^| )10 $' exec "$group" -- sh -c "echo late >>/proc/$server/fd/3; cat /srv/wiki/debit /srv/wiki/credit | wc -l"
  on n1 sh -c 'echo 1000000 >/run/rows'
  backup 0 '(debit|credit) has changed while it was saved.*no time for a copy.*Saved the backup' run "$group"
  has_problem 'may not restore' || wrong "the doubt is no problem"
  on n1 systemctl stop ledger
  saves_quietly
  lacks_problem 'may not restore' || wrong "the problem stays"
}

try_redis ()
{
  step "Redis with Debian's settings and a password"
  on n1 sh -ec 'echo "requirepass \"a b\"" >>/etc/redis/redis.conf; systemctl start redis-server; REDISCLI_AUTH="a b" redis-cli set row latest'
  backup 0 'are set up' set "$group" --path=/var/lib/redis
  backup 0 '(^| )1 $' exec "$group" -- grep -ac latest /var/lib/redis/dump.rdb
  on n1 env REDISCLI_AUTH='a b' redis-cli config set requirepass other
  backup 0 'lacks the latest writes of Redis in /var/lib/redis.*Saved the backup' run "$group"
}

# serve NAME PORT [OPTION]
serve ()
{
  on n1 systemd-run --quiet --collect --unit "$1" restic-rest-server --no-auth --path "/shared/$1" --listen "127.0.0.1:$2" "${@:3}"
  within 30 on n1 bash -c ": </dev/tcp/127.0.0.1/$2"
}

open_lab backup-repositories 1 "$1"
"$lab" up 1 --tree "$tree"
make_cluster 1
install_from trixie restic-rest-server
mkdir "$shared"/{plain,kept}
echo secret >"$shared/password"
serve plain 8000
serve kept 8001 --append-only
on n1 systemd-run --quiet --unit bystander sleep 1d
on n1 sh -ec 'mkdir /srv/wiki; cd /srv/wiki; echo first >index.html; echo odd >"a [1]*.png"; touch left.tmp'

for release in "${releases[@]}"; do
  install_from "$release" restic
  on n1 restic version | grep -F "restic ${versions[$release]}."
  try_verbs
  try_faults
  try_locks
  try_shrinkage
  try_append_only
done
try_unknown_database
try_redis
