about: A write to the status of a custom resource is judged by the schema of the status alone, and by the sets and maps of the whole object.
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
                properties:
                  n:
                    type: integer
                    minimum: 1
                  s:
                    type: string
                    enum:
                    - a
                    - b
                  l:
                    type: array
                    x-kubernetes-list-type: set
                    items:
                      type: string
                  e:
                    type: object
                    x-kubernetes-embedded-resource: true
                    x-kubernetes-preserve-unknown-fields: true
                required:
                - n
        subresources:
          status: {}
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
- id: a
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things
  body:
    apiVersion: ${id}.example.com/v1
    kind: Thing
    metadata:
      name: a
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
        generation: 1
        managedFields:
        - apiVersion: <id>.example.com/v1
          fieldsType: FieldsV1
          fieldsV1:
            f:spec: {}
          manager: golden
          operation: Update
          time: <time>
        name: a
        namespace: <ns>
        resourceVersion: <rv:3>
        uid: <uid:2>
      spec: {}
- id: s0
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/things/a/status
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      n: 0
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "a" is invalid: status.n: Invalid value: 0: n in body should be greater than or equal to 1'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: 0: n in body should be greater than or equal to 1'
          field: status.n
      code: 422
- id: s1
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/things/a/status
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      n: x
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "a" is invalid: status.n: Invalid value: "string": n in body must be of type integer: "string"'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueTypeInvalid
          message: 'Invalid value: "string": n in body must be of type integer: "string"'
          field: status.n
      code: 422
- id: s2
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/things/a/status
  headers:
    Content-Type: application/merge-patch+json
  body:
    status: {}
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "a" is invalid: status.n: Required value'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueRequired
          message: Required value
          field: status.n
      code: 422
- id: s3
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/things/a/status
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      n: 1
      s: c
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "a" is invalid: status.s: Unsupported value: "c": supported values: "a", "b"'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: "c": supported values: "a", "b"'
          field: status.s
      code: 422
- id: s4
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/things/a/status
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      n: 1
      l:
      - a
      - a
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "a" is invalid: status.l[1]: Duplicate value: "a"'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueDuplicate
          message: 'Duplicate value: "a"'
          field: status.l[1]
      code: 422
- id: s5
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/things/a/status
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      n: 1
      e:
        kind: X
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
        - apiVersion: <id>.example.com/v1
          fieldsType: FieldsV1
          fieldsV1:
            f:status:
              .: {}
              f:e:
                .: {}
                f:kind: {}
              f:n: {}
          manager: golden
          operation: Update
          subresource: status
          time: <time>
        name: a
        namespace: <ns>
        resourceVersion: <rv:4>
        uid: <uid:2>
      spec: {}
      status:
        e:
          kind: X
        n: 1
- id: s6
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/things/a/status
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      n: 1
      unknown: 2
  answer:
    code: 200
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"status.unknown\""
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
        - apiVersion: <id>.example.com/v1
          fieldsType: FieldsV1
          fieldsV1:
            f:status:
              .: {}
              f:e:
                .: {}
                f:kind: {}
              f:n: {}
          manager: golden
          operation: Update
          subresource: status
          time: <time>
        name: a
        namespace: <ns>
        resourceVersion: <rv:4>
        uid: <uid:2>
      spec: {}
      status:
        e:
          kind: X
        n: 1
- id: s7
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/things/a/status
  headers:
    Content-Type: application/merge-patch+json
  body:
    status: x
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "a" is invalid: status: Invalid value: "string":  in body must be of type object: "string"'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueTypeInvalid
          message: 'Invalid value: "string":  in body must be of type object: "string"'
          field: status
      code: 422
- id: s8
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/things/a/status
  headers:
    Content-Type: application/merge-patch+json
  body:
    status: null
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
        name: a
        namespace: <ns>
        resourceVersion: <rv:5>
        uid: <uid:2>
      spec: {}
- id: main
  do: PUT /apis/${id}.example.com/v1/namespaces/${ns}/things/a
  body:
    apiVersion: ${id}.example.com/v1
    kind: Thing
    metadata:
      name: a
      resourceVersion: ${a:metadata.resourceVersion}
    spec:
      a: b
    status:
      n: x
  answer:
    code: 409
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Operation cannot be fulfilled on things.<id>.example.com "a": the object has been modified; please apply your changes to the latest version and try again'
      reason: Conflict
      details:
        name: a
        group: <id>.example.com
        kind: things
      code: 409
finally:
- DELETE /apis/apiextensions.k8s.io/v1/customresourcedefinitions/things.${id}.example.com
