#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests that Redis or Valkey keeps its port and its users when it is taken over from Sentinel, fails over, and keeps
# its process, settings and keys when it is handed back.
#
#   test-redis-takeover.sh BUILD_DIRECTORY redis|valkey
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
name=$2
need_lab
command -v redis-server >/dev/null || { echo "needs redis-server: apt-get install redis-server"; exit 77; }
valkey=${CLUSTER_VALKEY:-/var/cache/cluster-lab/valkey}
if [ "$name" = valkey ] && [ ! -x "$valkey/bin/valkey-server" ]; then
  command -v micromamba >/dev/null || { echo "needs Valkey: install micromamba, or set CLUSTER_VALKEY to its prefix"; exit 77; }
  micromamba create --yes --quiet --prefix "$valkey" --override-channels --channel conda-forge valkey-server
fi
open_lab "$name-over" 2 "$1"
# shellcheck source=tests/lab/database-pair.sh
. "$here/database-pair.sh"

config=/etc/$name/$name.conf
keys=0

ask () { on n1 redis-cli -e --no-auth-warning -h "10.77.1.${1#n}" -p 6380 --user app --pass secret "${@:2}"; }
has_keys () { [ "$(ask "$1" DBSIZE)" = $keys ]; }
list_servers () { for node in n1 n2; do ask $node INFO server | grep run_id; done; }
has_score () { [ "$(on n1 cluster attribute get master-db-server --node="$1")" = "$2" ]; }
# expect_pair PRIMARY
expect_pair ()
{
  ask "$1" SET "key$((++keys))" x
  for node in n1 n2; do
    within 60 has_keys $node
    [[ $(on $node redis-cli -p 6380 PING) == NOAUTH* ]] || wrong "$node admits a client without a password"
  done
}

# Debian 12 has no Valkey. Its Redis packages become those of Debian 13's Valkey, which differ in their names.
replace_by_valkey ()
{
  on "$1" mkdir -p /opt/valkey
  tar -C "$valkey" -c . | on "$1" tar -C /opt/valkey -x
  on "$1" sh -e <<END
usermod --login valkey redis; groupmod --new-name valkey redis
for parent in /etc /var/lib /var/log; do mv \$parent/redis \$parent/valkey; done
mv /etc/valkey/redis.conf $config
sed -i s/redis/valkey/g /etc/valkey/*.conf
for part in server sentinel; do
  sed -E 's/redis/valkey/g; s/=notify/=exec/; /ExecPaths|^PIDFile/d' /lib/systemd/system/redis-\$part.service >/lib/systemd/system/valkey-\$part.service
  rm /usr/bin/redis-\$part /lib/systemd/system/redis-\$part.service
  ln -sf /opt/valkey/bin/valkey-\$part /usr/bin/
done
END
}

step "a server with its own port and users, under Sentinel"
boot_pair
download_package redis-sentinel
for node in n1 n2; do
  on $node sh -ec 'dpkg --fsys-tarfile /shared/redis-sentinel_*.deb | tar -xC / --keep-directory-symlink --no-overwrite-dir
    sed -i "s/ 6379 / 6380 /" /etc/redis/sentinel.conf; chown redis: /etc/redis/sentinel.conf'
  [ "$name" = redis ] || replace_by_valkey $node
  # One node has the users in an ACL file.
  users=$config
  [ $node = n2 ] || { users=/etc/$name/users.acl; echo "aclfile $users" | on $node tee -a "$config"; }
  printf '%s\n' 'user default off' 'user app on >secret ~* &* +@all' | on $node tee -a "$users"
  printf '%s\n' 'port 6380' "bind 127.0.0.1 10.77.1.${node#n}" | on $node tee -a "$config"
done
echo 'replica-priority 0' | on n2 tee -a "$config"
on n1 systemctl enable --now "$name-server" "$name-sentinel"
within 30 ask n1 SET "key$((++keys))" x
process=$(process_of_service n1 "$name-server")

step "the plan names the port, the passwords and Sentinel"
create=(cluster group create db --template=redis-replicated --set=accept-loss=yes --set=address="$address")
within 60 on n1 "${create[@]}" --set=keep-logins=yes --plan
expect_lines "$(on n1 "${create[@]}" --set=keep-logins=yes --plan)" 'on n1, n2: .*--set=port=6380' "on n1: .*disable --now $name-sentinel"
expect_lines "$(on n1 "${create[@]}" --set=port=6380 --set=password=- --plan <<<other)" 'on n1, n2: .*replaces its passwords' \
  "on n1: $name-server restarts" 'appendonly=yes' 'can also be reached at the cluster addresses' 'on n2: .*last resort'

step "the server is left alone while its port would change, or Sentinel runs"
on n1 "${create[@]}" --set=keep-logins=yes
on n1 cluster online db --no-wait
within 60 explains n1 'port 6380'
on n1 cluster offline db
on n1 cluster resource set db-server Port=6380 OutsideCheck=tcp://:6380
on n1 cluster online db --no-wait
within 60 explains n1 'is not taken over'
on n1 cluster offline db
[ "$(process_of_service n1 "$name-server")" = "$process" ] || wrong "the server was stopped"

step "the takeover keeps the users, and a replica with priority 0 is the last choice"
on n1 systemctl disable --now "$name-sentinel"
on n1 cluster online db
within 60 record_has n1 'primary=n1 replicas=n2 copies=1'
expect_pair n1
within 30 has_score n2 1
on n2 sed -i 's/^replica-priority 0/replica-priority 50/' "$config"
on n1 cluster resource reload db-server
await_pair n1

step "a failover and a switchover"
cut_power n1
within 120 has_new_primary n2 n1
"$lab" start n1
await_pair n2
expect_pair n2
switch_to n1

step "a hand-back restarts nothing"
servers=$(list_servers)
on n1 cluster group delete db --keep-running --yes
expect_pair n1
[ "$(list_servers)" = "$servers" ] || wrong "a server was restarted"

step "the distribution's service restarts a server that crashes, and stops the other"
on n2 kill -KILL "$(ask n2 INFO server | tr -d '\r' | sed -n 's/^process_id://p')"
expect_pair n1
on n1 systemctl stop "$name-server"
! ask n1 PING || wrong "the server still runs"
[ "$(on n1 systemctl show -P ActiveState "$name-server")" = inactive ] || wrong "the unit has failed"

step "the keys and settings survive a restart of the unit and a power cut, and writes need no replica"
"$lab" kill n2
on n1 systemctl start "$name-server"
within 30 ask n1 CONFIG REWRITE
ask n1 SET "key$((++keys))" x
"$lab" start n2
expect_pair n1
ask n2 CONFIG REWRITE
on n2 systemctl restart "$name-server"
expect_pair n1
[ "$(ask n1 CONFIG GET appendonly | xargs)" = 'appendonly yes' ] || wrong "the append-only file is not used"
