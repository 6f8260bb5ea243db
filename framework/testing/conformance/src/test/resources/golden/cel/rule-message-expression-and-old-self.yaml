about: A messageExpression sees oldSelf only where some rule beside it asks for it, and never as an optional.
needs:
- cel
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
                    type: integer
                    x-kubernetes-validations:
                    - rule: '!oldSelf.hasValue() || self >= oldSelf.value()'
                      optionalOldSelf: true
                      message: fallback
                      messageExpression: 'oldSelf.hasValue() ? ''had'' : ''none'''
                  b:
                    type: integer
                    x-kubernetes-validations:
                    - rule: self >= oldSelf
                      messageExpression: 'oldSelf == 5 ? ''was five'' : ''was other'''
                    - rule: self < 100
                      message: fb
                      messageExpression: 'oldSelf == 5 ? ''b was five'' : ''b other'''
                  c:
                    type: integer
                    x-kubernetes-validations:
                    - rule: oldSelf.hasValue() && self == 1
                      optionalOldSelf: true
                      messageExpression: 'oldSelf.hasValue() ? ''had'' : ''none'''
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
- id: a
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things
  body:
    apiVersion: ${id}.example.com/v1
    kind: Thing
    metadata:
      name: a
    spec:
      a: 5
      b: 5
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
            f:spec:
              .: {}
              f:a: {}
              f:b: {}
          manager: golden
          operation: Update
          time: <time>
        name: a
        namespace: <ns>
        resourceVersion: <rv:3>
        uid: <uid:2>
      spec:
        a: 5
        b: 5
- id: p1
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/things/a
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      a: 3
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "a" is invalid: spec.a: Invalid value: 3: fallback'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: 3: fallback'
          field: spec.a
      code: 422
- id: p2
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/things/a
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      b: 3
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "a" is invalid: spec.b: Invalid value: 3: was five'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: 3: was five'
          field: spec.b
      code: 422
- id: p3
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/things/a
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      b: 200
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "a" is invalid: spec.b: Invalid value: 200: b was five'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: 200: b was five'
          field: spec.b
      code: 422
- id: n
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things
  body:
    apiVersion: ${id}.example.com/v1
    kind: Thing
    metadata:
      name: n
    spec:
      b: 200
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "n" is invalid: spec.b: Invalid value: 200: fb'
      reason: Invalid
      details:
        name: n
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: 200: fb'
          field: spec.b
      code: 422
- id: c
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things
  body:
    apiVersion: ${id}.example.com/v1
    kind: Thing
    metadata:
      name: c
    spec:
      c: 200
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "c" is invalid: spec.c: Invalid value: 200: failed rule: oldSelf.hasValue() && self == 1'
      reason: Invalid
      details:
        name: c
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: 200: failed rule: oldSelf.hasValue() && self == 1'
          field: spec.c
      code: 422
- id: c2
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/things/a
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      c: 200
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "a" is invalid: spec.c: Invalid value: 200: failed rule: oldSelf.hasValue() && self == 1'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: 200: failed rule: oldSelf.hasValue() && self == 1'
          field: spec.c
      code: 422
finally:
- DELETE /apis/apiextensions.k8s.io/v1/customresourcedefinitions/things.${id}.example.com
