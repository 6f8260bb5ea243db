about: What is no YAML is refused with the reader's words and lines.
steps:
- id: two-colons
  do: POST /api/v1/namespaces/${ns}/configmaps
  headers:
    Content-Type: application/yaml
  text: 'a: b: c'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: mapping values are not allowed in this context (613a20623a2063)'
      reason: BadRequest
      code: 400
- id: two-colons-later
  do: POST /api/v1/namespaces/${ns}/configmaps
  headers:
    Content-Type: application/yaml
  text: |-
    x: 1
    a: b: c
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: line 2: mapping values are not allowed in this context
        (783a20310a613a20623a2063)'
      reason: BadRequest
      code: 400
- id: tab-after-text
  do: POST /api/v1/namespaces/${ns}/configmaps
  headers:
    Content-Type: application/yaml
  text: "apiVersion: v1\n\tkind: x"
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: line 2: found a tab character that violates indentation
        (61706956657273696f6e3a2076310a096b696e643a2078)'
      reason: BadRequest
      code: 400
- id: tab-after-colon
  do: POST /api/v1/namespaces/${ns}/configmaps
  headers:
    Content-Type: application/yaml
  text: "x:\n\ty: 1"
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: line 2: found character that cannot start any token (783a0a09793a2031)'
      reason: BadRequest
      code: 400
- id: tab-first
  do: POST /api/v1/namespaces/${ns}/configmaps
  headers:
    Content-Type: application/yaml
  text: "\tx: 1"
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: found character that cannot start any token (09783a2031)'
      reason: BadRequest
      code: 400
- id: tab-in-block
  do: POST /api/v1/namespaces/${ns}/configmaps
  headers:
    Content-Type: application/yaml
  text: "a: |\n\tx"
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: line 2: found a tab character where an indentation space
        is expected (613a207c0a0978)'
      reason: BadRequest
      code: 400
- id: at-sign
  do: POST /api/v1/namespaces/${ns}/configmaps
  headers:
    Content-Type: application/yaml
  text: 'x: @a'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: found character that cannot start any token (783a204061)'
      reason: BadRequest
      code: 400
- id: open-map
  do: POST /api/v1/namespaces/${ns}/configmaps
  headers:
    Content-Type: application/yaml
  text: 'x: {a'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: line 1: did not find expected '','' or ''}'' (783a207b61)'
      reason: BadRequest
      code: 400
- id: wrong-bracket
  do: POST /api/v1/namespaces/${ns}/configmaps
  headers:
    Content-Type: application/yaml
  text: |-
    x: 1
    y: [1}
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: line 1: did not find expected '','' or '']'' (783a20310a793a205b317d)'
      reason: BadRequest
      code: 400
- id: no-content
  do: POST /api/v1/namespaces/${ns}/configmaps
  headers:
    Content-Type: application/yaml
  text: |-
    x: 1
    y: }
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: line 1: did not find expected node content (783a20310a793a207d)'
      reason: BadRequest
      code: 400
- id: unknown-anchor
  do: POST /api/v1/namespaces/${ns}/configmaps
  headers:
    Content-Type: application/yaml
  text: 'x: *nope'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: unknown anchor ''nope'' referenced (783a202a6e6f7065)'
      reason: BadRequest
      code: 400
- id: own-anchor
  do: POST /api/v1/namespaces/${ns}/configmaps
  headers:
    Content-Type: application/yaml
  text: 'a: &x [*x]'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: anchor ''x'' value contains itself (613a202678205b2a785d)'
      reason: BadRequest
      code: 400
- id: list-then-map
  do: POST /api/v1/namespaces/${ns}/configmaps
  headers:
    Content-Type: application/yaml
  text: |-
    - a
    b: 1
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: line 1: did not find expected ''-'' indicator (2d20610a623a2031)'
      reason: BadRequest
      code: 400
- id: indented
  do: POST /api/v1/namespaces/${ns}/configmaps
  headers:
    Content-Type: application/yaml
  text: |-
    a: 1
     b: 2
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: line 2: mapping values are not allowed in this context
        (613a20310a20623a2032)'
      reason: BadRequest
      code: 400
- id: null-key
  do: POST /api/v1/namespaces/${ns}/configmaps
  headers:
    Content-Type: application/yaml
  text: 'null: 1'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): unsupported map key of type: %!s(<nil>), key: <nil>, value: 1
        (6e756c6c3a2031)'
      reason: BadRequest
      code: 400
- id: list-key
  do: POST /api/v1/namespaces/${ns}/configmaps
  headers:
    Content-Type: application/yaml
  text: '[1]: 2'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: invalid map key: []interface {}{1} (5b315d3a2032)'
      reason: BadRequest
      code: 400
- id: map-key
  do: POST /api/v1/namespaces/${ns}/configmaps
  headers:
    Content-Type: application/yaml
  text: '{a: 1}: b'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: invalid map key: map[interface {}]interface {}{"a":1} ({a:
        1}: b)'
      reason: BadRequest
      code: 400
- id: no-number
  do: POST /api/v1/namespaces/${ns}/configmaps
  headers:
    Content-Type: application/yaml
  text: 'a: !!int x'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: cannot decode !!str `x` as a !!int (613a202121696e742078)'
      reason: BadRequest
      code: 400
- id: infinite
  do: POST /api/v1/namespaces/${ns}/configmaps
  headers:
    Content-Type: application/yaml
  text: 'a: .inf'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): json: unsupported value: +Inf (613a202e696e66)'
      reason: BadRequest
      code: 400
- id: no-base64
  do: POST /api/v1/namespaces/${ns}/configmaps
  headers:
    Content-Type: application/yaml
  text: 'a: !!binary "***"'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: !!binary value contains invalid base64 data (613a20212162696e61727920222a2a2a22)'
      reason: BadRequest
      code: 400
- id: bad-escape
  do: POST /api/v1/namespaces/${ns}/configmaps
  headers:
    Content-Type: application/yaml
  text: 'a: "\q"'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: found unknown escape character (613a20225c7122)'
      reason: BadRequest
      code: 400
- id: bad-hex
  do: POST /api/v1/namespaces/${ns}/configmaps
  headers:
    Content-Type: application/yaml
  text: 'a: "\u12"'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: did not find expected hexdecimal number (613a20225c75313222)'
      reason: BadRequest
      code: 400
- id: open-quote
  do: POST /api/v1/namespaces/${ns}/configmaps
  headers:
    Content-Type: application/yaml
  text: 'x: "abc'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: found unexpected end of stream (783a2022616263)'
      reason: BadRequest
      code: 400
- id: control
  do: POST /api/v1/namespaces/${ns}/configmaps
  headers:
    Content-Type: application/yaml
  text: "a: \x01"
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: control characters are not allowed (613a2001)'
      reason: BadRequest
      code: 400
- id: entries-here
  do: POST /api/v1/namespaces/${ns}/configmaps
  headers:
    Content-Type: application/yaml
  text: |
    a: - 1
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: block sequence entries are not allowed in this context
        (613a202d20310a)'
      reason: BadRequest
      code: 400
- id: directive
  do: POST /api/v1/namespaces/${ns}/configmaps
  headers:
    Content-Type: application/yaml
  text: '%'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: could not find expected directive name (25)'
      reason: BadRequest
      code: 400
- id: tag-handle
  do: POST /api/v1/namespaces/${ns}/configmaps
  headers:
    Content-Type: application/yaml
  text: 'a: !x!y b'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: found undefined tag handle (613a20217821792062)'
      reason: BadRequest
      code: 400
