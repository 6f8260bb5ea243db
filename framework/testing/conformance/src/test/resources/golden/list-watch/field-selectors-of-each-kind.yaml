about: Which fields each kind can be selected by, and how others are refused.
steps:
- id: job
  do: POST /apis/batch/v1/namespaces/${ns}/jobs
  body:
    metadata:
      name: x
    spec:
      template:
        spec:
          restartPolicy: Never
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
- id: succeeded
  do: PATCH /apis/batch/v1/namespaces/${ns}/jobs/x/status
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      succeeded: 1
  pick:
  - message
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      message: null
- id: jobs-successful
  do: GET /apis/batch/v1/namespaces/${ns}/jobs?fieldSelector=status.successful=1
  pick:
  - items[].metadata.name
  - message
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      items[].metadata.name:
      - x
      message: null
- id: jobs-none
  do: GET /apis/batch/v1/namespaces/${ns}/jobs?fieldSelector=status.successful=0
  pick:
  - items[].metadata.name
  - message
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      items[].metadata.name: []
      message: null
- id: jobs-other
  do: GET /apis/batch/v1/namespaces/${ns}/jobs?fieldSelector=status.succeeded=1
  pick:
  - items[].metadata.name
  - message
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      items[].metadata.name: null
      message: field label "status.succeeded" not supported for Job
- id: pod
  do: POST /api/v1/namespaces/${ns}/pods
  body:
    metadata:
      name: p
    spec:
      nodeName: n1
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
- id: pods-host
  do: GET /api/v1/namespaces/${ns}/pods?fieldSelector=spec.host=n1
  pick:
  - items[].metadata.name
  - message
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      items[].metadata.name:
      - p
      message: null
- id: pods-node
  do: GET /api/v1/namespaces/${ns}/pods?fieldSelector=spec.nodeName=n1,spec.hostNetwork=false
  pick:
  - items[].metadata.name
  - message
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      items[].metadata.name:
      - p
      message: null
- id: pods-ips
  do: GET /api/v1/namespaces/${ns}/pods?fieldSelector=status.podIPs=
  pick:
  - items[].metadata.name
  - message
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      items[].metadata.name:
      - p
      message: null
- id: pods-other
  do: GET /api/v1/namespaces/${ns}/pods?fieldSelector=spec.priority=0
  pick:
  - items[].metadata.name
  - message
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      items[].metadata.name: null
      message: 'field label not supported: spec.priority'
- id: event
  do: POST /api/v1/namespaces/${ns}/events
  body:
    metadata:
      name: e
      namespace: ${ns}
    involvedObject:
      namespace: ${ns}
      kind: Pod
    reportingComponent: me
  pick:
  - message
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      message: null
- id: events-source
  do: GET /api/v1/namespaces/${ns}/events?fieldSelector=source=me,involvedObject.kind=Pod
  pick:
  - items[].metadata.name
  - message
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      items[].metadata.name:
      - e
      message: null
- id: events-regarding
  do: GET /api/v1/namespaces/${ns}/events?fieldSelector=regarding.kind=Pod
  pick:
  - items[].metadata.name
  - message
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      items[].metadata.name: null
      message: 'field label not supported: regarding.kind'
- id: new-events
  do: GET /apis/events.k8s.io/v1/namespaces/${ns}/events?fieldSelector=regarding.kind=Pod,reportingController=me
  pick:
  - items[].metadata.name
  - message
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      items[].metadata.name:
      - e
      message: null
- id: new-events-old-name
  do: GET /apis/events.k8s.io/v1/namespaces/${ns}/events?fieldSelector=involvedObject.kind=Pod
  pick:
  - items[].metadata.name
  - message
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      items[].metadata.name: null
      message: 'field label not supported: involvedObject.kind'
- id: replicasets
  do: GET /apis/apps/v1/namespaces/${ns}/replicasets?fieldSelector=status.replicas=0
  pick:
  - items[].metadata.name
  - message
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      items[].metadata.name: null
      message: '"status.replicas" is not a known field selector: only "metadata.name", "metadata.namespace"'
- id: rcs
  do: GET /api/v1/namespaces/${ns}/replicationcontrollers?fieldSelector=status.replicas=0
  pick:
  - items[].metadata.name
  - message
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      items[].metadata.name: []
      message: null
- id: nodes-namespace
  do: GET /api/v1/nodes?fieldSelector=metadata.namespace=x
  pick:
  - items[].metadata.name
  - message
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      items[].metadata.name: null
      message: 'field label not supported: metadata.namespace'
- id: namespaces-namespace
  do: GET /api/v1/namespaces?fieldSelector=metadata.namespace=x
  pick:
  - items[].metadata.name
  - message
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      items[].metadata.name: null
      message: 'field label not supported: metadata.namespace'
- id: namespaces
  do: GET /api/v1/namespaces?fieldSelector=metadata.name=${ns},status.phase=Active
  pick:
  - items[].metadata.name
  - message
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      items[].metadata.name:
      - <ns>
      message: null
- id: csrs
  do: GET /apis/certificates.k8s.io/v1/certificatesigningrequests?fieldSelector=metadata.namespace=x
  pick:
  - items[].metadata.name
  - message
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      items[].metadata.name: null
      message: 'field label not supported: metadata.namespace'
- id: slices
  do: GET /apis/resource.k8s.io/v1/resourceslices?fieldSelector=spec.pool.name=x
  pick:
  - items[].metadata.name
  - message
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      items[].metadata.name: null
      message: 'field label not supported for resource.k8s.io/v1, Kind=ResourceSlice: spec.pool.name'
- id: slices-driver
  do: GET /apis/resource.k8s.io/v1/resourceslices?fieldSelector=spec.driver=x
  pick:
  - items[].metadata.name
  - message
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      items[].metadata.name: []
      message: null
- id: volumes-namespace
  do: GET /api/v1/persistentvolumes?fieldSelector=metadata.namespace=x
  pick:
  - items[].metadata.name
  - message
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      items[].metadata.name: []
      message: null
- id: volumes-other
  do: GET /api/v1/persistentvolumes?fieldSelector=spec.claimRef.name=x
  pick:
  - items[].metadata.name
  - message
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      items[].metadata.name: null
      message: '"spec.claimRef.name" is not a known field selector: only "metadata.name", "metadata.namespace"'
