about: 'How numbers stand in complaints about limits and enumerations: integers plainly, others with an exponent from a million on.'
needs:
- crd
steps:
- id: crd
  do: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  pick:
  - kind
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
                    type: number
                    maximum: 10000000
                  b:
                    type: integer
                    minimum: 1000000000
                  c:
                    type: number
                    multipleOf: 2000000
                  d:
                    type: number
                    maximum: 1.0e-05
                  e:
                    type: number
                    enum:
                    - 1000000
                    - 2.5
                    - 1.0e+21
                  f:
                    type: number
                    maximum: 1234567.5
                  g:
                    type: integer
                    enum:
                    - 1000000
                    - 5
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: CustomResourceDefinition
- id: up
  do: GET /apis/${id}.example.com/v1/namespaces/${ns}/things
  until:
    code: 200
  pick:
  - kind
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: ThingList
- id: n0
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a"},"spec":{"a":20000000}}'
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "a" is invalid: spec.a: Invalid value: 20000000: spec.a in body should be less than or equal to 10000000'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: 20000000: spec.a in body should be less than or equal to 10000000'
          field: spec.a
      code: 422
- id: n1
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a"},"spec":{"a":20000000.5}}'
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "a" is invalid: spec.a: Invalid value: 2.00000005e+07: spec.a in body should be less than or equal to 1e+07'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: 2.00000005e+07: spec.a in body should be less than or equal to 1e+07'
          field: spec.a
      code: 422
- id: n2
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a"},"spec":{"a":1e20}}'
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "a" is invalid: spec.a: Invalid value: 1e+20: spec.a in body should be less than or equal to 1e+07'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: 1e+20: spec.a in body should be less than or equal to 1e+07'
          field: spec.a
      code: 422
- id: n3
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a"},"spec":{"b":5}}'
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "a" is invalid: spec.b: Invalid value: 5: spec.b in body should be greater than or equal to 1000000000'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: 5: spec.b in body should be greater than or equal to 1000000000'
          field: spec.b
      code: 422
- id: n4
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a"},"spec":{"b":1.5}}'
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "a" is invalid: [spec.b: Invalid value: "number": spec.b in body must be of type integer: "number", <nil>:
        Invalid value: "": Checked value must be of type integer (default format) in spec.b, spec.b: Invalid value: 1.5: spec.b in body should
        be greater than or equal to 1e+09]'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueTypeInvalid
          message: 'Invalid value: "number": spec.b in body must be of type integer: "number"'
          field: spec.b
        - reason: FieldValueInvalid
          message: 'Invalid value: "": Checked value must be of type integer (default format) in spec.b'
          field: <nil>
        - reason: FieldValueInvalid
          message: 'Invalid value: 1.5: spec.b in body should be greater than or equal to 1e+09'
          field: spec.b
      code: 422
- id: n5
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a"},"spec":{"b":1e3}}'
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "a" is invalid: spec.b: Invalid value: 1000: spec.b in body should be greater than or equal to 1e+09'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: 1000: spec.b in body should be greater than or equal to 1e+09'
          field: spec.b
      code: 422
- id: n6
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a"},"spec":{"c":3000000}}'
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "a" is invalid: spec.c: Invalid value: 3000000: spec.c in body should be a multiple of 2000000'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: 3000000: spec.c in body should be a multiple of 2000000'
          field: spec.c
      code: 422
- id: n7
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a"},"spec":{"c":1.5}}'
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "a" is invalid: spec.c: Invalid value: 1.5: spec.c in body should be a multiple of 2e+06'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: 1.5: spec.c in body should be a multiple of 2e+06'
          field: spec.c
      code: 422
- id: n8
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a"},"spec":{"d":0.5}}'
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "a" is invalid: spec.d: Invalid value: 0.5: spec.d in body should be less than or equal to 1e-05'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: 0.5: spec.d in body should be less than or equal to 1e-05'
          field: spec.d
      code: 422
- id: n9
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a"},"spec":{"d":1e-4}}'
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "a" is invalid: spec.d: Invalid value: 0.0001: spec.d in body should be less than or equal to 1e-05'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: 0.0001: spec.d in body should be less than or equal to 1e-05'
          field: spec.d
      code: 422
- id: n10
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a"},"spec":{"e":3000000}}'
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "a" is invalid: spec.e: Unsupported value: 3000000: supported values: "1000000", "2.5", "1e+21"'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: 3000000: supported values: "1000000", "2.5", "1e+21"'
          field: spec.e
      code: 422
- id: n11
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a"},"spec":{"e":2.50001}}'
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "a" is invalid: spec.e: Unsupported value: 2.50001: supported values: "1000000", "2.5", "1e+21"'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: 2.50001: supported values: "1000000", "2.5", "1e+21"'
          field: spec.e
      code: 422
- id: n12
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a"},"spec":{"e":"x"}}'
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "a" is invalid: [spec.e: Invalid value: "string": spec.e in body must be of type number: "string", spec.e:
        Unsupported value: "x": supported values: "1000000", "2.5", "1e+21"]'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueTypeInvalid
          message: 'Invalid value: "string": spec.e in body must be of type number: "string"'
          field: spec.e
        - reason: FieldValueNotSupported
          message: 'Unsupported value: "x": supported values: "1000000", "2.5", "1e+21"'
          field: spec.e
      code: 422
- id: n13
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a"},"spec":{"f":1e22}}'
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "a" is invalid: spec.f: Invalid value: 1e+22: spec.f in body should be less than or equal to 1.2345675e+06'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: 1e+22: spec.f in body should be less than or equal to 1.2345675e+06'
          field: spec.f
      code: 422
- id: n14
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a"},"spec":{"f":1234568}}'
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "a" is invalid: spec.f: Invalid value: 1234568: spec.f in body should be less than or equal to 1234567'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: 1234568: spec.f in body should be less than or equal to 1234567'
          field: spec.f
      code: 422
- id: n15
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a"},"spec":{"g":6}}'
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "a" is invalid: spec.g: Unsupported value: 6: supported values: "1000000", "5"'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: 6: supported values: "1000000", "5"'
          field: spec.g
      code: 422
- id: n16
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a"},"spec":{"g":1e7}}'
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing.<id>.example.com "a" is invalid: spec.g: Unsupported value: 1e+07: supported values: "1000000", "5"'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Thing
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: 1e+07: supported values: "1000000", "5"'
          field: spec.g
      code: 422
finally:
- DELETE /apis/apiextensions.k8s.io/v1/customresourcedefinitions/things.${id}.example.com
