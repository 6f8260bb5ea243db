about: A field selector's term without field and value is no condition; one with either is refused, and so is what cannot be read.
steps:
- id: a
  do: POST /api/v1/namespaces/${ns}/configmaps
  body:
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: a
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: ConfigMap
      apiVersion: v1
      metadata:
        name: a
        namespace: <ns>
        uid: <uid:1>
        resourceVersion: <rv:1>
        creationTimestamp: <time>
- id: equals
  do: GET /api/v1/namespaces/${ns}/configmaps?fieldSelector=%3D
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: ConfigMapList
      apiVersion: v1
      metadata:
        resourceVersion: <rv>
      items:
      - metadata:
          name: a
          namespace: <ns>
          uid: <uid:1>
          resourceVersion: <rv:1>
          creationTimestamp: <time>
- id: double-equals
  do: GET /api/v1/namespaces/${ns}/configmaps?fieldSelector=%3D%3D
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: ConfigMapList
      apiVersion: v1
      metadata:
        resourceVersion: <rv>
      items:
      - metadata:
          name: a
          namespace: <ns>
          uid: <uid:1>
          resourceVersion: <rv:1>
          creationTimestamp: <time>
- id: not-equals
  do: GET /api/v1/namespaces/${ns}/configmaps?fieldSelector=%21%3D
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: ConfigMapList
      apiVersion: v1
      metadata:
        resourceVersion: <rv>
      items:
      - metadata:
          name: a
          namespace: <ns>
          uid: <uid:1>
          resourceVersion: <rv:1>
          creationTimestamp: <time>
- id: with-another
  do: GET /api/v1/namespaces/${ns}/configmaps?fieldSelector=%3D,metadata.name%3Db
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: ConfigMapList
      apiVersion: v1
      metadata:
        resourceVersion: <rv>
      items: []
- id: several
  do: GET /api/v1/namespaces/${ns}/configmaps?fieldSelector=%3D,%21%3D,,
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: ConfigMapList
      apiVersion: v1
      metadata:
        resourceVersion: <rv>
      items:
      - metadata:
          name: a
          namespace: <ns>
          uid: <uid:1>
          resourceVersion: <rv:1>
          creationTimestamp: <time>
- id: value-alone
  do: GET /api/v1/namespaces/${ns}/configmaps?fieldSelector=%3Da
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: '"" is not a known field selector: only "metadata.name", "metadata.namespace"'
      reason: BadRequest
      code: 400
- id: field-alone
  do: GET /api/v1/namespaces/${ns}/configmaps?fieldSelector=metadata.name%3D
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: ConfigMapList
      apiVersion: v1
      metadata:
        resourceVersion: <rv>
      items: []
- id: delete-all
  do: DELETE /api/v1/namespaces/${ns}/configmaps?fieldSelector=%3D,metadata.name%3Da
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: ConfigMapList
      apiVersion: v1
      metadata:
        resourceVersion: <rv>
      items:
      - metadata:
          name: a
          namespace: <ns>
          uid: <uid:1>
          resourceVersion: <rv:1>
          creationTimestamp: <time>
