about: Unfinished JSON, and kinds and versions that are no texts.
steps:
- id: t0
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/json
  text: tru
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): couldn''t get version/kind; json parse error: invalid character
        '' '' in literal true (expecting ''e'') (747275)'
      reason: BadRequest
      code: 400
- id: t1
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/json
  text: nul
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): couldn''t get version/kind; json parse error: invalid character
        '' '' in literal null (expecting ''l'') (6e756c)'
      reason: BadRequest
      code: 400
- id: t2
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/json
  text: fals
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): couldn''t get version/kind; json parse error: invalid character
        '' '' in literal false (expecting ''e'') (66616c73)'
      reason: BadRequest
      code: 400
- id: t3
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/json
  text: '1.'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): couldn''t get version/kind; json parse error: invalid character
        '' '' after decimal point in numeric literal (312e)'
      reason: BadRequest
      code: 400
- id: t4
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/json
  text: 1e
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): couldn''t get version/kind; json parse error: invalid character
        '' '' in exponent of numeric literal (3165)'
      reason: BadRequest
      code: 400
- id: t5
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/json
  text: '-'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): couldn''t get version/kind; json parse error: invalid character
        '' '' in numeric literal (2d)'
      reason: BadRequest
      code: 400
- id: t6
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/json
  text: '"\'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): couldn''t get version/kind; json parse error: invalid character
        '' '' in string escape code (225c)'
      reason: BadRequest
      code: 400
- id: t7
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/json
  text: '"\u12'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): couldn''t get version/kind; json parse error: invalid character
        '' '' in \u hexadecimal character escape (225c753132)'
      reason: BadRequest
      code: 400
- id: t8
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/json
  text: '{"a":tru'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): couldn''t get version/kind; json parse error: invalid character
        '' '' in literal true (expecting ''e'') ({"a":tru)'
      reason: BadRequest
      code: 400
- id: t9
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/json
  text: '[1,'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): couldn''t get version/kind; json parse error: unexpected end
        of JSON input (5b312c)'
      reason: BadRequest
      code: 400
- id: t10
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/json
  text: '{"a"'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): couldn''t get version/kind; json parse error: unexpected end
        of JSON input ({"a")'
      reason: BadRequest
      code: 400
- id: t11
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/json
  text: '{"a":-'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): couldn''t get version/kind; json parse error: invalid character
        '' '' in numeric literal ({"a":-)'
      reason: BadRequest
      code: 400
- id: t12
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/json
  text: '{"a":"b'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): couldn''t get version/kind; json parse error: unexpected end
        of JSON input ({"a":"b)'
      reason: BadRequest
      code: 400
- id: t13
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/json
  text: '{"kind":true}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): couldn''t get version/kind; json parse error: json: cannot unmarshal
        bool into Go struct field .kind of type string ({"kind":true})'
      reason: BadRequest
      code: 400
- id: t14
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/json
  text: '{"apiVersion":5,"kind":"ConfigMap"}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): couldn''t get version/kind; json parse error: json: cannot unmarshal
        number into Go struct field .apiVersion of type string ({"apiVersion":5,"kind":"Config ...)'
      reason: BadRequest
      code: 400
- id: t15
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/json
  text: '{"kind":["a"]}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): couldn''t get version/kind; json parse error: json: cannot unmarshal
        array into Go struct field .kind of type string ({"kind":["a"]})'
      reason: BadRequest
      code: 400
- id: t16
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/json
  text: '{"kind":"ConfigMap","kind":5}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): couldn''t get version/kind; json parse error: json: cannot unmarshal
        number into Go struct field .kind of type string ({"kind":"ConfigMap","kind":5})'
      reason: BadRequest
      code: 400
- id: t18
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/json
  text: '{"kind":"ConfigMap","apiVersion":"a/b/c"}'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): unexpected GroupVersion string: a/b/c ({"kind":"ConfigMap","apiVersio
        ...)'
      reason: BadRequest
      code: 400
