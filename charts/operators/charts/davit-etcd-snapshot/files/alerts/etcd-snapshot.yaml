# A Prometheus that does not honor a target's labels, as on OpenShift, renames namespace to exported_namespace.
- name: davit-etcd-snapshot
  rules:
  - alert: EtcdSnapshotTooOld
    expr: max by (namespace, exported_namespace, schedule) (davit_etcd_overdue_seconds) > 3600
    for: 10m
    labels: {severity: critical}
    annotations:
      runbook_url: ${guide}/backup-monitoring.md#alerts
      summary: A verified snapshot of {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.schedule }} is overdue by {{ $value | humanizeDuration }}.
      description: kubectl get etcdsnapshots -n {{ or $labels.exported_namespace $labels.namespace }} shows the status of recent snapshots.
  - alert: EtcdSnapshotDataLost
    expr: max by (namespace, exported_namespace, schedule) (davit_etcd_unacknowledged_loss) > 0
    labels: {severity: critical}
    annotations:
      runbook_url: ${guide}/backup-monitoring.md#acknowledge-a-loss
      summary: Snapshots of {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.schedule }} have disappeared or are damaged.
      description: kubectl describe etcdsnapshotschedules -n {{ or $labels.exported_namespace $labels.namespace }} {{ $labels.schedule }} shows how to acknowledge this.
  - alert: EtcdSnapshotBlocked
    expr: max by (namespace, exported_namespace, schedule) (davit_etcd_blocked) > 0
    for: 10m
    labels: {severity: critical}
    annotations:
      runbook_url: ${guide}/backup-monitoring.md#alerts
      summary: The schedule {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.schedule }} is invalid or has an unusable location.
      description: kubectl describe etcdsnapshotschedules -n {{ or $labels.exported_namespace $labels.namespace }} {{ $labels.schedule }} shows the cause.
  - alert: EtcdSnapshotStoreChanged
    expr: max by (namespace, exported_namespace, schedule) (davit_etcd_store_changed) > 0
    labels: {severity: warning}
    annotations:
      runbook_url: ${guide}/backup-monitoring.md#alerts
      summary: The etcd of {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.schedule }} was replaced or has collapsed in size.
      description: kubectl describe etcdsnapshotschedules -n {{ or $labels.exported_namespace $labels.namespace }} {{ $labels.schedule }} names the snapshot with its earlier data, which may expire in a week.
  - alert: EtcdChangesNotKept
    expr: min by (namespace, exported_namespace, schedule) (davit_etcd_changes_age_seconds) > 60
    for: 1m
    labels: {severity: critical}
    annotations:
      runbook_url: ${guide}/backup-monitoring.md#alerts
      summary: The schedule {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.schedule }} has not recorded etcd changes for {{ $value | humanizeDuration }}.
      description: These changes cannot be recovered if etcd is lost. See kubectl describe etcdsnapshotschedules -n {{ or $labels.exported_namespace $labels.namespace }} for the cause.
  - alert: EtcdSnapshotFailed
    expr: increase(davit_etcd_snapshots_total{result=~"failed|different"}[1h]) > 0
    labels: {severity: warning}
    annotations:
      runbook_url: ${guide}/backup-monitoring.md#alerts
      summary: A snapshot of {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.schedule }} failed or did not pass verification.
      description: See kubectl describe etcdsnapshots -n {{ or $labels.exported_namespace $labels.namespace }} for the cause.
  - alert: EtcdSnapshotOperatorDown
    expr: absent(leader_election_master_status == 1 and on (job, instance) davit_etcd_snapshot_operator)
    for: 15m
    labels: {severity: critical, namespace: "${releaseNamespace}"}
    annotations:
      runbook_url: ${guide}/backup-monitoring.md#alerts
      summary: The etcd snapshot operator has no active replica.
      description: No snapshots are being taken, and no changes are being recorded.
