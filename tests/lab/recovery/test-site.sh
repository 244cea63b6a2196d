#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests alerts, metrics and maintenance mode with a web server, a mail server and Prometheus on a lab node.
#
#   test-site.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab site 3 "$1"
# shellcheck source=tests/lab/site.sh
. "$here/site.sh"

mkdir -p "$tree/etc/prometheus"
cat >"$tree/etc/prometheus/lab.yml" <<'END'
global: {scrape_interval: 1s, evaluation_interval: 1s}
rule_files: [RULES]
scrape_configs: [{job_name: node, static_configs: [{targets: ['n1:9100', 'n2:9100', 'n3:9100']}]}]
END
sed -i "s|RULES|$(cd "$tree" && find . -name cluster-server.rules.yml | cut -c2-)|" "$tree/etc/prometheus/lab.yml"
cat >"$tree/opt/agent" <<'END'
#!/bin/sh
echo "$(id -un) $CRM_alert_kind $CRM_alert_node $CRM_alert_desc" >>"$CRM_alert_recipient"
END
chmod 755 "$tree/opt/agent"

prometheus_sees () { on "$sink" curl --silent --fail localhost:9090/api/v1/query --data-urlencode "query=$1" | grep '"value"' >/dev/null; }
# The timer would do this within 15 seconds.
prometheus_sees_now () { on "$sink" systemctl start cluster-metrics.service && prometheus_sees "$1"; }
all_know_failure () { [ "$(on "$sink" cluster alert show chat -g State)" = failed ]; }

step "three nodes, three alerts, and Prometheus"
make_site
for node in n1 n2 n3; do
  on "$node" systemd-run --quiet --uid=prometheus prometheus-node-exporter --collector.disable-defaults --collector.textfile
  on "$node" systemctl start cluster-metrics.timer
done
on "$sink" systemd-run --quiet prometheus --config.file=/etc/prometheus/lab.yml --storage.tsdb.path=/run/prometheus
install -m 666 /dev/null "$shared/agent"
on "$first" sh -ec "
  cluster alert create chat --webhook=http://$sink:8080/hook --severity=notice
  cluster alert create ops --mail=ops@example.org --kind=failover
  cluster alert create agent --program=/opt/agent --severity=info --kind=node,fencing,resource Recipient=/shared/agent
  cluster alert test chat ops agent"
has hooks "alert-test $first" || wrong "the test did not reach the web server"
has mails "ops@example.org .lab. notice: node $first" || wrong "the test did not reach the mail server"
has agent "^cluster-alert node $first member" || wrong "the program did not run as cluster-alert: $(cat "$shared/agent")"

step "in maintenance mode, a killed service stays stopped; then it is restarted"
on "$first" cluster maintenance on --reason=patching
[[ $(on "$first" cluster status) == *'MAINTENANCE MODE “patching”'* ]] || wrong "the status does not show maintenance mode"
on "$first" systemctl kill --signal=KILL app
ignored () { on "$first" journalctl --quiet --unit='cluster-resource-monitor@*' --grep='ignoring a failure during maintenance'; }
within 60 ignored
[ "$(app_of "$first")" = 0 ] || wrong "the service was restarted in maintenance mode"
! on "$first" cluster move web "$third" || wrong "the group moved in maintenance mode"
on "$first" cluster maintenance off
within 60 is_another_process "$first" app 0
within 60 has agent "resource $first ok"
within 120 prometheus_sees 'count(cluster_failovers_total{group="web"} == 0) == 3'

step "the coordinator dies with undelivered events"
within 60 has hooks "resource-failed app"
touch "$shared/refuse"
on "$first" cluster group hold web
on "$first" cluster group release web
within 60 all_know_failure
"$lab" kill "$first"
within 120 group_is "$sink" web online
rm "$shared/refuse"
within 120 has hooks "failover web"
for event in "hold web" "release web" "node-lost $first" "node-fenced $first" "failover web"; do
  [ "$(count hooks " $event from")" = 1 ] || wrong "not delivered exactly once: $event: $(cat "$shared/hooks")"
done
within 60 has mails "warning: group web"
within 60 has agent "node $first lost"
within 60 has agent "fencing $first "

step "Prometheus sees the failover"
within 120 prometheus_sees_now 'cluster_failover_duration_seconds_sum{group="web"} > 0'
within 60 prometheus_sees "cluster_fencings_total{node=\"$first\"} == 1"
within 60 prometheus_sees 'ALERTS{alertname="ClusterFailover", alertstate="firing", group="web"}'
on "$sink" sh -c 'promtool check metrics </var/lib/prometheus/node-exporter/cluster.prom'
