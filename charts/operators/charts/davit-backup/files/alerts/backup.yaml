- name: davit-backup
  rules:
  - alert: BackupTooOld
    expr: >-
      min by (namespace, backup) (davit_backup_verified_age_seconds)
      > 2 * min by (namespace, backup) (davit_backup_interval_seconds) + 3600
    for: 10m
    labels: {severity: critical}
    annotations:
      summary: The latest verified backup of {{ $labels.namespace }}/{{ $labels.backup }} is {{ $value | humanizeDuration }} old.
      description: kubectl get backupruns -n {{ $labels.namespace }} shows the status of recent runs.
  - alert: BackupFailed
    expr: increase(davit_backup_runs_total{result=~"failed|different"}[1h]) > 0
    labels: {severity: warning}
    annotations:
      summary: A run of the backup {{ $labels.namespace }}/{{ $labels.backup }} failed or did not pass verification.
      description: See kubectl describe backupruns -n {{ $labels.namespace }} for the cause.
  - alert: BackupPartial
    expr: increase(davit_backup_runs_total{result="partial"}[1h]) > 0
    labels: {severity: warning}
    annotations:
      summary: A run of the backup {{ $labels.namespace }}/{{ $labels.backup }} is missing resources that were unavailable.
      description: They are listed in the BackupRun's status.missing. Check their APIService or conversion webhook.
  - alert: BackupMissedRuns
    expr: >-
      max by (namespace, backup) (davit_backup_missed_runs)
      > min by (namespace, backup) (min_over_time(davit_backup_missed_runs[1d]))
    labels: {severity: warning}
    annotations:
      summary: Runs of the backup {{ $labels.namespace }}/{{ $labels.backup }} missed their scheduled start.
      description: The operator was not running, or an earlier run took too long.
  - alert: BackupShrinks
    expr: >-
      sum by (namespace, backup) (rate(davit_backup_run_size_bytes_sum[1d]) / rate(davit_backup_run_size_bytes_count[1d]))
      < 0.5 * sum by (namespace, backup) (rate(davit_backup_run_size_bytes_sum[14d]) / rate(davit_backup_run_size_bytes_count[14d]))
    for: 1h
    labels: {severity: warning}
    annotations:
      summary: The backups of {{ $labels.namespace }}/{{ $labels.backup }} are less than half their usual size.
      description: Something may have been deleted, or is no longer selected.
  - alert: BackupOperatorDown
    expr: absent(leader_election_master_status == 1 and on (job, instance) davit_backup_operator)
    for: 15m
    labels: {severity: critical}
    annotations:
      summary: The backup operator has no active replica.
      description: No backups are being taken.
