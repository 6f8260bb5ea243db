about: Finalizers of a custom resource that do not tell whose they are come with a warning when they are added.
needs:
- crd
keep:
- 500
- managedFields
steps:
- id: crd
  do: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  body:
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: things.${id}.example.com
    spec:
      group: ${id}.example.com
      scope: Namespaced
      names:
        plural: things
        kind: Thing
      versions:
      - name: v1
        served: true
        storage: true
        schema:
          openAPIV3Schema:
            type: object
            properties:
              spec:
                type: object
                properties:
                  a:
                    type: string
              status:
                type: object
                x-kubernetes-preserve-unknown-fields: true
  pick:
  - metadata.name
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      metadata.name: things.<id>.example.com
- id: established
  do: GET /apis/apiextensions.k8s.io/v1/customresourcedefinitions/things.${id}.example.com
  until:
    body.status.conditions[type=Established].status: 'True'
  pick:
  - metadata.name
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      metadata.name: things.<id>.example.com
- id: wait
  sleep: 1
- id: f0
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things
  body:
    apiVersion: ${id}.example.com/v1
    kind: Thing
    metadata:
      name: f0
      finalizers:
      - x
    spec: {}
  answer:
    code: 201
    headers:
      content-type: application/json
      warning:
      - '299 - "metadata.finalizers: \"x\": prefer a domain-qualified finalizer name to avoid accidental conflicts with other finalizer writers"'
    body:
      apiVersion: <id>.example.com/v1
      kind: Thing
      metadata:
        creationTimestamp: <time>
        finalizers:
        - x
        generation: 1
        managedFields:
        - apiVersion: <id>.example.com/v1
          fieldsType: FieldsV1
          fieldsV1:
            f:metadata:
              f:finalizers:
                .: {}
                v:"x": {}
            f:spec: {}
          manager: golden
          operation: Update
          time: <time>
        name: f0
        namespace: <ns>
        resourceVersion: <rv:3>
        uid: <uid:2>
      spec: {}
- id: f1
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things
  body:
    apiVersion: ${id}.example.com/v1
    kind: Thing
    metadata:
      name: f1
      finalizers:
      - x.y
    spec: {}
  answer:
    code: 201
    headers:
      content-type: application/json
      warning:
      - '299 - "metadata.finalizers: \"x.y\": prefer a domain-qualified finalizer name including a path (/) to avoid accidental conflicts with other finalizer writers"'
    body:
      apiVersion: <id>.example.com/v1
      kind: Thing
      metadata:
        creationTimestamp: <time>
        finalizers:
        - x.y
        generation: 1
        managedFields:
        - apiVersion: <id>.example.com/v1
          fieldsType: FieldsV1
          fieldsV1:
            f:metadata:
              f:finalizers:
                .: {}
                v:"x.y": {}
            f:spec: {}
          manager: golden
          operation: Update
          time: <time>
        name: f1
        namespace: <ns>
        resourceVersion: <rv:4>
        uid: <uid:3>
      spec: {}
- id: f2
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things
  body:
    apiVersion: ${id}.example.com/v1
    kind: Thing
    metadata:
      name: f2
      finalizers:
      - x/y
    spec: {}
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      apiVersion: <id>.example.com/v1
      kind: Thing
      metadata:
        creationTimestamp: <time>
        finalizers:
        - x/y
        generation: 1
        managedFields:
        - apiVersion: <id>.example.com/v1
          fieldsType: FieldsV1
          fieldsV1:
            f:metadata:
              f:finalizers:
                .: {}
                v:"x/y": {}
            f:spec: {}
          manager: golden
          operation: Update
          time: <time>
        name: f2
        namespace: <ns>
        resourceVersion: <rv:5>
        uid: <uid:4>
      spec: {}
- id: f3
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things
  body:
    apiVersion: ${id}.example.com/v1
    kind: Thing
    metadata:
      name: f3
      finalizers:
      - orphan
    spec: {}
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      apiVersion: <id>.example.com/v1
      kind: Thing
      metadata:
        creationTimestamp: <time>
        finalizers:
        - orphan
        generation: 1
        managedFields:
        - apiVersion: <id>.example.com/v1
          fieldsType: FieldsV1
          fieldsV1:
            f:metadata:
              f:finalizers:
                .: {}
                v:"orphan": {}
            f:spec: {}
          manager: golden
          operation: Update
          time: <time>
        name: f3
        namespace: <ns>
        resourceVersion: <rv:6>
        uid: <uid:5>
      spec: {}
- id: f4
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things
  body:
    apiVersion: ${id}.example.com/v1
    kind: Thing
    metadata:
      name: f4
      finalizers:
      - kubernetes
    spec: {}
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      apiVersion: <id>.example.com/v1
      kind: Thing
      metadata:
        creationTimestamp: <time>
        finalizers:
        - kubernetes
        generation: 1
        managedFields:
        - apiVersion: <id>.example.com/v1
          fieldsType: FieldsV1
          fieldsV1:
            f:metadata:
              f:finalizers:
                .: {}
                v:"kubernetes": {}
            f:spec: {}
          manager: golden
          operation: Update
          time: <time>
        name: f4
        namespace: <ns>
        resourceVersion: <rv:7>
        uid: <uid:6>
      spec: {}
- id: f5
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things
  body:
    apiVersion: ${id}.example.com/v1
    kind: Thing
    metadata:
      name: f5
      finalizers:
      - a b
    spec: {}
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "f5" is invalid: metadata.finalizers: Invalid value: "a b": name part must consist of alphanumeric characters, ''-'', ''_'' or ''.'', and must start and end with an
        alphanumeric character (e.g. ''MyName'',  or ''my.name'',  or ''123-abc'', regex used for validation is ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]'')'
      reason: Invalid
      details:
        name: f5
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "a b": name part must consist of alphanumeric characters, ''-'', ''_'' or ''.'', and must start and end with an alphanumeric character (e.g. ''MyName'',  or ''my.name'',  or
            ''123-abc'', regex used for validation is ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]'')'
          field: metadata.finalizers
      code: 422
- id: f6
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things
  body:
    apiVersion: ${id}.example.com/v1
    kind: Thing
    metadata:
      name: f6
      finalizers:
      - foregroundDeletion
    spec: {}
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      apiVersion: <id>.example.com/v1
      kind: Thing
      metadata:
        creationTimestamp: <time>
        finalizers:
        - foregroundDeletion
        generation: 1
        managedFields:
        - apiVersion: <id>.example.com/v1
          fieldsType: FieldsV1
          fieldsV1:
            f:metadata:
              f:finalizers:
                .: {}
                v:"foregroundDeletion": {}
            f:spec: {}
          manager: golden
          operation: Update
          time: <time>
        name: f6
        namespace: <ns>
        resourceVersion: <rv:8>
        uid: <uid:7>
      spec: {}
- id: f7
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things
  body:
    apiVersion: ${id}.example.com/v1
    kind: Thing
    metadata:
      name: f7
      finalizers:
      - z
      - b.c
      - a
    spec: {}
  answer:
    code: 201
    headers:
      content-type: application/json
      warning:
      - '299 - "metadata.finalizers: \"a\": prefer a domain-qualified finalizer name to avoid accidental conflicts with other finalizer writers"'
      - '299 - "metadata.finalizers: \"b.c\": prefer a domain-qualified finalizer name including a path (/) to avoid accidental conflicts with other finalizer writers"'
      - '299 - "metadata.finalizers: \"z\": prefer a domain-qualified finalizer name to avoid accidental conflicts with other finalizer writers"'
    body:
      apiVersion: <id>.example.com/v1
      kind: Thing
      metadata:
        creationTimestamp: <time>
        finalizers:
        - z
        - b.c
        - a
        generation: 1
        managedFields:
        - apiVersion: <id>.example.com/v1
          fieldsType: FieldsV1
          fieldsV1:
            f:metadata:
              f:finalizers:
                .: {}
                v:"a": {}
                v:"b.c": {}
                v:"z": {}
            f:spec: {}
          manager: golden
          operation: Update
          time: <time>
        name: f7
        namespace: <ns>
        resourceVersion: <rv:9>
        uid: <uid:8>
      spec: {}
- id: up
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/things/f0
  headers:
    Content-Type: application/merge-patch+json
  body:
    metadata:
      finalizers:
      - x
      - new
  answer:
    code: 200
    headers:
      content-type: application/json
      warning:
      - '299 - "metadata.finalizers: \"new\": prefer a domain-qualified finalizer name to avoid accidental conflicts with other finalizer writers"'
    body:
      apiVersion: <id>.example.com/v1
      kind: Thing
      metadata:
        creationTimestamp: <time>
        finalizers:
        - x
        - new
        generation: 1
        managedFields:
        - apiVersion: <id>.example.com/v1
          fieldsType: FieldsV1
          fieldsV1:
            f:metadata:
              f:finalizers:
                .: {}
                v:"new": {}
                v:"x": {}
            f:spec: {}
          manager: golden
          operation: Update
          time: <time>
        name: f0
        namespace: <ns>
        resourceVersion: <rv:10>
        uid: <uid:2>
      spec: {}
- id: clean
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/things/f0
  headers:
    Content-Type: application/merge-patch+json
  body:
    metadata:
      finalizers: null
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      apiVersion: <id>.example.com/v1
      kind: Thing
      metadata:
        creationTimestamp: <time>
        generation: 1
        managedFields:
        - apiVersion: <id>.example.com/v1
          fieldsType: FieldsV1
          fieldsV1:
            f:spec: {}
          manager: golden
          operation: Update
          time: <time>
        name: f0
        namespace: <ns>
        resourceVersion: <rv:11>
        uid: <uid:2>
      spec: {}
- id: c1
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/things/f1
  headers:
    Content-Type: application/merge-patch+json
  body:
    metadata:
      finalizers: null
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      apiVersion: <id>.example.com/v1
      kind: Thing
      metadata:
        creationTimestamp: <time>
        generation: 1
        managedFields:
        - apiVersion: <id>.example.com/v1
          fieldsType: FieldsV1
          fieldsV1:
            f:spec: {}
          manager: golden
          operation: Update
          time: <time>
        name: f1
        namespace: <ns>
        resourceVersion: <rv:12>
        uid: <uid:3>
      spec: {}
- id: c2
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/things/f2
  headers:
    Content-Type: application/merge-patch+json
  body:
    metadata:
      finalizers: null
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      apiVersion: <id>.example.com/v1
      kind: Thing
      metadata:
        creationTimestamp: <time>
        generation: 1
        managedFields:
        - apiVersion: <id>.example.com/v1
          fieldsType: FieldsV1
          fieldsV1:
            f:spec: {}
          manager: golden
          operation: Update
          time: <time>
        name: f2
        namespace: <ns>
        resourceVersion: <rv:13>
        uid: <uid:4>
      spec: {}
- id: c3
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/things/f3
  headers:
    Content-Type: application/merge-patch+json
  body:
    metadata:
      finalizers: null
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      apiVersion: <id>.example.com/v1
      kind: Thing
      metadata:
        creationTimestamp: <time>
        generation: 1
        managedFields:
        - apiVersion: <id>.example.com/v1
          fieldsType: FieldsV1
          fieldsV1:
            f:spec: {}
          manager: golden
          operation: Update
          time: <time>
        name: f3
        namespace: <ns>
        resourceVersion: <rv:14>
        uid: <uid:5>
      spec: {}
- id: c4
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/things/f4
  headers:
    Content-Type: application/merge-patch+json
  body:
    metadata:
      finalizers: null
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      apiVersion: <id>.example.com/v1
      kind: Thing
      metadata:
        creationTimestamp: <time>
        generation: 1
        managedFields:
        - apiVersion: <id>.example.com/v1
          fieldsType: FieldsV1
          fieldsV1:
            f:spec: {}
          manager: golden
          operation: Update
          time: <time>
        name: f4
        namespace: <ns>
        resourceVersion: <rv:15>
        uid: <uid:6>
      spec: {}
- id: c6
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/things/f6
  headers:
    Content-Type: application/merge-patch+json
  body:
    metadata:
      finalizers: null
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      apiVersion: <id>.example.com/v1
      kind: Thing
      metadata:
        creationTimestamp: <time>
        generation: 1
        managedFields:
        - apiVersion: <id>.example.com/v1
          fieldsType: FieldsV1
          fieldsV1:
            f:spec: {}
          manager: golden
          operation: Update
          time: <time>
        name: f6
        namespace: <ns>
        resourceVersion: <rv:16>
        uid: <uid:7>
      spec: {}
- id: c7
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/things/f7
  headers:
    Content-Type: application/merge-patch+json
  body:
    metadata:
      finalizers: null
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      apiVersion: <id>.example.com/v1
      kind: Thing
      metadata:
        creationTimestamp: <time>
        generation: 1
        managedFields:
        - apiVersion: <id>.example.com/v1
          fieldsType: FieldsV1
          fieldsV1:
            f:spec: {}
          manager: golden
          operation: Update
          time: <time>
        name: f7
        namespace: <ns>
        resourceVersion: <rv:17>
        uid: <uid:8>
      spec: {}
finally:
- DELETE /apis/apiextensions.k8s.io/v1/customresourcedefinitions/things.${id}.example.com
