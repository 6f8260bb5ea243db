- name: davit-hpa
  rules:
  - alert: HpaOperatorInactive
    expr: max(davit_hpa_active) == 0 unless on () sum(rate(davit_autoscaler_evaluation_duration_seconds_count[10m])) > 0
    for: 10m
    labels: {severity: warning, namespace: "${releaseNamespace}"}
    annotations:
      runbook_url: ${guide}/autoscaling.md#install-the-hpa-operator-in-a-cluster
      summary: The HPA operator is not scaling workloads.
      description: >-
        Another controller manages this cluster's HPAs, and there are no Autoscalers. Start kube-controller-manager with
        --controllers=*,-horizontal-pod-autoscaler-controller, or uninstall the operator.
  - alert: HpaOperatorDown
    expr: absent(leader_election_master_status == 1 and on (job, instance) davit_hpa_active)
    for: 5m
    labels: {severity: critical, namespace: "${releaseNamespace}"}
    annotations:
      runbook_url: ${guide}/operator-monitoring.md#there-is-no-leader
      summary: The HPA operator has no active replica.
      description: Workloads are not scaled.
  - alert: HpaWithoutMetrics
    expr: >-
      sum(rate(horizontal_pod_autoscaler_controller_reconciliations_total{error="internal"}[10m]))
      / sum(rate(horizontal_pod_autoscaler_controller_reconciliations_total[10m])) > 0.1
    for: 15m
    labels: {severity: warning, namespace: "${releaseNamespace}"}
    annotations:
      runbook_url: ${guide}/autoscaling.md#failing-metrics
      summary: "{{ $value | humanizePercentage }} of scaling decisions fail."
      description: See the ScalingActive condition in kubectl describe hpa for the cause.
  - alert: AutoscalersFailing
    expr: sum by (error) (rate(davit_autoscaler_evaluation_duration_seconds_count{error!="none"}[10m])) > 0
    for: 15m
    labels: {severity: warning, namespace: "${releaseNamespace}"}
    annotations:
      runbook_url: ${guide}/autoscaling.md#monitor-autoscalers
      summary: Autoscalers fail with {{ $labels.error }}.
      description: See the Ready condition in kubectl get autoscalers --all-namespaces.
  - alert: AutoscalerNotReady
    expr: >-
      davit_autoscaler_ready == 0
      unless on (job, instance) leader_election_master_status == 0
    for: 15m
    labels: {severity: warning}
    annotations:
      runbook_url: ${guide}/autoscaling.md#monitor-autoscalers
      summary: Autoscaler {{ $labels.namespace }}/{{ $labels.autoscaler }} is not ready.
      description: See the Ready condition in kubectl describe autoscaler for the cause.
  - alert: AutoscalersForbidden
    expr: max(davit_autoscaler_forbidden) == 1
    for: 5m
    labels: {severity: critical, namespace: "${releaseNamespace}"}
    annotations:
      runbook_url: ${guide}/autoscaling.md#work-waits-without-a-pod
      summary: The HPA operator may not list Autoscalers.
      description: Their workloads are not scaled. Restore the chart's roles and bindings.
  # The average bridges the moments in which a crashing pod is ready. A custom image may lack that metric.
  - alert: AutoscalerStuckAtZero
    expr: >-
      (avg_over_time(davit_autoscaler_unserved[2m]) > 0.5
      or davit_autoscaler_ready == 0 and davit_autoscaler_current_replicas == 0)
      unless on (job, instance) leader_election_master_status == 0
    for: 5m
    labels: {severity: critical}
    annotations:
      runbook_url: ${guide}/autoscaling.md#work-waits-without-a-pod
      summary: The workload of Autoscaler {{ $labels.namespace }}/{{ $labels.autoscaler }} has no ready pod.
      description: Work may be waiting. See kubectl describe autoscaler, and run davit explain for the workload.
  - alert: AutoscalerTriggerFailing
    expr: >-
      avg_over_time(davit_autoscaler_trigger_up[10m]) < 0.8
      unless on (job, instance) leader_election_master_status == 0
    for: 5m
    labels: {severity: warning}
    annotations:
      runbook_url: ${guide}/autoscaling.md#failing-metrics
      summary: Autoscaler {{ $labels.namespace }}/{{ $labels.autoscaler }} cannot read the trigger {{ $labels.trigger }}.
      description: Each failure delays scaling down. See status.triggers for the cause.
  - alert: AutoscalerInFallback
    expr: >-
      davit_autoscaler_fallback == 1
      unless on (job, instance) leader_election_master_status == 0
    for: 5m
    labels: {severity: warning}
    annotations:
      runbook_url: ${guide}/autoscaling.md#failing-metrics
      summary: Autoscaler {{ $labels.namespace }}/{{ $labels.autoscaler }} uses its fallback.
      description: The replica count does not follow the load.
  - alert: AutoscalerMaxedOut
    expr: >-
      davit_autoscaler_desired_replicas >= davit_autoscaler_max_replicas > 1
      unless on (job, instance) leader_election_master_status == 0
    for: 30m
    labels: {severity: warning}
    annotations:
      runbook_url: ${guide}/autoscaling.md#monitor-autoscalers
      summary: Autoscaler {{ $labels.namespace }}/{{ $labels.autoscaler }} is at its maximum.
      description: The workload may need a higher spec.maxReplicas.
  - alert: HpaSlow
    expr: >-
      histogram_quantile(0.99,
      sum by (le) (rate(horizontal_pod_autoscaler_controller_reconciliation_duration_seconds_bucket[10m]))) > 5
    for: 15m
    labels: {severity: warning, namespace: "${releaseNamespace}"}
    annotations:
      runbook_url: ${guide}/autoscaling.md#monitor-autoscalers
      summary: Scaling decisions take {{ $value | humanizeDuration }}.
      description: The API server or a metrics source is responding slowly.
