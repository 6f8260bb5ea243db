about: Binding a pod ends its nomination, and happens once.
steps:
- id: pod
  do: POST /api/v1/namespaces/${ns}/pods
  body:
    metadata:
      name: b
    spec:
      containers:
      - name: c
        image: i
  pick:
  - message
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      message: null
- id: nominated
  do: PATCH /api/v1/namespaces/${ns}/pods/b/status
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      nominatedNodeName: n1
      conditions:
      - type: PodScheduled
        status: 'False'
      - type: Ready
        status: 'False'
  pick:
  - message
  - status.nominatedNodeName
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      message: null
      status.nominatedNodeName: n1
- id: bind
  do: POST /api/v1/namespaces/${ns}/pods/b/binding
  body:
    metadata:
      name: b
    target:
      name: n2
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Success
      code: 201
- id: bound
  do: GET /api/v1/namespaces/${ns}/pods/b
  pick:
  - spec.nodeName
  - status.nominatedNodeName
  - status.conditions[].type
  - status.conditions[0].status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      spec.nodeName: n2
      status.nominatedNodeName: null
      status.conditions[].type:
      - PodScheduled
      - Ready
      status.conditions[0].status: 'True'
- id: again
  do: POST /api/v1/namespaces/${ns}/pods/b/binding
  body:
    metadata:
      name: b
    target:
      name: n2
  answer:
    code: 409
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Operation cannot be fulfilled on pods/binding "b": pod b is already assigned to node "n2"'
      reason: Conflict
      details:
        name: b
        kind: pods/binding
      code: 409
- id: dry-run
  do: POST /api/v1/namespaces/${ns}/pods/b/binding?dryRun=All
  body:
    metadata:
      name: b
    target:
      name: n3
  answer:
    code: 409
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Operation cannot be fulfilled on pods/binding "b": pod b is already assigned to node "n2"'
      reason: Conflict
      details:
        name: b
        kind: pods/binding
      code: 409
