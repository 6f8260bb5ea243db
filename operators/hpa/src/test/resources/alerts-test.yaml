rule_files: [rules.yaml]
tests:
- interval: 1m
  input_series:
  - {series: 'davit_autoscaler_ready{instance="leader",autoscaler="off"}', values: 0+0x40}
  - {series: 'davit_autoscaler_current_replicas{instance="leader",autoscaler="off"}', values: 0+0x40}
  - {series: 'davit_autoscaler_trigger_up{instance="leader",autoscaler="off"}', values: 0+0x40}
  - {series: 'davit_autoscaler_fallback{instance="leader",autoscaler="busy"}', values: 1+0x40}
  - {series: 'davit_autoscaler_desired_replicas{instance="leader",autoscaler="busy"}', values: 9+0x40}
  - {series: 'davit_autoscaler_max_replicas{instance="leader",autoscaler="busy"}', values: 9+0x40}
  - {series: 'davit_autoscaler_ready{instance="leader",autoscaler="idle"}', values: 1+0x40}
  - {series: 'davit_autoscaler_current_replicas{instance="leader",autoscaler="idle"}', values: 0+0x40}
  - {series: 'davit_autoscaler_ready{instance="standby",autoscaler="idle"}', values: 0+0x40}
  - {series: 'davit_autoscaler_unserved{instance="leader",autoscaler="idle"}', values: 0+0x40}
  - {series: 'davit_autoscaler_unserved{instance="standby",autoscaler="idle"}', values: 1+0x40}
  - {series: 'davit_autoscaler_unserved{instance="leader",autoscaler="off"}', values: 1+0x40}
  - {series: 'davit_autoscaler_unserved{instance="leader",autoscaler="quota"}', values: 1+0x40}
  - {series: 'davit_autoscaler_unserved{instance="leader",autoscaler="starting"}', values: 0+0x32 1+0x3}
  - {series: 'davit_autoscaler_forbidden{instance="other"}', values: 1+0x40}
  - {series: 'leader_election_master_status{instance="standby"}', values: 0+0x40}
  promql_expr_test:
  - expr: count(ALERTS{alertstate="firing",alertname="AutoscalersForbidden",severity="critical",namespace!=""})
    eval_time: 6m
    exp_samples: [{value: 1}]
  - expr: count by (alertname, autoscaler) (ALERTS{alertstate="firing",autoscaler!=""})
    eval_time: 35m
    exp_samples:
    - {labels: '{alertname="AutoscalerNotReady",autoscaler="off"}', value: 1}
    - {labels: '{alertname="AutoscalerStuckAtZero",autoscaler="off"}', value: 1}
    - {labels: '{alertname="AutoscalerStuckAtZero",autoscaler="quota"}', value: 1}
    - {labels: '{alertname="AutoscalerTriggerFailing",autoscaler="off"}', value: 1}
    - {labels: '{alertname="AutoscalerInFallback",autoscaler="busy"}', value: 1}
    - {labels: '{alertname="AutoscalerMaxedOut",autoscaler="busy"}', value: 1}
