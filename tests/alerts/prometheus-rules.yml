# SPDX-License-Identifier: GPL-2.0-or-later
# For "promtool test rules". Each check lists all alerts that fire, so an alert that fires needlessly or twice fails it.
rule_files: [../../data/prometheus/cluster-server.rules.yml]
evaluation_interval: 1m
tests:
  - name: a group is down; offline groups and maintenance mode do not count
    interval: 1m
    input_series:
      - {series: 'cluster_quorate{cluster="lab",instance="a"}', values: 1+0x20}
      - {series: 'cluster_quorate{cluster="lab",instance="b"}', values: 1+0x20}
      - {series: 'cluster_group_state{cluster="lab",instance="a",group="web",state="online"}', values: 1 1 0+0x18}
      - {series: 'cluster_group_desired_online{cluster="lab",instance="a",group="web"}', values: 1+0x20}
      - {series: 'cluster_group_maintenance{cluster="lab",instance="a",group="web"}', values: 0+0x20}
      - {series: 'cluster_group_state{cluster="lab",instance="b",group="web",state="online"}', values: 1 1 0+0x18}
      - {series: 'cluster_group_desired_online{cluster="lab",instance="b",group="web"}', values: 1+0x20}
      - {series: 'cluster_group_maintenance{cluster="lab",instance="b",group="web"}', values: 0+0x20}
      - {series: 'cluster_group_state{cluster="lab",instance="a",group="idle",state="online"}', values: 0+0x20}
      - {series: 'cluster_group_desired_online{cluster="lab",instance="a",group="idle"}', values: 0+0x20}
      - {series: 'cluster_group_maintenance{cluster="lab",instance="a",group="idle"}', values: 0+0x20}
      - {series: 'cluster_group_state{cluster="lab",instance="a",group="work",state="online"}', values: 0+0x20}
      - {series: 'cluster_group_desired_online{cluster="lab",instance="a",group="work"}', values: 1+0x20}
      - {series: 'cluster_group_maintenance{cluster="lab",instance="a",group="work"}', values: 1+0x20}
    promql_expr_test:
      - eval_time: 3m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
      - eval_time: 5m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="ClusterGroupDown"}', value: 1}

  - name: the view of a node without quorum is ignored
    interval: 1m
    input_series:
      - {series: 'cluster_quorate{cluster="lab",instance="a"}', values: 1+0x20}
      - {series: 'cluster_quorate{cluster="lab",instance="b"}', values: 0+0x20}
      - {series: 'cluster_group_state{cluster="lab",instance="a",group="web",state="online"}', values: 1+0x20}
      - {series: 'cluster_group_desired_online{cluster="lab",instance="a",group="web"}', values: 1+0x20}
      - {series: 'cluster_group_maintenance{cluster="lab",instance="a",group="web"}', values: 0+0x20}
      - {series: 'cluster_group_state{cluster="lab",instance="b",group="web",state="online"}', values: 0+0x20}
      - {series: 'cluster_group_desired_online{cluster="lab",instance="b",group="web"}', values: 1+0x20}
      - {series: 'cluster_group_maintenance{cluster="lab",instance="b",group="web"}', values: 0+0x20}
      - {series: 'cluster_node_state{cluster="lab",instance="b",node="n1",state="down"}', values: 1+0x20}
    promql_expr_test:
      - eval_time: 10m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="ClusterQuorumLost"}', value: 1}

  - name: nodes
    interval: 1m
    input_series:
      - {series: 'cluster_quorate{cluster="lab",instance="a"}', values: 1+0x20}
      - {series: 'cluster_quorate{cluster="lab",instance="b"}', values: 1+0x20}
      - {series: 'cluster_node_state{cluster="lab",instance="a",node="n3",state="down"}', values: 1+0x20}
      - {series: 'cluster_node_state{cluster="lab",instance="a",node="n4",state="unclean"}', values: 1+0x20}
      - {series: 'cluster_node_state{cluster="lab",instance="b",node="n3",state="down"}', values: 1+0x20}
      - {series: 'cluster_node_state{cluster="lab",instance="b",node="n4",state="unclean"}', values: 1+0x20}
    promql_expr_test:
      - eval_time: 2m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="ClusterNodeUnclean"}', value: 1}
      - eval_time: 6m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="ClusterNodeDown"}', value: 1}
          - {labels: '{alertname="ClusterNodeUnclean"}', value: 1}

  - name: a clone has no primary
    interval: 1m
    input_series:
      - {series: 'cluster_quorate{cluster="lab",instance="a"}', values: 1+0x20}
      - {series: 'cluster_quorate{cluster="lab",instance="b"}', values: 1+0x20}
      - {series: 'cluster_group_state{cluster="lab",instance="a",group="db",state="online"}', values: 1+0x20}
      - {series: 'cluster_group_desired_online{cluster="lab",instance="a",group="db"}', values: 1+0x20}
      - {series: 'cluster_group_maintenance{cluster="lab",instance="a",group="db"}', values: 0+0x20}
      - {series: 'cluster_group_primaries{cluster="lab",instance="a",group="db"}', values: 1 1 0+0x18}
      - {series: 'cluster_group_desired_primaries{cluster="lab",instance="a",group="db"}', values: 1+0x20}
    promql_expr_test:
      - eval_time: 2m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
      - eval_time: 4m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="ClusterPrimaryMissing"}', value: 1}

  - name: a failover fires once and clears; a restart of the service is none
    interval: 1m
    input_series:
      - {series: 'cluster_failovers_total{cluster="lab",instance="a",group="web"}', values: 0 0 1+0x18}
      - {series: 'cluster_failovers_total{cluster="lab",instance="b",group="web"}', values: 0 0 1+0x12 0+0x5}
    promql_expr_test:
      - eval_time: 1m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
      - eval_time: 3m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="ClusterFailover"}', value: 1}
      - eval_time: 17m
        expr: count by (alertname) (ALERTS{alertstate="firing"})

  - name: restarts and fencing
    interval: 1m
    input_series:
      - {series: 'cluster_restarts_total{cluster="lab",instance="a",resource="db"}', values: 0 0 0 0 1 1 1 1 4+0x5}
      - {series: 'cluster_fencing_failures_total{cluster="lab",instance="a",node="n2"}', values: 0+0x7 1+0x5}
    promql_expr_test:
      - eval_time: 7m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
      - eval_time: 9m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="ClusterFencingFailed"}', value: 1}
          - {labels: '{alertname="ClusterResourceRestarting"}', value: 1}

  - name: the service is down, or its metrics are old
    interval: 1m
    input_series:
      - {series: 'cluster_up{instance="a"}', values: 0+0x20}
      - {series: 'node_textfile_mtime_seconds{instance="b",file="/var/lib/prometheus/node-exporter/cluster.prom"}', values: 0+0x20}
      - {series: 'node_textfile_mtime_seconds{instance="b",file="apt.prom"}', values: 0+0x20}
    promql_expr_test:
      - eval_time: 1m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
      - eval_time: 6m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="ClusterMetricsStale"}', value: 1}
          - {labels: '{alertname="ClusterServiceDown"}', value: 1}

  - name: devices, networks and alerts
    interval: 1m
    input_series:
      - {series: 'cluster_fence_device_state{cluster="lab",instance="a",device="pdu",state="failed"}', values: 1+0x20}
      - {series: 'cluster_network_state{cluster="lab",instance="a",network="n",state="partitioned"}', values: 1+0x20}
      - {series: 'cluster_alert_state{cluster="lab",instance="a",alert="ops",state="failed"}', values: 1+0x20}
    promql_expr_test:
      - eval_time: 4m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
      - eval_time: 11m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="ClusterAlertFailing"}', value: 1}
          - {labels: '{alertname="ClusterFenceDeviceFailed"}', value: 1}
          - {labels: '{alertname="ClusterNetworkDown"}', value: 1}

  - name: lasting conditions
    interval: 1m
    input_series:
      - {series: 'cluster_fencing_state{cluster="lab",instance="a",state="not-protected"}', values: 1+0x250}
      - {series: 'cluster_quorum_expected_votes{cluster="lab",instance="a"}', values: 3+0x250}
      - {series: 'cluster_group_maintenance{cluster="lab",instance="a",group="web"}', values: 1+0x250}
    promql_expr_test:
      - eval_time: 59m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
      - eval_time: 2h
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="ClusterNotProtected"}', value: 1}
      - eval_time: 245m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="ClusterMaintenanceForgotten"}', value: 1}
          - {labels: '{alertname="ClusterNotProtected"}', value: 1}
