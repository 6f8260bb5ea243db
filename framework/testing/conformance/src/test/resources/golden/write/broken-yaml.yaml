about: Broken YAML, templates that nobody rendered, and what a kube-apiserver says to them.
steps:
- id: y0
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: 'kind: [ConfigMap'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: line 1: did not find expected '','' or '']'' (6b696e643a205b436f6e6669674d6170)'
      reason: BadRequest
      code: 400
- id: y1
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: |
    a: {b: 1
    c: 2
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: line 1: did not find expected '','' or ''}'' (613a207b623a20310a633a20320a)'
      reason: BadRequest
      code: 400
- id: y2
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: |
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
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: line 1: did not find expected ''-'' indicator (2d20610a623a20310a)'
      reason: BadRequest
      code: 400
- id: y3
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: "\ta: 1\n"
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: found character that cannot start any token (09613a20310a)'
      reason: BadRequest
      code: 400
- id: y4
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: |
    a: 'x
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
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: line 3: found unexpected end of stream (613a2027780a623a20310a)'
      reason: BadRequest
      code: 400
- id: y5
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: |
    a: "\x0g"
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: did not find expected hexdecimal number (613a20225c783067220a)'
      reason: BadRequest
      code: 400
- id: y6
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: |
    a: !<x
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: did not find the expected ''>'' (613a20213c780a)'
      reason: BadRequest
      code: 400
- id: y7
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: |
    %YAML 9.9
    ---
    a: 1
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: found incompatible YAML document (2559414d4c20392e390a2d2d2d0a613a20310a)'
      reason: BadRequest
      code: 400
- id: y8
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: |
    a: !x!y z
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: found undefined tag handle (613a2021782179207a0a)'
      reason: BadRequest
      code: 400
- id: y9
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: |
    a: %x
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: found character that cannot start any token (613a2025780a)'
      reason: BadRequest
      code: 400
- id: y10
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: |
    a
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
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: line 2: mapping values are not allowed in this context
        (610a623a20310a)'
      reason: BadRequest
      code: 400
- id: y11
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: |
    {a: 1}: 2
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
        the object provided is unrecognized (must be of type ConfigMap): yaml: invalid map key: map[interface {}]interface {}{"a":1} ({a: 1}: 2
        )
      reason: BadRequest
      code: 400
- id: y12
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: |
    a: 1
    b: [1, 2}
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: line 1: did not find expected '','' or '']'' (613a20310a623a205b312c20327d0a)'
      reason: BadRequest
      code: 400
- id: y13
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: |
    a: !!binary '%%%'
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: !!binary value contains invalid base64 data (613a20212162696e6172792027252525270a)'
      reason: BadRequest
      code: 400
- id: y14
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: |
    a: 'it''s
      ok'
    b: 'x' y
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: line 2: did not find expected key (613a202769742727730a20206f6b270a623a2027782720790a)'
      reason: BadRequest
      code: 400
- id: y15
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: |
    - - a
      -b
     - c
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: line 3: could not find expected '':'' (2d202d20610a20202d620a202d20630a)'
      reason: BadRequest
      code: 400
- id: y16
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: "a: |\n x\n\ty\n b\n"
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: line 3: found a tab character where an indentation space
        is expected (613a207c0a20780a09790a20620a)'
      reason: BadRequest
      code: 400
- id: y17
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: |
    data: {a: .nan}
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): json: unsupported value: NaN (646174613a207b613a202e6e616e7d0a)'
      reason: BadRequest
      code: 400
- id: y18
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: |
    data: [a,,b]
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: did not find expected node content (646174613a205b612c2c625d0a)'
      reason: BadRequest
      code: 400
- id: y19
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: |
    a: &a b
    c: *a d
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: line 1: did not find expected key (613a20266120620a633a202a6120640a)'
      reason: BadRequest
      code: 400
- id: y20
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: |
    a: 1
    b:
     - {x: 1,
      y: 2

      ]
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: line 5: did not find expected '','' or ''}'' (613a20310a623a0a202d207b783a20312c0a2020793a20320a0a20205d0a)'
      reason: BadRequest
      code: 400
- id: y21
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: |
    a: 1
    b:
      c:
        d: 1

       - e
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: line 5: did not find expected key (613a20310a623a0a2020633a0a20202020643a20310a0a2020202d20650a)'
      reason: BadRequest
      code: 400
- id: y22
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: |
    a: 1

    b: [

    x
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: line 5: did not find expected '','' or '']'' (613a20310a0a623a205b0a0a780a)'
      reason: BadRequest
      code: 400
- id: y23
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: |
    a: 1

    b: {x: [

    }
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: line 4: did not find expected node content (613a20310a0a623a207b783a205b0a0a7d0a)'
      reason: BadRequest
      code: 400
- id: y24
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: |+
    a: 1

    b: |x

  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: line 3: did not find expected comment or line break (613a20310a0a623a207c780a0a)'
      reason: BadRequest
      code: 400
- id: y25
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: |
    a: 1

    bcd

    e: 1
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: line 5: could not find expected '':'' (613a20310a0a6263640a0a653a20310a)'
      reason: BadRequest
      code: 400
- id: y26
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: |
    a: {{ .Values.x }}
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: invalid map key: map[interface {}]interface {}{".Values.x":interface
        {}(nil)} (613a207b7b202e56616c7565732e78207d7d0a)'
      reason: BadRequest
      code: 400
- id: y27
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: |
    {{}: 1}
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
        the object provided is unrecognized (must be of type ConfigMap): yaml: invalid map key: map[interface {}]interface {}{} ({{}: 1}
        )
      reason: BadRequest
      code: 400
- id: y28
  do: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
  headers:
    Content-Type: application/yaml
  text: |
    a: 1
    {{ b }}
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the object provided is unrecognized (must be of type ConfigMap): yaml: line 3: could not find expected '':'' (613a20310a7b7b2062207d7d0a)'
      reason: BadRequest
      code: 400
