# The alerts of every operator. templates/alerts.yaml replaces the placeholders.
#
# The rules select this installation's replicas by davit_operator_info, because target labels depend on how Prometheus
# finds the pods. The reason is not a label of an alert: a pod alternates between reasons, which would page again each
# time. max_over_time keeps an alert firing while the operator restarts.
- alert: OperatorResourceStalled
  expr: >-
    max by (cluster, kind, resource_namespace, resource_name) (
      max_over_time(davit_operator_resource_not_ready_seconds{state="stalled", kind!~"${ignoredKinds}"}[5m])
      and on (job, instance) max_over_time(${replicas}[5m])
    ) > ${stalledSeconds}
  labels: {severity: warning}
  annotations:
    summary: ${resource} is stalled${notReadyReason}.
    description: It needs someone to act. Run ${explain}
    runbook_url: ${guide}/operator-monitoring.md#a-resource-is-stalled
- alert: OperatorResourceNotReady
  expr: >-
    max by (cluster, kind, resource_namespace, resource_name) (
      max_over_time(davit_operator_resource_not_ready_seconds{state="reconciling", kind!~"${ignoredKinds}"}[5m])
      and on (job, instance) max_over_time(${replicas}[5m])
    ) > ${notReadySeconds}
    unless on (cluster, kind, resource_namespace, resource_name)
    max_over_time(davit_operator_resource_not_ready_seconds{state="stalled"}[5m]) > ${stalledSeconds}
  labels: {severity: warning}
  annotations:
    summary: ${resource} is not ready${notReadyReason}.
    description: It has not been ready for {{ $value | humanizeDuration }}. Run ${explain}
    runbook_url: ${guide}/operator-monitoring.md#a-resource-is-not-ready
- alert: OperatorResourceDeletionStuck
  expr: >-
    max by (cluster, kind, resource_namespace, resource_name) (
      max_over_time(davit_operator_resource_deleting_seconds[5m])
      and on (job, instance) max_over_time(${replicas}[5m])
    ) > ${deletionSeconds}
  labels: {severity: warning}
  annotations:
    summary: ${resource} cannot be deleted.
    description: Its deletion was requested {{ $value | humanizeDuration }} ago. Run ${explain}
    runbook_url: ${guide}/operator-monitoring.md#a-resource-cannot-be-deleted
- alert: OperatorRolloutHalted
  expr: >-
    max by (cluster, controller, kind, resource_namespace, resource_name) (
      davit_operator_rollout_halted_by and on (job, instance) ${replicas}
    ) == 1
  labels: {severity: warning}
  annotations:
    summary: The rollout of {{ $labels.controller }} has halted.
    description: ${resource} did not become ready after its update, so the others are not updated. Run ${explain}
    runbook_url: ${guide}/paced-rollouts.md#when-a-rollout-halts
# The queue of a standby is always long, so this measures the wait of the items that are processed.
- alert: OperatorQueueLagging
  expr: >-
    max by (cluster, name) (
      rate(workqueue_queue_duration_seconds_sum[5m]) / rate(workqueue_queue_duration_seconds_count[5m]) > 60
      and on (job, instance) ${replicas}
    )
  for: 15m
  labels: {severity: warning}
  annotations:
    summary: The controller {{ $labels.name }} does not keep up.
    description: A change waits {{ $value | humanizeDuration }} on average before it is reconciled.
    runbook_url: ${guide}/operator-monitoring.md#the-queue-lags
- alert: OperatorReconcileHanging
  expr: >-
    max by (cluster, name) (
      workqueue_longest_running_processor_seconds and on (job, instance) ${replicas}
    ) > 600
  labels: {severity: warning}
  annotations:
    summary: A reconcile of the controller {{ $labels.name }} does not return.
    description: It has occupied a worker for {{ $value | humanizeDuration }}.
    runbook_url: ${guide}/operator-monitoring.md#the-queue-lags
- alert: OperatorHasNoLeader
  expr: >-
    absent(${replicas})
    or on ()
    (count(leader_election_master_status == 1 and on (job, instance) ${replicas}) or vector(0))
    < max(davit_operator_clusters and on (job, instance) ${replicas})
  for: 5m
  labels: {severity: critical}
  annotations:
    summary: The operator ${installation} has no active replica.
    description: Its resources are not reconciled, or Prometheus does not scrape it. Its other alerts cannot fire.
    runbook_url: ${guide}/operator-monitoring.md#there-is-no-leader
# Each replica counts, because one that holds the Lease or shards keeps the others from doing its work.
- alert: OperatorNotWatching
  expr: max by (cluster, controller, instance) (davit_operator_watching and on (job, instance) ${replicas}) == 0
  for: 5m
  labels: {severity: critical}
  annotations:
    summary: The controller {{ $labels.controller }} cannot watch its objects.
    description: Usually a CRD or a permission is missing. The log of the replica {{ $labels.instance }} has the cause.
    runbook_url: ${guide}/operator-monitoring.md#an-operator-cannot-start
# The series appears with the first failure, which increase() does not count.
- alert: OperatorWebhookFailing
  expr: >-
    sum by (webhook) (
      (
        increase(controller_runtime_webhook_latency_seconds_count{verdict="failed"}[10m]) > 0
        or controller_runtime_webhook_latency_seconds_count{verdict="failed"}
        unless controller_runtime_webhook_latency_seconds_count{verdict="failed"} offset 10m
      ) and on (job, instance) ${replicas}
    ) > 0
  for: 1m
  labels: {severity: warning}
  annotations:
    summary: The webhook {{ $labels.webhook }} has failed within the last ten minutes.
    description: The log of ${installation} has the exception.
    runbook_url: ${guide}/operator-monitoring.md#a-webhook-fails
- alert: OperatorWebhookNotRegistered
  expr: max(davit_webhook_registered and on (job, instance) ${replicas}) == 0
  for: 5m
  labels: {severity: critical}
  annotations:
    summary: The webhooks of ${installation} are not registered with the API server.
    description: The API server cannot reach them, or rejects their configuration. The operator's log has the error.
    runbook_url: ${guide}/operator-monitoring.md#a-webhook-fails
