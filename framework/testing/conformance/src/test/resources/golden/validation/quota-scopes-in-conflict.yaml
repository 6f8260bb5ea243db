about: Scopes of quotas that exclude each other, each pair told of.
steps:
- id: scopes
  do: POST /api/v1/namespaces/${ns}/resourcequotas?dryRun=All
  body:
    metadata:
      name: q
    spec:
      hard:
        pods: '1'
      scopes:
      - BestEffort
      - NotBestEffort
      - Terminating
      - NotTerminating
  pick:
  - code
  - message
  - reason
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      code: 422
      message: 'ResourceQuota "q" is invalid: spec.scopes: Invalid value: ["BestEffort","NotBestEffort","Terminating","NotTerminating"]: conflicting
        scopes'
      reason: Invalid
- id: selector
  do: POST /api/v1/namespaces/${ns}/resourcequotas?dryRun=All
  body:
    metadata:
      name: q
    spec:
      hard:
        pods: '1'
      scopeSelector:
        matchExpressions:
        - scopeName: BestEffort
          operator: Exists
        - scopeName: NotBestEffort
          operator: Exists
        - scopeName: Terminating
          operator: Exists
        - scopeName: NotTerminating
          operator: Exists
  pick:
  - code
  - message
  - reason
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      code: 422
      message: 'ResourceQuota "q" is invalid: spec.scopeSelector.matchExpressions: Invalid value: {"MatchExpressions":[{"ScopeName":"BestEffort","Operator":"Exists","Values":null},{"ScopeName":"NotBestEffort","Operator":"Exists","Values":null},{"ScopeName":"Terminating","Operator":"Exists","Values":null},{"ScopeName":"NotTerminating","Operator":"Exists","Values":null}]}:
        conflicting scopes'
      reason: Invalid
- id: attributes-class
  do: POST /api/v1/namespaces/${ns}/resourcequotas?dryRun=All
  body:
    metadata:
      name: q
    spec:
      hard:
        persistentvolumeclaims: '1'
        pods: '1'
      scopeSelector:
        matchExpressions:
        - scopeName: VolumeAttributesClass
          operator: In
          values:
          - gold
  pick:
  - code
  - message
  - reason
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      code: 422
      message: 'ResourceQuota "q" is invalid: spec.scopeSelector.matchExpressions: Invalid value: {"MatchExpressions":[{"ScopeName":"VolumeAttributesClass","Operator":"In","Values":["gold"]}]}:
        unsupported scope applied to resource'
      reason: Invalid
