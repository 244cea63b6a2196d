#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# Secrets reach the resource, and nothing that the service shows.
set -euo pipefail
source_dir=${CLUSTER_SOURCE_DIR:?the source directory}
# shellcheck source=tests/service/service.bash
. "$source_dir/tests/service/service.bash"

export CLUSTER_SECRETS_DIR=${CLUSTER_ROAD_PLACE:-}/secrets
start_one_node
gdbus monitor --address "$DBUS_SYSTEM_BUS_ADDRESS" --dest org.cluster.Service >"$place/signals" &
within "$limit_seconds" grep -q 'is owned by' "$place/signals" || die "signals cannot be watched"
mkdir "$place/secrets"
cat >"$place/script" <<SCRIPT
#!/bin/sh
[ "\$1" = online ] || exit 0
env | grep -i '^CLUSTER_PARAM_' | cut -d= -f2 | sort | xargs >"$place/seen"
echo "login failed: \$(cat "$place/seen")" >&2
[ ! -e "$place/fail" ]
SCRIPT
chmod +x "$place/script"

# starts_with VALUES: the script gets these parameters
starts_with ()
{
  cluster online db >/dev/null
  [ "$(cat "$place/seen")" = "$1" ] || die "the script got: $(cat "$place/seen")"
  cluster offline db >/dev/null
}

step "a placeholder keeps the password"
cluster group create g >/dev/null
cluster resource create db --group g --type generic-script "ScriptPath=$place/script" RestartAction=none Parameters=user=anna,passwd=Hunter1 >/dev/null
cluster resource set db 'Parameters=user=ben,passwd=(secret)' >/dev/null
cluster config export >"$place/all.conf"
sed -i "s/'ben'/'carl'/" "$place/all.conf"
cluster config apply "$place/all.conf" --yes >/dev/null
starts_with 'Hunter1 carl'

step "empty input deletes nothing"
refused 'empty' cluster resource set db Parameters=user=carl,passwd=
cluster group set g SecretProperties=licence >/dev/null
printf '\xef\xbb\xbfHunter2\r\n' | cluster group set g --private licence=- >/dev/null
refused 'empty' cluster group set g --private licence=- </dev/null
refused 'cannot be read' cluster group set g --private "licence=@$place"

step "secret:NAME is read on the node"
cluster resource set db Parameters=passwd=Hunter1,pin=secret:pin >/dev/null
refused 'secrets/pin' cluster online db
(umask 077 && printf '\xef\xbb\xbfHunter3\r\n' >"$place/secrets/pin")
starts_with 'Hunter1 Hunter3'
touch "$place/fail"
cluster online db >"$place/failure" 2>&1 && die "the start did not fail"
grep -q 'login failed: \*\*\* \*\*\*' "$place/failure" || die "the failure says: $(cat "$place/failure")"

step "a password that the cluster does not know, and a secret where a line is cut"
cat >"$place/talker" <<'SCRIPT'
#!/bin/sh
[ "$1" = online ] || exit 0
printf 'no postgres://shop:Hunter4@db/shop %0456d %s %0100d\n' 0 "$CLUSTER_PARAM_passwd" 0 >&2
exit 1
SCRIPT
chmod +x "$place/talker"
cluster resource create talker --group g --type generic-script "ScriptPath=$place/talker" RestartAction=none Parameters=passwd=Hunter5Hunter5 >/dev/null
cluster online talker >>"$place/failure" 2>&1 && die "the start did not fail"
grep -q 'shop:\*\*\*@db/shop 0* \*\*\* 0*…' "$place/failure" || die "the failure says: $(cat "$place/failure")"

step "nothing shows a secret"
cluster snapshot save "$place/all.cluster-snapshot" >/dev/null
{ cluster config export && cluster config export --format=2; } >"$place/shown"
cluster group set g --private licence= >/dev/null
cluster group set g SecretProperties= >/dev/null
{
  cluster resource show db --json
  cluster config commands
  cluster config log --json
  cluster config apply "$place/all.conf" --plan --json
  cluster database list / --recursive --values
  cluster events
  cluster problems --json || true
  cluster explain talker
} >>"$place/shown"
grep -q '(secret)' "$place/signals" || die "no signal carried the parameters"
! grep Hunter "$place"/{shown,signals,failure,clusterd.log,all.cluster-snapshot} || die "a secret was shown"
