about: 'A dry run takes no node ports: it shows some beyond the range, and refuses only those that are taken.'
steps:
- id: shown
  do: POST /api/v1/namespaces/${ns}/services?dryRun=All
  body:
    metadata:
      name: a
    spec:
      type: NodePort
      ports:
      - name: p0
        port: 80
      - name: p1
        port: 81
  pick:
  - message
  - code
  - spec.ports[].nodePort
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      message: null
      code: null
      spec.ports[].nodePort:
      - <port:1>
      - <port:2>
- id: again
  do: POST /api/v1/namespaces/${ns}/services?dryRun=All
  body:
    metadata:
      name: a
    spec:
      type: NodePort
      ports:
      - name: p0
        port: 80
  pick:
  - message
  - code
  - spec.ports[].nodePort
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      message: null
      code: null
      spec.ports[].nodePort:
      - <port:1>
- id: out-of-range
  do: POST /api/v1/namespaces/${ns}/services?dryRun=All
  body:
    metadata:
      name: a
    spec:
      type: NodePort
      ports:
      - name: p0
        port: 80
        nodePort: 80
  pick:
  - message
  - code
  - spec.ports[].nodePort
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      message: null
      code: null
      spec.ports[].nodePort:
      - 80
- id: out-of-range-for-real
  do: POST /api/v1/namespaces/${ns}/services
  body:
    metadata:
      name: a
    spec:
      type: NodePort
      ports:
      - name: p0
        port: 80
        nodePort: 80
  pick:
  - message
  - code
  - spec.ports[].nodePort
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      message: 'Service "a" is invalid: spec.ports[0].nodePort: Invalid value: 80: provided port is not in the valid range. The range of valid
        ports is 30000-32767'
      code: 422
      spec.ports[].nodePort: null
- id: next-to-a-named-one
  do: POST /api/v1/namespaces/${ns}/services?dryRun=All
  body:
    metadata:
      name: a
    spec:
      type: NodePort
      ports:
      - name: p0
        port: 80
        nodePort: 30069
      - name: p1
        port: 81
  pick:
  - message
  - code
  - spec.ports[].nodePort
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      message: null
      code: null
      spec.ports[].nodePort:
      - 30069
      - <port:3>
- id: taken
  do: POST /api/v1/namespaces/${ns}/services
  body:
    metadata:
      name: b
    spec:
      type: NodePort
      ports:
      - name: p0
        port: 80
        nodePort: 30068
  pick:
  - message
  - code
  - spec.ports[].nodePort
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      message: null
      code: null
      spec.ports[].nodePort:
      - 30068
- id: is-taken
  do: POST /api/v1/namespaces/${ns}/services?dryRun=All
  body:
    metadata:
      name: a
    spec:
      type: NodePort
      ports:
      - name: p0
        port: 80
        nodePort: 30068
  pick:
  - message
  - code
  - spec.ports[].nodePort
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      message: 'Service "a" is invalid: spec.ports[0].nodePort: Invalid value: 30068: provided port is already allocated'
      code: 422
      spec.ports[].nodePort: null
- id: update
  do: PATCH /api/v1/namespaces/${ns}/services/b?dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      ports:
      - name: p0
        port: 80
      - name: new
        port: 81
  pick:
  - message
  - code
  - spec.ports[].nodePort
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      message: null
      code: null
      spec.ports[].nodePort:
      - 30068
      - <port:1>
- id: update-named
  do: PATCH /api/v1/namespaces/${ns}/services/b?dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      ports:
      - name: p0
        port: 80
        nodePort: 30068
      - name: new
        port: 81
        nodePort: 30068
  pick:
  - message
  - code
  - spec.ports[].nodePort
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      message: 'Service "b" is invalid: spec.ports[1].nodePort: Duplicate value: 30068'
      code: 422
      spec.ports[].nodePort: null
- id: kept
  do: GET /api/v1/namespaces/${ns}/services/b
  pick:
  - message
  - code
  - spec.ports[].nodePort
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      message: null
      code: null
      spec.ports[].nodePort:
      - 30068
