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
printf 'no postgres://shop:Hunter4@db/shop %0556d %s %0100d\n' 0 "$CLUSTER_PARAM_passwd" 0 >&2
exit 1
SCRIPT
chmod +x "$place/talker"
cluster resource create talker --group g --type generic-script "ScriptPath=$place/talker" RestartAction=none Parameters=passwd=Hunter5Hunter5 >/dev/null
cluster online talker >>"$place/failure" 2>&1 && die "the start did not fail"
grep -q 'shop:\*\*\*@db/shop 0* \*\*\* 0*…' "$place/failure" || die "the failure says: $(cat "$place/failure")"

step "checks and tests hide their secrets, and keep them through an export"
cat >"$place/check" <<SCRIPT
#!/bin/sh
echo "\$*" >>"$place/checked"
echo "denied: \$2" >&2
exit 1
SCRIPT
chmod +x "$place/check"
cluster group create h >/dev/null
cluster resource create app --group h --type generic-application 'CommandLine=sleep 600' "HealthCheck=$place/check --password Hunter6" \
  "ConfigurationTest=env PGPASSWORD=Hunter7 true" 'OutsideCheck=http://:8080/?token=Hunter8' >/dev/null
cluster config export --format=3 >"$place/checks.conf"
grep -q 'HealthCheck = (secret)' "$place/checks.conf" || die "the export has no placeholder"
cluster config diff "$place/checks.conf" || die "the export differs from the cluster"
cluster resource set app 'HealthCheck=(secret)' 'OutsideCheck=(secret)' HealthCheckIntervalMs=100 >/dev/null
cluster online app >/dev/null
says_denied () { [[ $(cluster problems 2>&1) == *'denied: ***'* ]]; }
within "$limit_seconds" says_denied || die "the problems are: $(cluster problems)"
[ "$(sort -u "$place/checked")" = '--password Hunter6' ] || die "the check got: $(cat "$place/checked")"
cluster problems >>"$place/failure" || true

step "a mark hides a check that has no recognizable password"
refused 'cannot hide Description' cluster resource set app SecretProperties=Description
cluster resource set app SecretProperties=HealthCheck HealthCheck=http://:1/Hunter9 >/dev/null
says_refused () { [[ $(cluster problems 2>&1) == *'127.0.0.1:1***'* ]]; }
within "$limit_seconds" says_refused || die "the problems are: $(cluster problems)"
{ cluster problems || true; cluster explain app; cluster resource show app; } >>"$place/failure"
cluster offline app >/dev/null

step "an export loads where its secrets are not stored"
sed -n '/^format/p; /^\[group h]/,/^$/p; /^\[resource app]/,/^$/p' "$place/checks.conf" | sed 's/ h\b/ copy/; s/ app]/ app-copy]/' >"$place/copy.conf"
cluster config apply "$place/copy.conf" --merge --yes >/dev/null
[[ $(cluster validate 2>&1) == *'a secret in HealthCheck is not set'* ]] || die "the missing secret is not reported"

step "only an administrator's export has variables and unknown parameters"
cluster resource create shop --group h --type generic-application 'CommandLine=sleep 600' Environment=STRIPE_KEY=Private1 >/dev/null
cluster resource set shop Environment=STRIPE_KEY=Private2 >/dev/null
cluster resource set talker Parameters=passwd=Hunter5Hunter5,licence=Private3 "ScriptPath=$place/script" >/dev/null
for command in export 'export --format=3' commands; do
  # shellcheck disable=SC2086
  [[ $(cluster config $command) == *Private2* ]] || die "config $command lacks the variable"
done
cluster config export --format=3 | sed s/Private2/Private4/ >"$place/changed.conf"
[[ $(cluster config diff "$place/changed.conf") == *Private2*Private4* ]] || die "the difference lacks the variable"
cluster snapshot save "$place/private.cluster-snapshot" >/dev/null
{
  cluster online talker || true
  cluster resource show shop --json
  cluster resource show talker
  cluster config log --json
  cluster config apply "$place/changed.conf" --plan --json
  cluster events
  cluster explain talker
  cluster problems --json || true
} >"$place/viewed" 2>&1
grep -q 'login failed: \*\*\* \*\*\*' "$place/viewed" || die "the script's output is missing"
! zgrep -a 'Private[1-4]' "$place"/{viewed,signals,private.cluster-snapshot} || die "a value was shown"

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
  cluster resource log app
  cluster validate || true
} >>"$place/shown"
grep -q '(secret)' "$place/signals" || die "no signal carried the parameters"
! grep Hunter "$place"/{shown,signals,failure,clusterd.log,all.cluster-snapshot} || die "a secret was shown"
