#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests how an adoption waits for an import and undoes it. The volume is a mock; tests/vm has the real one.
#
#   test-volume-adoption.sh BUILD_DIRECTORY MOCK_MODULE
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
for program in busybox curl; do
  command -v $program >/dev/null || { echo "needs $program"; exit 77; }
done

adopt=(adopt wiki --address=10.77.1.101 --data=replicated --size=1G --yes)
is_quiet () { [[ ! $(on n1 cluster problems --json) =~ wiki ]]; }
serves () { [ "$(on n3 curl --noproxy '*' -fsS -m 5 "http://$1:8001/")" = "$2" ]; }

# says CODE PATTERN ARGUMENT...: "cluster" on n1 exits with CODE, and its output matches.
says ()
{
  local code=0 said

  said=$(on n1 cluster "${@:3}" 2>&1 </dev/null) || code=$?
  echo "$said"
  [[ $code = "$1" && $said =~ $2 ]] || wrong "expected $1 and '$2', but got $code from: ${*:3}"
}

check_undone ()
{
  says 0 'wiki +- +unfinished' volume list
  within 20 serves 10.77.1.1 n1
  within 20 serves 10.77.1.2 n2
  on n1 systemctl is-enabled wiki
}

open_lab volume-adoption 3 "$1"
cp "$2" "$(find "$tree" -name libreplicated-volume.so)"
"$lab" up 3 --tree "$tree"
make_cluster 3
on n1 cluster cluster set Detection=relaxed --yes
for node in n1 n2; do
  on $node sh -ec "mkdir /srv/wiki; echo $node >/srv/wiki/index.html
    printf '%s\n' [Service] 'ExecStart=/bin/busybox httpd -f -p 8001 -h /srv/wiki' \
      [Install] WantedBy=multi-user.target >/etc/systemd/system/wiki.service; systemctl enable --now wiki"
done
process=$(process_of_service n1 wiki)

step "the cluster chooses the size"
says 0 'Reserve 1408M in a file \(on n1.*volume of 1408M on n1, n2' adopt wiki --data=replicated --plan
says 0 'volume of 1408M on n1, n2' group create wiki --template=service --plan \
  --set={unit=wiki,storage-type=replicated,directory=/srv/wiki,source=n1}

step "refusals"
says 5 'need --data=replicated' adopt wiki --data=none --size=1G
says 5 'Name one other node' "${adopt[@]}" --second-node=n1
says 5 'n9.* cannot hold' "${adopt[@]}" --second-node=n9
says 5 'not clear which node' group create wiki --template=service --set={unit=wiki,storage-type=replicated,size=1G,directory=/srv/wiki}

step "a blocked tunnel, and a first copy that fails or is canceled, do not interrupt the server"
touch "$shared/fail-tunnel"
says 7 'was undone.*ufw allow in on cluster-wg' "${adopt[@]}"
check_undone
mv "$shared/fail-tunnel" "$shared/fail-copy"
says 7 'was undone.*first copy has failed' "${adopt[@]}"
check_undone
mv "$shared/fail-copy" "$shared/slow"
says 7 'Copying the data: 40%.*was undone.*taken offline' "${adopt[@]}" &
adoption=$!
within 90 on n1 sh -c 'cluster problems | grep "being copied to its new volume"'
on n1 cluster offline wiki --no-wait
wait "$adoption"
check_undone
[ "$(process_of_service n1 wiki)" = "$process" ] || wrong "the server was restarted"

step "after a failed last pass, it runs on its own files again"
mv "$shared/slow" "$shared/fail-last-pass"
says 7 'was undone.*last pass has failed' "${adopt[@]}"
check_undone

step "the next attempt begins with a first copy again, and passes a drill"
mv "$shared/fail-last-pass" "$shared/slow"
process=$(process_of_service n1 wiki)
says 0 'freezes its servers first.*volume of 1G on n1, n2.*is online' "${adopt[@]}" &
adoption=$!
within 90 on n1 sh -c 'cluster problems | grep "being copied to its new volume"'
[ "$(process_of_service n1 wiki)" = "$process" ] || wrong "the server was stopped before the first copy had ended"
rm "$shared/slow"
wait "$adoption"
says 0 'last pass of the import' events
[[ ! $(on n1 cluster events) =~ stray|format=1 ]] || wrong "the events have a stray copy or a record"
says 0 '' drill wiki --yes
within 60 is_quiet
says 0 'fails over without fencing' status
says 0 '"state":"healthy"' volume show wiki --json
says 0 'Synchronizing: 40%.*has grown' volume grow wiki 2G
says 2 'has the other copy' volume replace wiki n2 n1 --yes
says 0 'being replaced' volume replace wiki n2 --yes
says 5 'uses this volume' volume delete wiki --yes
says 0 '' move wiki n2
serves 10.77.1.101 n1
is_guarded n1 wiki || wrong "the unit still starts at boot"

step "clusterd stops on all nodes, last on the primary, and the server continues"
process=$(process_of_service n2 wiki)
on n1 systemctl stop clusterd
on n3 systemctl stop --no-block clusterd
on n2 systemctl stop clusterd
# shellcheck disable=SC2016
within 60 on n2 sh -c 'read -r until _ </run/cluster/lease; [ "$(cut -d . -f 1 /proc/uptime)" -gt $((until / 1000000)) ]'
serves 10.77.1.101 n1 || wrong "the server is frozen"
# The next step suspends clusterd for longer than its own watchdog allows.
on n2 sh -ec 'mkdir -p /run/systemd/system/clusterd.service.d
  printf "[Service]\nWatchdogSec=0\n" >/run/systemd/system/clusterd.service.d/zz-patient.conf; systemctl daemon-reload'
for node in n1 n2 n3; do
  on $node systemctl start --no-block clusterd
done
within 120 are_up n1 n2 n3
within 120 on n1 sh -c 'cluster status | grep "fails over without fencing"'
[ "$(process_of_service n2 wiki)" = "$process" ] || wrong "the server was restarted"

step "a freeze includes a container without the volume, and does not expire a unit's watchdog"
cat >"$shared/docker" <<'END'
#!/bin/sh
case $* in
  *up*) systemd-run --scope --unit=docker-c0ffee sleep infinity &
        until systemctl --quiet is-active docker-c0ffee.scope; do sleep 0.1; done ;;
  *down) systemctl kill --signal=KILL docker-c0ffee.scope || true ;;
  ps*) ! systemctl --quiet is-active docker-c0ffee.scope || echo c0ffee ;;
  container*) echo '[{"Id": "c0ffee", "State": {"Status": "running"}, "Config": {"Labels": {"com.docker.compose.project": "app"}}}]' ;;
esac
END
on n2 sh -ec "install /shared/docker /usr/local/bin/; cd /etc/systemd/system
  printf '%s\n' [Service] Type=oneshot RemainAfterExit=yes 'ExecStart=docker compose -p app up -d' \
    'ExecStop=docker compose -p app down' >stack.service
  printf '%s\n' [Service] WatchdogSec=4 'ExecStart=busybox sh -c \"while :; do systemd-notify WATCHDOG=1; sleep 0.5; done\"' \
    NotifyAccess=all >watched.service; systemctl daemon-reload"
for unit in stack watched; do
  on n1 cluster resource create $unit --group wiki --type generic-service ServiceName=$unit PrimaryOnly=yes SafeWithoutFencing=auto
done
on n1 cluster online wiki
on n1 cluster group hold wiki
watched=$(process_of_service n2 watched)
# shellcheck disable=SC2016
container=$(on n2 sh -c 'for pid in $(pgrep -x sleep); do ! grep -qs docker-c0ffee /proc/$pid/cgroup || echo $pid; done')
# The node resumes clusterd itself, before its lease ends.
# shellcheck disable=SC2016
on n2 timeout 60 sh -ec 'service=$(systemctl show --value -p MainPID clusterd); kill -STOP "$service"
  until grep -q "^State:.T" "/proc/$1/status"; do sleep 0.1; done
  sleep 4.5; kill -CONT "$service"' - "$container"
within 60 on n2 grep -q '^State:.S' "/proc/$container/status"
within 120 are_up n1 n2 n3
[ "$(process_of_service n2 watched)" = "$watched" ] || wrong "the unit's watchdog has expired"
on n1 cluster group release wiki
for unit in stack watched; do
  on n1 cluster resource offline $unit
  on n1 cluster resource delete $unit --yes
done
within 120 on n1 sh -c 'cluster status | grep "fails over without fencing"'

step "Corosync hangs on the primary, and its server is frozen before the successor starts"
process=$(process_of_service n2 wiki)
on n2 systemctl kill --kill-who=main --signal=STOP corosync
within 90 serves 10.77.1.1 n1
! on n2 grep '^State:.[^T]' "/proc/$process/status" || wrong "the replaced server still runs"
on n2 systemctl kill --kill-who=main --signal=CONT corosync || true
within 120 are_up n1 n2 n3
within 120 group_is n1 wiki online

step "the volume of a deleted group is used again, unless it would hide a running server's files"
says 0 '' offline wiki
says 0 'starts only where /srv/wiki is mounted.*is kept|is kept.*starts only where /srv/wiki is mounted' group delete wiki --destroy --yes
within 30 on n1 rm /etc/systemd/system/wiki.service.d/cluster-storage.conf
on n1 sh -ec 'systemctl daemon-reload; echo stale >/srv/wiki/index.html; systemctl start wiki'
says 5 'would hide' "${adopt[@]}"
on n1 systemctl stop wiki
says 0 'kept volume' group create wiki --template=service \
  --set={unit=wiki,storage-type=replicated,directory=/srv/wiki,address=10.77.1.101}
says 0 'Size[ :=]+1G' resource show wiki-volume
within 20 serves 10.77.1.101 n1
says 0 '' offline wiki
says 0 '' group delete wiki --destroy --yes
says 0 'Deleted' volume delete wiki --yes
says 0 '^$' volume list --no-legend

step "a group with local data gets a volume; a failure leaves it as it was"
rm -r "$shared/volume.wiki"
for node in n1 n2; do
  within 30 on $node rm /etc/systemd/system/wiki.service.d/cluster-storage.conf
  on $node systemctl daemon-reload
done
on n1 sh -ec 'echo local >/srv/wiki/index.html; systemctl start wiki'
says 0 'is online' adopt wiki --address=10.77.1.101 --data=local --yes
add=(volume add wiki --size=1G --second-node=n2 --yes)
configuration=$(on n1 cluster config export | sed '/^#/d')
process=$(process_of_service n1 wiki)
within 60 on n3 cluster "${add[@]}" --plan
says 0 'Copy /srv/wiki from n1.*last pass' "${add[@]}" --plan
touch "$shared/fail-copy"
says 7 'was undone.*first copy has failed' "${add[@]}"
mv "$shared/fail-copy" "$shared/slow"
on n3 cluster "${add[@]}" &
addition=$!
within 90 on n1 sh -c 'cluster problems | grep "being copied to its new volume"'
serves 10.77.1.101 local
on n1 systemctl restart clusterd
! wait "$addition" || wrong "the interrupted command has succeeded"
within 90 on n1 sh -c 'cluster group show wiki && ! cluster group show wiki-import'
[ "$(process_of_service n1 wiki)" = "$process" ] || wrong "the server was restarted"
mv "$shared/slow" "$shared/fail-last-pass"
within 60 on n1 cluster "${add[@]}" --plan
says 7 'was undone.*last pass has failed' "${add[@]}"
within 30 serves 10.77.1.101 local
diff <(echo "$configuration") <(on n1 cluster config export | sed '/^#/d')
rm "$shared/fail-last-pass"
within 60 on n1 cluster "${add[@]}" --plan
says 0 'freezes its servers first.*is online' "${add[@]}"
[[ ! $(on n1 cluster config export) =~ FirstPass|wiki-import ]] || wrong "the import has left something behind"
within 60 on n1 cluster attribute get master-wiki-volume --node=n2
within 60 on n1 sh -c 'cluster status | grep "fails over without fencing"'
says 0 '' move wiki n2
serves 10.77.1.101 local

step "a new directory is a problem, whose remedy adds it on the node that has it"
on n2 sh -ec 'mkdir /srv/files; echo added >/srv/files/index.html'
for node in n1 n2; do
  on $node sh -ec 'mkdir -p /srv/files; sed -i "/^ExecStart/a ReadWritePaths=/srv/files" /etc/systemd/system/wiki.service; systemctl daemon-reload'
done
on n1 cluster resource probe wiki-service
within 90 on n1 sh -c 'cluster problems --json | grep "add-directory.*cluster volume add wiki /srv/files"'
says 5 'has a volume already' volume add wiki /srv/files --size=2G
process=$(process_of_service n2 wiki)
touch "$shared/slow"
says 0 'Copy /srv/files from n2.*is online' volume add wiki /srv/files --yes &
addition=$!
within 30 test -e "$shared/copying"
[ "$(process_of_service n2 wiki)" = "$process" ] || wrong "the server was stopped before the first copy had ended"
rm "$shared/slow"
wait "$addition"
says 0 '' move wiki n1
on n1 grep -x added /srv/files/index.html
within 60 on n1 sh -c '! cluster problems | grep "stays behind"'
