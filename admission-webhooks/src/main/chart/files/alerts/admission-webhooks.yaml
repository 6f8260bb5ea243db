- name: davit-admission-webhooks
  rules:
  - alert: AdmissionWebhooksNotRegistered
    expr: absent(davit_webhook_registered == 1 and on (job, instance) davit_admission_scan_timestamp_seconds)
    for: 5m
    labels: {severity: critical}
    annotations:
      summary: No write is checked by the admission policies.
      description: No replica runs, or the API server does not reach any. The replicas' logs have the API server's reason.
  - alert: AdmissionWebhooksFailOpen
    expr: sum by (name) (increase(apiserver_admission_webhook_fail_open_count{name=~".*policies.admission.davit.io"}[10m])) > 0
    labels: {severity: warning}
    annotations:
      summary: The API server has admitted writes without an answer of {{ $labels.name }}.
      description: The next scan finds the objects that break a policy.
  - alert: AdmissionPolicySlow
    expr: histogram_quantile(0.99, sum by (policy, le) (rate(davit_admission_policy_check_duration_seconds_bucket[10m]))) > 0.1
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: The policy {{ $labels.policy }} takes more than 100 ms.
      description: Every write that it matches waits for it, and the API server gives up after 3 seconds.
  - alert: AdmissionScanIncomplete
    expr: max(davit_admission_scan_missed_resources) > 0
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: The scan cannot list all that the policies match.
      description: The replicas' logs name the resources. Add them to the value policies.reads.
  - alert: PolicyExceptionEndsSoon
    expr: (min by (exception) (davit_admission_exception_end_timestamp_seconds) - time()) > 0 < 7 * 86400
    labels: {severity: info}
    annotations:
      summary: The exception {{ $labels.exception }} ends within a week.
      description: Its objects are then judged like all others, new pods of its workloads included.
