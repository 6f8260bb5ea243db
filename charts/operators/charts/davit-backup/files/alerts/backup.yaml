# A Prometheus that does not honor a target's labels, as on OpenShift, renames namespace to exported_namespace.
- name: davit-backup
  rules:
  - alert: BackupTooOld
    expr: max by (namespace, exported_namespace, backup) (davit_backup_overdue_seconds) > 3600
    for: 10m
    labels: {severity: critical}
    annotations:
      runbook_url: ${guide}/backup-monitoring.md#alerts
      summary: A verified backup of {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.backup }} is overdue by {{ $value | humanizeDuration }}.
      description: kubectl get backupruns -n {{ or $labels.exported_namespace $labels.namespace }} shows the status of recent runs.
  - alert: BackupDataLost
    expr: max by (namespace, exported_namespace, backup) (davit_backup_unacknowledged_loss) > 0
    labels: {severity: critical}
    annotations:
      runbook_url: ${guide}/backup-monitoring.md#acknowledge-a-loss
      summary: Runs of the backup {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.backup }} have disappeared or are damaged.
      description: kubectl describe backups.davit.io -n {{ or $labels.exported_namespace $labels.namespace }} {{ $labels.backup }} shows how to acknowledge this.
  - alert: BackupBlocked
    expr: max by (namespace, exported_namespace, backup) (davit_backup_blocked) > 0
    for: 10m
    labels: {severity: critical}
    annotations:
      runbook_url: ${guide}/backup-monitoring.md#alerts
      summary: The backup {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.backup }} has an invalid schedule or an unusable location.
      description: kubectl describe backups.davit.io -n {{ or $labels.exported_namespace $labels.namespace }} {{ $labels.backup }} shows the cause.
  - alert: BackupVolumeTooOld
    expr: max by (namespace, exported_namespace, backup, volume) (davit_backup_volume_overdue_seconds) > 3600
    for: 10m
    labels: {severity: warning}
    annotations:
      runbook_url: ${guide}/backup-monitoring.md#alerts
      summary: An intact backup of PVC {{ $labels.volume }} is overdue by {{ $value | humanizeDuration }}.
      description: kubectl describe backups.davit.io -n {{ or $labels.exported_namespace $labels.namespace }} {{ $labels.backup }} shows the last one.
  - alert: BackupVolumeChanged
    expr: max by (namespace, exported_namespace, backup, volume) (davit_backup_volume_changed) > 0
    labels: {severity: warning}
    annotations:
      runbook_url: ${guide}/backup-monitoring.md#alerts
      summary: PVC {{ $labels.volume }} was replaced or has collapsed in size.
      description: kubectl describe backups.davit.io -n {{ or $labels.exported_namespace $labels.namespace }} {{ $labels.backup }} names the run with its earlier data, which may expire in a week.
  - alert: BackupDrillOverdue
    expr: max by (namespace, exported_namespace, backup) (davit_backup_drill_overdue_seconds) > 3600
    for: 10m
    labels: {severity: warning}
    annotations:
      runbook_url: ${guide}/backup-monitoring.md#alerts
      summary: A successful drill of {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.backup }} is overdue by {{ $value | humanizeDuration }}.
      description: kubectl describe backups.davit.io -n {{ or $labels.exported_namespace $labels.namespace }} {{ $labels.backup }} shows the result of the last one.
  - alert: BackupFailed
    expr: increase(davit_backup_runs_total{result=~"failed|different"}[1h]) > 0
    labels: {severity: warning}
    annotations:
      runbook_url: ${guide}/backup-monitoring.md#alerts
      summary: A run of the backup {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.backup }} failed or did not pass verification.
      description: See kubectl describe backupruns -n {{ or $labels.exported_namespace $labels.namespace }} for the cause.
  - alert: BackupPartial
    expr: increase(davit_backup_runs_total{result="partial"}[1h]) > 0
    labels: {severity: warning}
    annotations:
      runbook_url: ${guide}/backup-monitoring.md#alerts
      summary: A run of the backup {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.backup }} lacks volumes or resources.
      description: The BackupRun's status.missing lists them, each with its cause.
  - alert: BackupMissedRuns
    expr: >-
      max by (namespace, exported_namespace, backup) (davit_backup_missed_runs)
      > min by (namespace, exported_namespace, backup) (min_over_time(davit_backup_missed_runs[1d]))
    labels: {severity: warning}
    annotations:
      runbook_url: ${guide}/backup-monitoring.md#alerts
      summary: Runs of the backup {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.backup }} missed their scheduled start.
      description: The operator was not running, or an earlier run took too long.
  - alert: BackupShrinks
    expr: >-
      max by (namespace, exported_namespace, backup) (davit_backup_size_bytes)
      < 0.5 * avg by (namespace, exported_namespace, backup) (avg_over_time(davit_backup_size_bytes[14d]))
    for: 1h
    labels: {severity: warning}
    annotations:
      runbook_url: ${guide}/backup-monitoring.md#alerts
      summary: The backups of {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.backup }} are less than half their usual size.
      description: Something may have been deleted, or is no longer selected.
  - alert: BackupOperatorDown
    expr: absent(leader_election_master_status == 1 and on (job, instance) davit_backup_operator)
    for: 15m
    labels: {severity: critical, namespace: "${releaseNamespace}"}
    annotations:
      runbook_url: ${guide}/backup-monitoring.md#alerts
      summary: The backup operator has no active replica.
      description: No backups are being taken.
