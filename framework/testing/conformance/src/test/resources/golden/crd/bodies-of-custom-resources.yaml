about: Bodies that are no custom resource, or another, or whose metadata cannot be read; in JSON and YAML, with each field validation.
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
                  n:
                    type: integer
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
- id: kind-missing-strict
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1"}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type Thing): Object ''Kind'' is missing in ''{"apiVersion":"<id>.example.com/v1"}''
        ({"apiVersion":"<id>.exampl ...)'
      reason: BadRequest
      code: 400
- id: kind-missing-warn
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Warn
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1"}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type Thing): Object ''Kind'' is missing in ''{"apiVersion":"<id>.example.com/v1"}''
        ({"apiVersion":"<id>.exampl ...)'
      reason: BadRequest
      code: 400
- id: version-missing-strict
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"kind":"Thing"}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: the API version in the data () does not match the expected API version (<id>.example.com/v1)
      reason: BadRequest
      code: 400
- id: version-missing-warn
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Warn
  headers:
    Content-Type: application/json
  text: '{"kind":"Thing"}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: the API version in the data () does not match the expected API version (<id>.example.com/v1)
      reason: BadRequest
      code: 400
- id: version-missing-ignore
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Ignore
  headers:
    Content-Type: application/json
  text: '{"kind":"Thing"}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: the API version in the data () does not match the expected API version (<id>.example.com/v1)
      reason: BadRequest
      code: 400
- id: other-kind-no-version-strict
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"kind":"ConfigMap"}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: the API version in the data () does not match the expected API version (<id>.example.com/v1)
      reason: BadRequest
      code: 400
- id: other-kind-no-version-warn
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Warn
  headers:
    Content-Type: application/json
  text: '{"kind":"ConfigMap"}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: the API version in the data () does not match the expected API version (<id>.example.com/v1)
      reason: BadRequest
      code: 400
- id: other-kind-no-version-ignore
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Ignore
  headers:
    Content-Type: application/json
  text: '{"kind":"ConfigMap"}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: the API version in the data () does not match the expected API version (<id>.example.com/v1)
      reason: BadRequest
      code: 400
- id: kind-number-strict
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":5}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type Thing): couldn''t get version/kind; json parse error: json: cannot unmarshal
        number into Go struct field .kind of type string ({"apiVersion":"<id>.exampl ...)'
      reason: BadRequest
      code: 400
- id: kind-number-warn
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Warn
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":5}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type Thing): couldn''t get version/kind; json parse error: json: cannot unmarshal
        number into Go struct field .kind of type string ({"apiVersion":"<id>.exampl ...)'
      reason: BadRequest
      code: 400
- id: kind-number-ignore
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Ignore
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":5}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type Thing): couldn''t get version/kind; json parse error: json: cannot unmarshal
        number into Go struct field .kind of type string ({"apiVersion":"<id>.exampl ...)'
      reason: BadRequest
      code: 400
- id: version-list-strict
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":[],"kind":"Thing"}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type Thing): couldn''t get version/kind; json parse error: json: cannot unmarshal
        array into Go struct field .apiVersion of type string ({"apiVersion":[],"kind":"Thing ...)'
      reason: BadRequest
      code: 400
- id: version-list-warn
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Warn
  headers:
    Content-Type: application/json
  text: '{"apiVersion":[],"kind":"Thing"}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type Thing): couldn''t get version/kind; json parse error: json: cannot unmarshal
        array into Go struct field .apiVersion of type string ({"apiVersion":[],"kind":"Thing ...)'
      reason: BadRequest
      code: 400
- id: version-list-ignore
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Ignore
  headers:
    Content-Type: application/json
  text: '{"apiVersion":[],"kind":"Thing"}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type Thing): couldn''t get version/kind; json parse error: json: cannot unmarshal
        array into Go struct field .apiVersion of type string ({"apiVersion":[],"kind":"Thing ...)'
      reason: BadRequest
      code: 400
- id: version-grammar-strict
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"a/b/c","kind":"Thing"}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type Thing): unexpected GroupVersion string: a/b/c ({"apiVersion":"a/b/c","kind":"
        ...)'
      reason: BadRequest
      code: 400
- id: version-grammar-warn
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Warn
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"a/b/c","kind":"Thing"}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type Thing): unexpected GroupVersion string: a/b/c ({"apiVersion":"a/b/c","kind":"
        ...)'
      reason: BadRequest
      code: 400
- id: version-grammar-ignore
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Ignore
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"a/b/c","kind":"Thing"}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type Thing): unexpected GroupVersion string: a/b/c ({"apiVersion":"a/b/c","kind":"
        ...)'
      reason: BadRequest
      code: 400
- id: version-unknown-strict
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v2","kind":"Thing","metadata":{"name":"a"}}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: the API version in the data (<id>.example.com/v2) does not match the expected API version (<id>.example.com/v1)
      reason: BadRequest
      code: 400
- id: version-unknown-warn
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Warn
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v2","kind":"Thing","metadata":{"name":"a"}}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: the API version in the data (<id>.example.com/v2) does not match the expected API version (<id>.example.com/v1)
      reason: BadRequest
      code: 400
- id: version-unknown-ignore
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Ignore
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v2","kind":"Thing","metadata":{"name":"a"}}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: the API version in the data (<id>.example.com/v2) does not match the expected API version (<id>.example.com/v1)
      reason: BadRequest
      code: 400
- id: list-kind-strict
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"ThingList","items":[]}'
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ThingList.<id>.example.com "" is invalid: kind: Invalid value: "ThingList": must be Thing'
      reason: Invalid
      details:
        group: <id>.example.com
        kind: ThingList
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "ThingList": must be Thing'
          field: kind
      code: 422
- id: list-kind-warn
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Warn
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"ThingList","items":[]}'
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ThingList.<id>.example.com "" is invalid: kind: Invalid value: "ThingList": must be Thing'
      reason: Invalid
      details:
        group: <id>.example.com
        kind: ThingList
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "ThingList": must be Thing'
          field: kind
      code: 422
- id: list-kind-ignore
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Ignore
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"ThingList","items":[]}'
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ThingList.<id>.example.com "" is invalid: kind: Invalid value: "ThingList": must be Thing'
      reason: Invalid
      details:
        group: <id>.example.com
        kind: ThingList
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "ThingList": must be Thing'
          field: kind
      code: 422
- id: other-kind-strict
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Other","metadata":{"name":"a"},"foo":1}'
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Other.<id>.example.com "a" is invalid: kind: Invalid value: "Other": must be Thing'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Other
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "Other": must be Thing'
          field: kind
      code: 422
- id: other-kind-warn
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Warn
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Other","metadata":{"name":"a"},"foo":1}'
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Other.<id>.example.com "a" is invalid: kind: Invalid value: "Other": must be Thing'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Other
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "Other": must be Thing'
          field: kind
      code: 422
- id: other-kind-ignore
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Ignore
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Other","metadata":{"name":"a"},"foo":1}'
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Other.<id>.example.com "a" is invalid: kind: Invalid value: "Other": must be Thing'
      reason: Invalid
      details:
        name: a
        group: <id>.example.com
        kind: Other
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "Other": must be Thing'
          field: kind
      code: 422
- id: metadata-number-strict
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":5}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing in version "v1" cannot be handled as a Thing: json: cannot unmarshal number into Go value of type v1.ObjectMeta'
      reason: BadRequest
      code: 400
- id: metadata-number-warn
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Warn
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":5}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing in version "v1" cannot be handled as a Thing: json: cannot unmarshal number into Go value of type v1.ObjectMeta'
      reason: BadRequest
      code: 400
- id: metadata-number-ignore
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Ignore
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":5}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing in version "v1" cannot be handled as a Thing: json: cannot unmarshal number into Go value of type v1.ObjectMeta'
      reason: BadRequest
      code: 400
- id: metadata-name-strict
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":5}}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing in version "v1" cannot be handled as a Thing: json: cannot unmarshal number into Go struct field ObjectMeta.name of type
        string'
      reason: BadRequest
      code: 400
- id: metadata-name-warn
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Warn
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":5}}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing in version "v1" cannot be handled as a Thing: json: cannot unmarshal number into Go struct field ObjectMeta.name of type
        string'
      reason: BadRequest
      code: 400
- id: metadata-name-ignore
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Ignore
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":5}}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing in version "v1" cannot be handled as a Thing: json: cannot unmarshal number into Go struct field ObjectMeta.name of type
        string'
      reason: BadRequest
      code: 400
- id: metadata-label-strict
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a","labels":{"x":5}}}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing in version "v1" cannot be handled as a Thing: json: cannot unmarshal number into Go struct field ObjectMeta.labels of type
        string'
      reason: BadRequest
      code: 400
- id: metadata-label-warn
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Warn
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a","labels":{"x":5}}}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing in version "v1" cannot be handled as a Thing: json: cannot unmarshal number into Go struct field ObjectMeta.labels of type
        string'
      reason: BadRequest
      code: 400
- id: metadata-label-ignore
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Ignore
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a","labels":{"x":5}}}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing in version "v1" cannot be handled as a Thing: json: cannot unmarshal number into Go struct field ObjectMeta.labels of type
        string'
      reason: BadRequest
      code: 400
- id: metadata-labels-strict
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a","labels":"x"}}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing in version "v1" cannot be handled as a Thing: json: cannot unmarshal string into Go struct field ObjectMeta.labels of type
        map[string]string'
      reason: BadRequest
      code: 400
- id: metadata-labels-warn
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Warn
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a","labels":"x"}}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing in version "v1" cannot be handled as a Thing: json: cannot unmarshal string into Go struct field ObjectMeta.labels of type
        map[string]string'
      reason: BadRequest
      code: 400
- id: metadata-labels-ignore
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Ignore
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a","labels":"x"}}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing in version "v1" cannot be handled as a Thing: json: cannot unmarshal string into Go struct field ObjectMeta.labels of type
        map[string]string'
      reason: BadRequest
      code: 400
- id: metadata-owner-strict
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a","ownerReferences":[{"controller":"x"}]}}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing in version "v1" cannot be handled as a Thing: json: cannot unmarshal string into Go struct field OwnerReference.ownerReferences.controller
        of type bool'
      reason: BadRequest
      code: 400
- id: metadata-owner-warn
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Warn
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a","ownerReferences":[{"controller":"x"}]}}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing in version "v1" cannot be handled as a Thing: json: cannot unmarshal string into Go struct field OwnerReference.ownerReferences.controller
        of type bool'
      reason: BadRequest
      code: 400
- id: metadata-owner-ignore
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Ignore
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a","ownerReferences":[{"controller":"x"}]}}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing in version "v1" cannot be handled as a Thing: json: cannot unmarshal string into Go struct field OwnerReference.ownerReferences.controller
        of type bool'
      reason: BadRequest
      code: 400
- id: metadata-unknown-strict
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a","foo":1},"bar":2}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Thing in version "v1" cannot be handled as a Thing: strict decoding error: unknown field "metadata.foo", unknown field "bar"'
      reason: BadRequest
      code: 400
- id: metadata-unknown-warn
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Warn
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a","foo":1},"bar":2}'
  answer:
    code: 201
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"metadata.foo\""
      - 299 - "unknown field \"bar\""
    body:
      apiVersion: <id>.example.com/v1
      kind: Thing
      metadata:
        creationTimestamp: <time>
        generation: 1
        name: a
        namespace: <ns>
        uid: <uid:2>
- id: metadata-unknown-ignore
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Ignore
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing","metadata":{"name":"a","foo":1},"bar":2}'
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
        name: a
        namespace: <ns>
        uid: <uid:3>
- id: number-strict
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '5'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type Thing): couldn''t get version/kind; json parse error: json: cannot unmarshal
        number into Go value of type struct { APIVersion string "json:\"apiVersion,omitempty\""; Kind string "json:\"kind,omitempty\"" } (35)'
      reason: BadRequest
      code: 400
- id: text-strict
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '"x"'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type Thing): couldn''t get version/kind; json parse error: json: cannot unmarshal
        string into Go value of type struct { APIVersion string "json:\"apiVersion,omitempty\""; Kind string "json:\"kind,omitempty\"" } (227822)'
      reason: BadRequest
      code: 400
- id: list-strict
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '[]'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type Thing): couldn''t get version/kind; json parse error: json: cannot unmarshal
        array into Go value of type struct { APIVersion string "json:\"apiVersion,omitempty\""; Kind string "json:\"kind,omitempty\"" } (5b5d)'
      reason: BadRequest
      code: 400
- id: null-strict
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: 'null'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type Thing): Object ''Kind'' is missing in ''null'' (6e756c6c)'
      reason: BadRequest
      code: 400
- id: null-warn
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Warn
  headers:
    Content-Type: application/json
  text: 'null'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type Thing): Object ''Kind'' is missing in ''null'' (6e756c6c)'
      reason: BadRequest
      code: 400
- id: true-strict
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: 'true'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type Thing): couldn''t get version/kind; json parse error: json: cannot unmarshal
        bool into Go value of type struct { APIVersion string "json:\"apiVersion,omitempty\""; Kind string "json:\"kind,omitempty\"" } (74727565)'
      reason: BadRequest
      code: 400
- id: broken-strict
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: '{"apiVersion":"${id}.example.com/v1","kind":"Thing",'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type Thing): couldn''t get version/kind; json parse error: unexpected end of JSON
        input ({"apiVersion":"<id>.exampl ...)'
      reason: BadRequest
      code: 400
- id: mark-strict
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/json
  text: "\uFEFF{}"
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type Thing): couldn''t get version/kind; json parse error: invalid character ''ï'' looking for beginning of value (efbbbf7b7d)'
      reason: BadRequest
      code: 400
- id: yaml-kind
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/yaml
  text: |
    kind: yes
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type Thing): couldn''t get version/kind; json parse error: json: cannot unmarshal
        bool into Go struct field .kind of type string (6b696e643a207965730a)'
      reason: BadRequest
      code: 400
- id: yaml-version
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/yaml
  text: |
    apiVersion: 5
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type Thing): couldn''t get version/kind; json parse error: json: cannot unmarshal
        number into Go struct field .apiVersion of type string (61706956657273696f6e3a20350a)'
      reason: BadRequest
      code: 400
- id: yaml-list
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/yaml
  text: |
    - a
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type Thing): couldn''t get version/kind; json parse error: json: cannot unmarshal
        array into Go value of type struct { APIVersion string "json:\"apiVersion,omitempty\""; Kind string "json:\"kind,omitempty\"" } (2d20610a)'
      reason: BadRequest
      code: 400
- id: yaml-empty
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/yaml
  text: ''
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type Thing): Object ''Kind'' is missing in '''' (<empty>)'
      reason: BadRequest
      code: 400
- id: yaml-comment
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/yaml
  text: |
    #only
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: |-
        the object provided is unrecognized (must be of type Thing): Object 'Kind' is missing in '#only
        ' (236f6e6c790a)
      reason: BadRequest
      code: 400
- id: yaml-twice
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/things?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/yaml
  text: |
    apiVersion: ${id}.example.com/v1
    kind: Thing
    metadata: {name: a}
    spec:
      n: 1
      n: 2
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: |-
        Thing in version "v1" cannot be handled as a Thing: strict decoding error: yaml: unmarshal errors:
          line 6: key false already set in map, unknown field "spec.false"
      reason: BadRequest
      code: 400
finally:
- DELETE /apis/apiextensions.k8s.io/v1/customresourcedefinitions/things.${id}.example.com
