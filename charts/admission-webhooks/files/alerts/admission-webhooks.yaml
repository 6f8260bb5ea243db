- name: davit-admission-webhooks
  rules:
  - alert: AdmissionWebhooksNotRegistered
    expr: absent(davit_webhook_registered == 1 and on (job, instance) davit_admission_scan_timestamp_seconds)
    for: 1m
    labels: {severity: critical, namespace: "${releaseNamespace}"}
    annotations:
      runbook_url: ${guide}/policy-enforcement.md#verify-enforcement
      summary: Admission policies are not being evaluated, so writes are rejected or admitted unchecked.
      description: No replica is running, or the API server cannot reach any. See the replicas' logs for the API server's error.
  - alert: AdmissionPolicyNotReady
    expr: max(davit_admission_resources_not_ready) > 0
    for: 15m
    labels: {severity: warning, namespace: "${releaseNamespace}"}
    annotations:
      runbook_url: ${guide}/webhook-service.md#add-custom-policies
      summary: A policy or exception does not work as written.
      description: Run kubectl get validatingpolicies.davit.io,mutatingpolicies.davit.io,policyexceptions.davit.io.
  - alert: AdmissionCacheOverBudget
    expr: max(davit_admission_cache_evicted_collections) > 0
    labels: {severity: warning, namespace: "${releaseNamespace}"}
    annotations:
      runbook_url: ${guide}/policy-enforcement.md#memory-limits
      summary: Some policies fail because the objects that they read do not fit into memory.
      description: See the replicas' logs for the kind and namespace.
  - alert: AdmissionCacheStale
    expr: max(davit_admission_cache_stale_watches) > 0
    for: 5m
    labels: {severity: warning, namespace: "${releaseNamespace}"}
    annotations:
      runbook_url: ${guide}/policy-enforcement.md#outdated-objects
      summary: Requests are checked with outdated policies or objects.
      description: A watch keeps failing. See the replicas' logs for the resource and the error.
  - alert: AdmissionWebhooksFailOpen
    expr: sum by (name) (increase(apiserver_admission_webhook_fail_open_count{name=~".*policies.admission.davit.io"}[10m])) > 0
    labels: {severity: warning, namespace: "${releaseNamespace}"}
    annotations:
      runbook_url: ${guide}/policy-enforcement.md#fail-closed
      summary: The API server admitted writes without a response from {{ $labels.name }}.
      description: The next scan will report any objects that violate a policy.
  - alert: AdmissionPolicySlow
    expr: histogram_quantile(0.99, sum by (policy, le) (rate(davit_admission_policy_check_duration_seconds_bucket[10m]))) > 0.1
    for: 15m
    labels: {severity: warning, namespace: "${releaseNamespace}"}
    annotations:
      runbook_url: ${guide}/webhook-service.md#metrics
      summary: The policy {{ $labels.policy }} takes more than 100 ms.
      description: It delays every matching write, and the API server times out after 3 seconds.
  - alert: AdmissionScanIncomplete
    expr: max(davit_admission_scan_missed_resources) > 0
    for: 15m
    labels: {severity: warning, namespace: "${releaseNamespace}"}
    annotations:
      runbook_url: ${guide}/webhook-service.md#grant-read-access
      summary: The scan cannot list some of the resources that the policies match.
      description: See the replicas' logs for the resources, and add them to the chart value policies.reads.
  - alert: PolicyExceptionEndsSoon
    expr: (min by (exception) (davit_admission_exception_end_timestamp_seconds) - time()) > 0 < 7 * 86400
    labels: {severity: info, namespace: "${releaseNamespace}"}
    annotations:
      runbook_url: ${guide}/webhook-service.md#exempt-objects
      summary: The exception {{ $labels.exception }} expires within a week.
      description: The policies will then apply to its objects again, including new pods of its workloads.
