about: What the scale subresource of a custom resource is made of must be whole numbers that are not negative, and a text.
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
                  replicas:
                    x-kubernetes-preserve-unknown-fields: true
              status:
                type: object
                x-kubernetes-preserve-unknown-fields: true
        subresources:
          status: {}
          scale:
            specReplicasPath: .spec.replicas
            statusReplicasPath: .status.replicas
            labelSelectorPath: .status.selector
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
- id: r0
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things
  body:
    apiVersion: ${id}.example.com/v1
    kind: Thing
    metadata:
      name: r0
    spec:
      replicas: -1
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "r0" is invalid: .spec.replicas: Invalid value: -1: should be a non-negative integer'
      reason: Invalid
      details:
        name: r0
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: -1: should be a non-negative integer'
          field: .spec.replicas
      code: 422
- id: r1
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things
  body:
    apiVersion: ${id}.example.com/v1
    kind: Thing
    metadata:
      name: r1
    spec:
      replicas: 3000000000
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "r1" is invalid: .spec.replicas: Invalid value: 3000000000: should be less than or equal to 2147483647'
      reason: Invalid
      details:
        name: r1
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: 3000000000: should be less than or equal to 2147483647'
          field: .spec.replicas
      code: 422
- id: r2
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things
  body:
    apiVersion: ${id}.example.com/v1
    kind: Thing
    metadata:
      name: r2
    spec:
      replicas: x
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "r2" is invalid: .spec.replicas: Invalid value: 0: .spec.replicas accessor error: x is of the type string, expected int64'
      reason: Invalid
      details:
        name: r2
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: 0: .spec.replicas accessor error: x is of the type string, expected int64'
          field: .spec.replicas
      code: 422
- id: r3
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things
  body:
    apiVersion: ${id}.example.com/v1
    kind: Thing
    metadata:
      name: r3
    spec:
      replicas: 1.5
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "r3" is invalid: .spec.replicas: Invalid value: 0: .spec.replicas accessor error: 1.5 is of the type float64, expected int64'
      reason: Invalid
      details:
        name: r3
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: 0: .spec.replicas accessor error: 1.5 is of the type float64, expected int64'
          field: .spec.replicas
      code: 422
- id: r4
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things
  body:
    apiVersion: ${id}.example.com/v1
    kind: Thing
    metadata:
      name: r4
    spec:
      replicas: true
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "r4" is invalid: .spec.replicas: Invalid value: 0: .spec.replicas accessor error: true is of the type bool, expected int64'
      reason: Invalid
      details:
        name: r4
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: 0: .spec.replicas accessor error: true is of the type bool, expected int64'
          field: .spec.replicas
      code: 422
- id: r5
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things
  body:
    apiVersion: ${id}.example.com/v1
    kind: Thing
    metadata:
      name: r5
    spec:
      replicas:
        a: 1
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "r5" is invalid: .spec.replicas: Invalid value: 0: .spec.replicas accessor error: map[a:1] is of the type map[string]interface {}, expected int64'
      reason: Invalid
      details:
        name: r5
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: 0: .spec.replicas accessor error: map[a:1] is of the type map[string]interface {}, expected int64'
          field: .spec.replicas
      code: 422
- id: r6
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things
  body:
    apiVersion: ${id}.example.com/v1
    kind: Thing
    metadata:
      name: r6
    spec:
      replicas:
      - 1
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "r6" is invalid: .spec.replicas: Invalid value: 0: .spec.replicas accessor error: [1] is of the type []interface {}, expected int64'
      reason: Invalid
      details:
        name: r6
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: 0: .spec.replicas accessor error: [1] is of the type []interface {}, expected int64'
          field: .spec.replicas
      code: 422
- id: r7
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things
  body:
    apiVersion: ${id}.example.com/v1
    kind: Thing
    metadata:
      name: r7
    spec:
      replicas: null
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
        name: r7
        namespace: <ns>
        resourceVersion: <rv:3>
        uid: <uid:2>
      spec: {}
- id: r8
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things
  body:
    apiVersion: ${id}.example.com/v1
    kind: Thing
    metadata:
      name: r8
    spec:
      replicas: 5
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
              f:replicas: {}
          manager: golden
          operation: Update
          time: <time>
        name: r8
        namespace: <ns>
        resourceVersion: <rv:4>
        uid: <uid:3>
      spec:
        replicas: 5
- id: nospec
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things
  body:
    apiVersion: ${id}.example.com/v1
    kind: Thing
    metadata:
      name: nospec
    spec: text
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "nospec" is invalid: [spec: Invalid value: "string": spec in body must be of type object: "string", .spec.replicas: Invalid value: 0: .spec.replicas accessor error:
        text is of the type string, expected map[string]interface{}]'
      reason: Invalid
      details:
        name: nospec
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueTypeInvalid
          message: 'Invalid value: "string": spec in body must be of type object: "string"'
          field: spec
        - reason: FieldValueInvalid
          message: 'Invalid value: 0: .spec.replicas accessor error: text is of the type string, expected map[string]interface{}'
          field: .spec.replicas
      code: 422
- id: s0
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/things/r8/status
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      replicas: -1
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "r8" is invalid: .status.replicas: Invalid value: -1: should be a non-negative integer'
      reason: Invalid
      details:
        name: r8
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: -1: should be a non-negative integer'
          field: .status.replicas
      code: 422
- id: s1
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/things/r8/status
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      replicas: x
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "r8" is invalid: .status.replicas: Invalid value: 0: .status.replicas accessor error: x is of the type string, expected int64'
      reason: Invalid
      details:
        name: r8
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: 0: .status.replicas accessor error: x is of the type string, expected int64'
          field: .status.replicas
      code: 422
- id: s2
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/things/r8/status
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      selector: 5
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "r8" is invalid: .status.selector: Invalid value: "": .status.selector accessor error: 5 is of the type int64, expected string'
      reason: Invalid
      details:
        name: r8
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "": .status.selector accessor error: 5 is of the type int64, expected string'
          field: .status.selector
      code: 422
- id: s3
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/things/r8/status
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      selector:
        a: 1
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "r8" is invalid: .status.selector: Invalid value: "": .status.selector accessor error: map[a:1] is of the type map[string]interface {}, expected string'
      reason: Invalid
      details:
        name: r8
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "": .status.selector accessor error: map[a:1] is of the type map[string]interface {}, expected string'
          field: .status.selector
      code: 422
- id: s4
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/things/r8/status
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      replicas: 3000000000
      selector: true
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "r8" is invalid: [.status.replicas: Invalid value: 3000000000: should be less than or equal to 2147483647, .status.selector: Invalid value: "": .status.selector accessor
        error: true is of the type bool, expected string]'
      reason: Invalid
      details:
        name: r8
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: 3000000000: should be less than or equal to 2147483647'
          field: .status.replicas
        - reason: FieldValueInvalid
          message: 'Invalid value: "": .status.selector accessor error: true is of the type bool, expected string'
          field: .status.selector
      code: 422
finally:
- DELETE /apis/apiextensions.k8s.io/v1/customresourcedefinitions/things.${id}.example.com
