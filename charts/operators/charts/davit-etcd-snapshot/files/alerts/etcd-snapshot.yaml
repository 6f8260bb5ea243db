- name: davit-etcd-snapshot
  rules:
  - alert: EtcdSnapshotTooOld
    expr: >-
      min by (namespace, schedule) (davit_etcd_verified_age_seconds)
      > min by (namespace, schedule) (davit_etcd_due_age_seconds) + 3600
    for: 10m
    labels: {severity: critical}
    annotations:
      summary: The latest verified snapshot of {{ $labels.namespace }}/{{ $labels.schedule }} is {{ $value | humanizeDuration }} old.
      description: kubectl get etcdsnapshots -n {{ $labels.namespace }} shows the status of recent snapshots.
  - alert: EtcdChangesNotKept
    expr: min by (namespace, schedule) (davit_etcd_changes_age_seconds) > 60
    for: 1m
    labels: {severity: critical}
    annotations:
      summary: The schedule {{ $labels.namespace }}/{{ $labels.schedule }} has not recorded etcd changes for {{ $value | humanizeDuration }}.
      description: These changes cannot be recovered if etcd is lost. See kubectl describe etcdsnapshotschedules -n {{ $labels.namespace }} for the cause.
  - alert: EtcdSnapshotFailed
    expr: increase(davit_etcd_snapshots_total{result=~"failed|different"}[1h]) > 0
    labels: {severity: warning}
    annotations:
      summary: A snapshot of {{ $labels.namespace }}/{{ $labels.schedule }} failed or did not pass verification.
      description: See kubectl describe etcdsnapshots -n {{ $labels.namespace }} for the cause.
  - alert: EtcdSnapshotOperatorDown
    expr: absent(leader_election_master_status == 1 and on (job, instance) davit_etcd_snapshot_operator)
    for: 15m
    labels: {severity: critical}
    annotations:
      summary: The etcd snapshot operator has no active replica.
      description: No snapshots are being taken, and no changes are being recorded.
