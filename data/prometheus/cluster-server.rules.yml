# SPDX-License-Identifier: GPL-2.0-or-later
# Alerting rules for the output of "cluster metrics". Every node reports the whole cluster, so most rules combine the
# nodes, and ignore those without quorum, whose view is out of date.
groups:
  - name: cluster-server
    rules:
      - alert: ClusterServiceDown
        expr: cluster_up == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: 'The cluster service is not running on {{ $labels.instance }}'
          description: 'Run on that node: journalctl -u clusterd'

      - alert: ClusterMetricsStale
        expr: time() - node_textfile_mtime_seconds{file=~"(.*/)?cluster[.]prom"} > 120
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'The cluster metrics of {{ $labels.instance }} are out of date'
          description: 'Run on that node: systemctl status cluster-metrics.timer cluster-metrics.service'

      - alert: ClusterQuorumLost
        expr: cluster_quorate == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} has no quorum in cluster {{ $labels.cluster }}'
          description: 'Run on that node: cluster status'

      - alert: ClusterNodeDown
        expr: >-
          max by (cluster, node)
          (cluster_node_state{state="down"} and on (instance) cluster_quorate == 1) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'Node {{ $labels.node }} of cluster {{ $labels.cluster }} is down'
          description: 'Run: cluster status'

      - alert: ClusterNodeUnclean
        expr: >-
          max by (cluster, node)
          (cluster_node_state{state="unclean"} and on (instance) cluster_quorate == 1) == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'Node {{ $labels.node }} of cluster {{ $labels.cluster }} is lost and has not been fenced'
          description: 'Its groups cannot fail over. Run: cluster status'

      - alert: ClusterGroupDown
        expr: >-
          max by (cluster, group) (
            cluster_group_state{state="online"} == bool 0
            and on (instance, group) cluster_group_desired_online == 1
            and on (instance, group) cluster_group_maintenance == 0
            and on (instance) cluster_quorate == 1
          ) == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: 'Group {{ $labels.group }} of cluster {{ $labels.cluster }} is not fully online'
          description: 'Run: cluster status'

      - alert: ClusterPrimaryMissing
        expr: >-
          count by (cluster, group) (
            cluster_group_primaries < cluster_group_desired_primaries
            and on (instance, group) cluster_group_desired_online == 1
            and on (instance, group) cluster_group_maintenance == 0
            and on (instance) cluster_quorate == 1
          )
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'Clone {{ $labels.group }} of cluster {{ $labels.cluster }} has too few primaries'
          description: 'Run: cluster status'

      - alert: ClusterFailover
        expr: max by (cluster, group) (increase(cluster_failovers_total[10m])) > 0
        labels:
          severity: warning
        annotations:
          summary: 'Group {{ $labels.group }} of cluster {{ $labels.cluster }} has failed over'
          description: 'Run: cluster events --kind=failover'

      - alert: ClusterResourceRestarting
        expr: max by (cluster, resource) (increase(cluster_restarts_total[1h])) >= 3
        labels:
          severity: warning
        annotations:
          summary: 'Resource {{ $labels.resource }} of cluster {{ $labels.cluster }} is restarted repeatedly'
          description: 'Run: cluster events --kind=resource-failed'

      - alert: ClusterFencingFailed
        expr: max by (cluster, node) (increase(cluster_fencing_failures_total[10m])) > 0
        labels:
          severity: critical
        annotations:
          summary: 'Fencing of node {{ $labels.node }} of cluster {{ $labels.cluster }} has failed'
          description: 'Run: cluster events --kind=fencing-failed'

      - alert: ClusterNotProtected
        expr: >-
          max by (cluster) (
            cluster_fencing_state{state=~"partly-protected|not-protected"}
            and on (instance) cluster_quorum_expected_votes > 1
          ) == 1
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: 'Some nodes of cluster {{ $labels.cluster }} cannot be fenced'
          description: 'Run: cluster validate'

      - alert: ClusterFenceDeviceFailed
        expr: max by (cluster, device) (cluster_fence_device_state{state="failed"}) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'Fence device {{ $labels.device }} of cluster {{ $labels.cluster }} does not work'
          description: 'Run: cluster validate'

      - alert: ClusterNetworkDown
        expr: max by (cluster, network) (cluster_network_state{state=~"down|partitioned"}) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'Network {{ $labels.network }} of cluster {{ $labels.cluster }} is down or partitioned'
          description: 'Run: cluster interface list'

      - alert: ClusterAlertFailing
        expr: max by (cluster, alert) (cluster_alert_state{state="failed"}) == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'Alert {{ $labels.alert }} of cluster {{ $labels.cluster }} cannot be delivered'
          description: 'Run: cluster validate'

      - alert: ClusterMaintenanceForgotten
        expr: max by (cluster) (cluster_group_maintenance) == 1
        for: 4h
        labels:
          severity: warning
        annotations:
          summary: 'Groups of cluster {{ $labels.cluster }} have been in maintenance mode for 4 hours'
          description: 'They are not restarted or failed over. Run: cluster status'
