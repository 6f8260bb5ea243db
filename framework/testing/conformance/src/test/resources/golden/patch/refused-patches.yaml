about: A strategic merge patch whose outcome is no object of the kind is refused with the patch itself, in words that name no place; a missing
  object is told of before an unreadable patch.
steps:
- id: create
  do: POST /api/v1/namespaces/${ns}/services
  body:
    metadata:
      name: web
    spec:
      ports:
      - port: 80
      selector:
        a: b
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: Service
      apiVersion: v1
      metadata:
        name: web
        namespace: <ns>
        uid: <uid:1>
        resourceVersion: <rv:1>
        creationTimestamp: <time>
      spec:
        ports:
        - protocol: TCP
          port: 80
          targetPort: 80
        selector:
          a: b
        clusterIP: <ip:1>
        clusterIPs:
        - <ip:1>
        type: ClusterIP
        sessionAffinity: None
        ipFamilies:
        - IPv4
        ipFamilyPolicy: SingleStack
        internalTrafficPolicy: Cluster
      status:
        loadBalancer: {}
- id: strategic-0
  do: PATCH /api/v1/namespaces/${ns}/services/web?fieldValidation=Strict&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    spec:
      ports: 5
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: ' "" is invalid: patch: Invalid value: "map[spec:map[ports:5]]": cannot restore slice from int64'
      reason: Invalid
      details:
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "map[spec:map[ports:5]]": cannot restore slice from int64'
          field: patch
      code: 422
- id: strategic-1
  do: PATCH /api/v1/namespaces/${ns}/services/web?fieldValidation=Strict&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    spec:
      type: X
      bogus: 1
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: ' "" is invalid: patch: Invalid value: "map[spec:map[bogus:1 type:X]]": strict decoding error: unknown field "spec.bogus"'
      reason: Invalid
      details:
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "map[spec:map[bogus:1 type:X]]": strict decoding error: unknown field "spec.bogus"'
          field: patch
      code: 422
- id: strategic-2
  do: PATCH /api/v1/namespaces/${ns}/services/web?fieldValidation=Strict&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    spec: 5
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: ' "" is invalid: patch: Invalid value: "map[spec:5]": cannot restore struct from: int64'
      reason: Invalid
      details:
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "map[spec:5]": cannot restore struct from: int64'
          field: patch
      code: 422
- id: strategic-3
  do: PATCH /api/v1/namespaces/${ns}/services/web?fieldValidation=Strict&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    metadata:
      creationTimestamp: x
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: ' "" is invalid: patch: Invalid value: "map[metadata:map[creationTimestamp:x]]": parsing time "x" as "2006-01-02T15:04:05Z07:00":
        cannot parse "x" as "2006"'
      reason: Invalid
      details:
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "map[metadata:map[creationTimestamp:x]]": parsing time "x" as "2006-01-02T15:04:05Z07:00": cannot parse "x"
            as "2006"'
          field: patch
      code: 422
- id: strategic-4
  do: PATCH /api/v1/namespaces/${ns}/services/web?fieldValidation=Strict&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    spec:
      ports:
      - port: x
        targetPort: 1.5
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: ' "" is invalid: patch: Invalid value: "map[spec:map[ports:[map[port:x targetPort:1.5]]]]": unrecognized type: int32'
      reason: Invalid
      details:
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "map[spec:map[ports:[map[port:x targetPort:1.5]]]]": unrecognized type: int32'
          field: patch
      code: 422
- id: strategic-5
  do: PATCH /api/v1/namespaces/${ns}/services/web?fieldValidation=Strict&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    spec:
      ports:
      - port: 1.5
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: ' "" is invalid: patch: Invalid value: "map[spec:map[ports:[map[port:1.5]]]]": cannot convert float64 to int32'
      reason: Invalid
      details:
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "map[spec:map[ports:[map[port:1.5]]]]": cannot convert float64 to int32'
          field: patch
      code: 422
- id: strategic-6
  do: PATCH /api/v1/namespaces/${ns}/services/web?fieldValidation=Strict&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    w: null
    v:
    - 1
    - a
    - null
    - b: {}
    t: true
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: ' "" is invalid: patch: Invalid value: "map[t:true v:[1 a <nil> map[b:map[]]] w:<nil>]": strict decoding error: unknown field "t",
        unknown field "v"'
      reason: Invalid
      details:
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "map[t:true v:[1 a <nil> map[b:map[]]] w:<nil>]": strict decoding error: unknown field "t", unknown field "v"'
          field: patch
      code: 422
- id: strategic-7
  do: PATCH /api/v1/namespaces/${ns}/services/web?fieldValidation=Strict&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    metadata: 5
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: ' "" is invalid: patch: Invalid value: "map[metadata:5]": cannot restore struct from: int64'
      reason: Invalid
      details:
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "map[metadata:5]": cannot restore struct from: int64'
          field: patch
      code: 422
- id: strategic-8
  do: PATCH /api/v1/namespaces/${ns}/services/web?fieldValidation=Strict&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    metadata:
      labels:
        a: 5
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: ' "" is invalid: patch: Invalid value: "map[metadata:map[labels:map[a:5]]]": cannot convert int64 to string'
      reason: Invalid
      details:
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "map[metadata:map[labels:map[a:5]]]": cannot convert int64 to string'
          field: patch
      code: 422
- id: strategic-9
  do: PATCH /api/v1/namespaces/${ns}/services/web?fieldValidation=Strict&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    metadata:
      labels:
      - x
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: ' "" is invalid: patch: Invalid value: "map[metadata:map[labels:[x]]]": cannot restore map from slice'
      reason: Invalid
      details:
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "map[metadata:map[labels:[x]]]": cannot restore map from slice'
          field: patch
      code: 422
- id: strategic-10
  do: PATCH /api/v1/namespaces/${ns}/services/web?fieldValidation=Strict&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    metadata:
      finalizers: x
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: ' "" is invalid: patch: Invalid value: "map[metadata:map[finalizers:x]]": cannot restore slice from string'
      reason: Invalid
      details:
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "map[metadata:map[finalizers:x]]": cannot restore slice from string'
          field: patch
      code: 422
- id: strategic-11
  do: PATCH /api/v1/namespaces/${ns}/services/web?fieldValidation=Strict&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    spec:
      selector:
        a: true
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: ' "" is invalid: patch: Invalid value: "map[spec:map[selector:map[a:true]]]": unrecognized type: string'
      reason: Invalid
      details:
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "map[spec:map[selector:map[a:true]]]": unrecognized type: string'
          field: patch
      code: 422
- id: strategic-12
  do: PATCH /api/v1/namespaces/${ns}/services/web?fieldValidation=Strict&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    spec:
      publishNotReadyAddresses: 'yes'
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: ' "" is invalid: patch: Invalid value: "map[spec:map[publishNotReadyAddresses:yes]]": unrecognized type: bool'
      reason: Invalid
      details:
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "map[spec:map[publishNotReadyAddresses:yes]]": unrecognized type: bool'
          field: patch
      code: 422
- id: strategic-13
  do: PATCH /api/v1/namespaces/${ns}/services/web?fieldValidation=Strict&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    kind: Pod
    metadata:
      labels:
        k: v
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Service
      apiVersion: v1
      metadata:
        name: web
        namespace: <ns>
        uid: <uid:1>
        resourceVersion: <rv:1>
        creationTimestamp: <time>
        labels:
          k: v
      spec:
        ports:
        - protocol: TCP
          port: 80
          targetPort: 80
        selector:
          a: b
        clusterIP: <ip:1>
        clusterIPs:
        - <ip:1>
        type: ClusterIP
        sessionAffinity: None
        ipFamilies:
        - IPv4
        ipFamilyPolicy: SingleStack
        internalTrafficPolicy: Cluster
      status:
        loadBalancer: {}
- id: list
  do: PATCH /api/v1/namespaces/${ns}/services/web
  headers:
    Content-Type: application/strategic-merge-patch+json
  body: []
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'json: cannot unmarshal array into Go value of type map[string]interface {}'
      reason: BadRequest
      code: 400
- id: merge-list
  do: PATCH /api/v1/namespaces/${ns}/services/web
  headers:
    Content-Type: application/merge-patch+json
  body: []
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'error decoding patch: json: cannot unmarshal array into Go value of type map[string]interface {}'
      reason: BadRequest
      code: 400
- id: missing
  do: PATCH /api/v1/namespaces/${ns}/services/none
  headers:
    Content-Type: application/merge-patch+json
  body: []
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: services "none" not found
      reason: NotFound
      details:
        name: none
        kind: services
      code: 404
- id: missing-strategic
  do: PATCH /api/v1/namespaces/${ns}/services/none
  headers:
    Content-Type: application/strategic-merge-patch+json
  body: []
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: services "none" not found
      reason: NotFound
      details:
        name: none
        kind: services
      code: 404
- id: whole
  do: PATCH /api/v1/namespaces/${ns}/services/web?fieldValidation=Strict
  headers:
    Content-Type: application/json-patch+json
  body:
  - op: replace
    path: ''
    value:
      z: <
      a:
        y: 1
        b: 2
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: ' "" is invalid: patch: Invalid value: "{\"a\":{\"y\":1,\"b\":2},\"z\":\"\\u003c\"}": strict decoding error: unknown field "a",
        unknown field "z"'
      reason: Invalid
      details:
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "{\"a\":{\"y\":1,\"b\":2},\"z\":\"\\u003c\"}": strict decoding error: unknown field "a", unknown field "z"'
          field: patch
      code: 422
