# The rules are those of the installation east/shop. Its replicas are a and b. The replica w belongs to west/shop.
rule_files: [rules.yaml]
evaluation_interval: 1m
tests:
- name: a healthy installation is quiet, whatever its standby and another installation report
  interval: 1m
  input_series:
  - {series: 'davit_operator_info{instance="a", installation="east/shop"}', values: 1x40}
  - {series: 'davit_operator_info{instance="b", installation="east/shop"}', values: 1x40}
  - {series: 'davit_operator_info{instance="w", installation="west/shop"}', values: 1x40}
  - {series: 'davit_operator_clusters{instance="a"}', values: 1x40}
  - {series: 'leader_election_master_status{instance="a"}', values: 1x40}
  - {series: 'leader_election_master_status{instance="b"}', values: 0x40}
  - {series: 'davit_webhook_registered{instance="a"}', values: 1x40}
  - {series: 'davit_operator_rollout_halted_by{instance="a", controller="pages", kind="Page", resource_namespace="web", resource_name="home"}', values: 0x40}
  - {series: 'workqueue_depth{instance="b", name="pages"}', values: 5000x40}
  - {series: 'workqueue_queue_duration_seconds_sum{instance="b", name="pages"}', values: 0x40}
  - {series: 'workqueue_queue_duration_seconds_count{instance="b", name="pages"}', values: 0x40}
  - {series: 'davit_operator_resource_not_ready_seconds{instance="a", kind="Run", resource_name="x", state="stalled"}', values: 9000x40}
  - {series: 'davit_operator_resource_not_ready_seconds{instance="a", kind="Snapshot", resource_name="x", state="reconciling"}', values: 9000x40}
  - {series: 'davit_operator_resource_not_ready_seconds{instance="w", kind="Page", resource_name="x", state="stalled"}', values: 9000x40}
  - {series: 'davit_operator_resource_not_ready_seconds{instance="w", kind="Page", resource_name="y", state="reconciling"}', values: 9000x40}
  - {series: 'davit_operator_resource_deleting_seconds{instance="w", kind="Page", resource_name="z"}', values: 9000x40}
  - {series: 'davit_operator_rollout_halted_by{instance="w", controller="pages", kind="Page", resource_namespace="web", resource_name="home"}', values: 1x40}
  - {series: 'workqueue_longest_running_processor_seconds{instance="w", name="pages"}', values: 9000x40}
  - {series: 'workqueue_queue_duration_seconds_sum{instance="w", name="pages"}', values: 0+900x40}
  - {series: 'workqueue_queue_duration_seconds_count{instance="w", name="pages"}', values: 0+1x40}
  - {series: 'controller_runtime_webhook_latency_seconds_count{instance="w", webhook="pages", verdict="failed"}', values: 0+1x40}
  - {series: 'controller_runtime_webhook_latency_seconds_count{instance="a", webhook="pages", verdict="refused"}', values: 0+1x40}
  promql_expr_test:
  - {expr: 'count_over_time(ALERTS[1h])', eval_time: 40m, exp_samples: []}

- name: a resource stalls, and is repaired
  interval: 1m
  input_series:
  - {series: 'davit_operator_info{job="pods", instance="a", installation="east/shop"}', values: 1x40}
  - series: 'davit_operator_resource_not_ready_seconds{job="pods", instance="a", namespace="east", kind="Page", resource_namespace="web", resource_name="home", state="stalled", reason="Invalid"}'
    values: 0+60x10 stale
  alert_rule_test:
  - {alertname: OperatorResourceStalled, eval_time: 5m}
  - alertname: OperatorResourceStalled
    eval_time: 6m
    exp_alerts:
    - exp_labels: {severity: warning, namespace: east, installation: east/shop, kind: Page, resource_namespace: web, resource_name: home}
      exp_annotations:
        summary: The Page web/home is stalled (Invalid).
        description: It needs someone to act. Run davit explain page/home -n web
        runbook_url: https://example.com/guide/operator-monitoring.md#a-resource-is-stalled
  - {alertname: OperatorResourceStalled, eval_time: 16m}

- name: one alert fires without a gap while the reason changes and another replica takes over
  interval: 1m
  input_series:
  - {series: 'davit_operator_info{instance="a", installation="east/shop"}', values: 1x20 stale}
  - {series: 'davit_operator_info{instance="b", installation="east/shop"}', values: _x23 1x20}
  - {series: 'davit_operator_resource_not_ready_seconds{instance="a", kind="Zone", resource_name="z", state="reconciling", reason="ErrImagePull"}', values: 0+60x17 stale}
  - {series: 'davit_operator_resource_not_ready_seconds{instance="a", kind="Zone", resource_name="z", state="reconciling", reason="ImagePullBackOff"}', values: _x18 1080+60x2 stale}
  - {series: 'davit_operator_resource_not_ready_seconds{instance="b", kind="Zone", resource_name="z", state="reconciling", reason="ImagePullBackOff"}', values: _x24 1440+60x20}
  promql_expr_test:
  - expr: count_over_time(ALERTS{alertname="OperatorResourceNotReady", alertstate="firing"}[1h]) == bool 15
    eval_time: 30m
    exp_samples:
    - {labels: '{alertname="OperatorResourceNotReady", alertstate="firing", namespace="east", installation="east/shop", kind="Zone", resource_name="z", severity="warning"}', value: 1}
  alert_rule_test:
  - {alertname: OperatorResourceNotReady, eval_time: 15m}
  - alertname: OperatorResourceNotReady
    eval_time: 30m
    exp_alerts:
    - exp_labels: {severity: warning, namespace: east, installation: east/shop, kind: Zone, resource_name: z}
      exp_annotations:
        summary: The Zone z is not ready (ImagePullBackOff).
        description: It has not been ready for 30m 0s. Run davit explain zone/z
        runbook_url: https://example.com/guide/operator-monitoring.md#a-resource-is-not-ready

- name: a resource that two operators share has one alert
  interval: 1m
  input_series:
  - {series: 'davit_operator_info{instance="a", installation="east/shop"}', values: 1x40}
  - {series: 'davit_operator_resource_not_ready_seconds{instance="a", controller="one", kind="Page", resource_name="x", state="stalled"}', values: 9000x40}
  - {series: 'davit_operator_resource_not_ready_seconds{instance="a", controller="two", kind="Page", resource_name="x", state="reconciling"}', values: 9000x40}
  promql_expr_test:
  - expr: count by (alertname) (ALERTS{kind="Page"})
    eval_time: 10m
    exp_samples: [{labels: '{alertname="OperatorResourceStalled"}', value: 1}]

- name: a deletion, a rollout, the queue and a reconcile are stuck
  interval: 1m
  input_series:
  - {series: 'davit_operator_info{instance="a", installation="east/shop"}', values: 1x40}
  - {series: 'davit_operator_resource_deleting_seconds{instance="a", kind="Page", resource_namespace="web", resource_name="old"}', values: 0+60x40}
  - {series: 'davit_operator_rollout_halted_by{instance="a", controller="pages", kind="Page", resource_namespace="web", resource_name="home"}', values: 0 0 1x38}
  - {series: 'workqueue_queue_duration_seconds_sum{instance="a", name="pages"}', values: 0+1205x40}
  - {series: 'workqueue_queue_duration_seconds_count{instance="a", name="pages"}', values: 0+10x40}
  - {series: 'workqueue_longest_running_processor_seconds{instance="a", name="pages"}', values: 0+60x40}
  alert_rule_test:
  - {alertname: OperatorResourceDeletionStuck, eval_time: 15m}
  - alertname: OperatorResourceDeletionStuck
    eval_time: 16m
    exp_alerts:
    - exp_labels: {severity: warning, namespace: east, installation: east/shop, kind: Page, resource_namespace: web, resource_name: old}
      exp_annotations:
        summary: The Page web/old cannot be deleted.
        description: Its deletion was requested 16m 0s ago. Run davit explain page/old -n web
        runbook_url: https://example.com/guide/operator-monitoring.md#a-resource-cannot-be-deleted
  - {alertname: OperatorRolloutHalted, eval_time: 1m}
  - alertname: OperatorRolloutHalted
    eval_time: 2m
    exp_alerts:
    - exp_labels: {severity: warning, namespace: east, installation: east/shop, controller: pages, kind: Page, resource_namespace: web, resource_name: home}
      exp_annotations:
        summary: The rollout of pages has halted.
        description: The Page web/home did not become ready after its update, so the others are not updated. Run davit explain page/home -n web
        runbook_url: https://example.com/guide/paced-rollouts.md#when-a-rollout-halts
  - {alertname: OperatorQueueLagging, eval_time: 15m}
  - alertname: OperatorQueueLagging
    eval_time: 20m
    exp_alerts:
    - exp_labels: {severity: warning, namespace: east, installation: east/shop, name: pages}
      exp_annotations:
        summary: The controller pages does not keep up.
        description: A change waits 2m 0s on average before it is reconciled.
        runbook_url: https://example.com/guide/operator-monitoring.md#the-queue-lags
  - {alertname: OperatorReconcileHanging, eval_time: 10m}
  - alertname: OperatorReconcileHanging
    eval_time: 11m
    exp_alerts:
    - exp_labels: {severity: warning, namespace: east, installation: east/shop, name: pages}
      exp_annotations:
        summary: A reconcile of the controller pages does not return.
        description: It has occupied a worker for 11m 0s.
        runbook_url: https://example.com/guide/operator-monitoring.md#the-queue-lags

- name: a replica loses the Lease, leads again, waits for its cluster, leads again, and disappears
  interval: 1m
  input_series:
  - {series: 'davit_operator_info{instance="a", installation="east/shop"}', values: 1x49 stale}
  - {series: 'davit_operator_clusters{instance="a"}', values: 1x49 stale}
  - {series: 'leader_election_master_status{instance="a"}', values: 1x9 0x9 1x9 stale _x9 1x9 stale}
  - {series: 'davit_operator_info{instance="w", installation="west/shop"}', values: 1x60}
  - {series: 'leader_election_master_status{instance="w"}', values: 1x60}
  alert_rule_test:
  - {alertname: OperatorHasNoLeader, eval_time: 14m}
  - alertname: OperatorHasNoLeader
    eval_time: 16m
    exp_alerts: &no-leader
    - exp_labels: {severity: critical, namespace: east, installation: east/shop}
      exp_annotations:
        summary: The operator east/shop has no active replica.
        description: Its resources are not reconciled, or Prometheus does not scrape it. Its other alerts cannot fire.
        runbook_url: https://example.com/guide/operator-monitoring.md#there-is-no-leader
  - {alertname: OperatorHasNoLeader, eval_time: 26m}
  - {alertname: OperatorHasNoLeader, eval_time: 36m, exp_alerts: *no-leader}
  - {alertname: OperatorHasNoLeader, eval_time: 46m}
  - {alertname: OperatorHasNoLeader, eval_time: 56m, exp_alerts: *no-leader}

- name: one of two clusters has no leader
  interval: 1m
  input_series:
  - {series: 'davit_operator_info{instance="a", installation="east/shop"}', values: 1x10}
  - {series: 'davit_operator_clusters{instance="a"}', values: 2x10}
  - {series: 'leader_election_master_status{instance="a", cluster="blue"}', values: 1x10}
  alert_rule_test:
  - {alertname: OperatorHasNoLeader, eval_time: 6m, exp_alerts: *no-leader}

- name: a new replica starts one operator soon and the other one late
  interval: 1m
  input_series:
  - {series: 'davit_operator_info{instance="a", installation="east/shop"}', values: 1x20}
  - {series: 'davit_operator_info{instance="b", installation="east/shop"}', values: 1x20}
  - {series: 'davit_operator_watching{instance="a", controller="pages"}', values: 1x20}
  - {series: 'davit_operator_watching{instance="b", controller="pages"}', values: 0x2 1x17}
  - {series: 'davit_operator_watching{instance="a", controller="extras"}', values: 1x20}
  - {series: 'davit_operator_watching{instance="b", controller="extras"}', values: 0x9 1x10}
  alert_rule_test:
  - {alertname: OperatorNotWatching, eval_time: 4m}
  - alertname: OperatorNotWatching
    eval_time: 6m
    exp_alerts:
    - exp_labels: {severity: critical, namespace: east, installation: east/shop, controller: extras, instance: b}
      exp_annotations:
        summary: The controller extras cannot watch its objects.
        description: Usually a CRD or a permission is missing. The log of the replica b has the cause.
        runbook_url: https://example.com/guide/operator-monitoring.md#an-operator-cannot-start
  - {alertname: OperatorNotWatching, eval_time: 11m}

- name: an application with only webhooks needs no leader, fails once, and loses its registration
  interval: 1m
  input_series:
  - {series: 'davit_operator_info{instance="a", installation="east/shop"}', values: 1x50}
  - {series: 'davit_operator_clusters{instance="a"}', values: 0x50}
  - {series: 'controller_runtime_webhook_latency_seconds_count{instance="a", webhook="pages", verdict="failed"}', values: _x5 1x24 2x20}
  - {series: 'davit_webhook_registered{instance="a"}', values: 1x19 0x30}
  alert_rule_test:
  - {alertname: OperatorHasNoLeader, eval_time: 30m}
  - alertname: OperatorWebhookFailing
    eval_time: 7m
    exp_alerts: &failing
    - exp_labels: {severity: warning, namespace: east, installation: east/shop, webhook: pages}
      exp_annotations:
        summary: The webhook pages has failed within the last ten minutes.
        description: The log of east/shop has the exception.
        runbook_url: https://example.com/guide/operator-monitoring.md#a-webhook-fails
  - {alertname: OperatorWebhookFailing, eval_time: 20m}
  - {alertname: OperatorWebhookFailing, eval_time: 32m, exp_alerts: *failing}
  - {alertname: OperatorWebhookNotRegistered, eval_time: 24m}
  - alertname: OperatorWebhookNotRegistered
    eval_time: 26m
    exp_alerts:
    - exp_labels: {severity: critical, namespace: east, installation: east/shop}
      exp_annotations:
        summary: The webhooks of east/shop are not registered with the API server.
        description: The API server cannot reach them, or rejects their configuration. The operator's log has the error.
        runbook_url: https://example.com/guide/operator-monitoring.md#a-webhook-fails
