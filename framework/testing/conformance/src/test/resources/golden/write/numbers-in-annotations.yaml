about: 'Numbers of old versions that live on as annotations: the template''s generation of a DaemonSet, and the rollback of a Deployment.'
steps:
- id: daemon-word
  do: POST /apis/apps/v1/namespaces/${ns}/daemonsets?dryRun=All
  body:
    metadata:
      name: d
      annotations:
        deprecated.daemonset.template.generation: abc
    spec:
      selector:
        matchLabels:
          a: b
      template:
        metadata:
          labels:
            a: b
        spec:
          containers:
          - name: c
            image: i
  pick:
  - metadata.annotations
  - metadata.generation
  - message
  - code
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      metadata.annotations: null
      metadata.generation: null
      message: 'DaemonSet in version "v1" cannot be handled as a DaemonSet: strconv.ParseInt: parsing "abc": invalid syntax'
      code: 400
- id: daemon-empty
  do: POST /apis/apps/v1/namespaces/${ns}/daemonsets?dryRun=All
  body:
    metadata:
      name: d
      annotations:
        deprecated.daemonset.template.generation: ''
    spec:
      selector:
        matchLabels:
          a: b
      template:
        metadata:
          labels:
            a: b
        spec:
          containers:
          - name: c
            image: i
  pick:
  - metadata.annotations
  - metadata.generation
  - message
  - code
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      metadata.annotations: null
      metadata.generation: null
      message: 'DaemonSet in version "v1" cannot be handled as a DaemonSet: strconv.ParseInt: parsing "": invalid syntax'
      code: 400
- id: daemon-fraction
  do: POST /apis/apps/v1/namespaces/${ns}/daemonsets?dryRun=All
  body:
    metadata:
      name: d
      annotations:
        deprecated.daemonset.template.generation: '1.5'
    spec:
      selector:
        matchLabels:
          a: b
      template:
        metadata:
          labels:
            a: b
        spec:
          containers:
          - name: c
            image: i
  pick:
  - metadata.annotations
  - metadata.generation
  - message
  - code
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      metadata.annotations: null
      metadata.generation: null
      message: 'DaemonSet in version "v1" cannot be handled as a DaemonSet: strconv.ParseInt: parsing "1.5": invalid syntax'
      code: 400
- id: daemon-huge
  do: POST /apis/apps/v1/namespaces/${ns}/daemonsets?dryRun=All
  body:
    metadata:
      name: d
      annotations:
        deprecated.daemonset.template.generation: '9223372036854775808'
    spec:
      selector:
        matchLabels:
          a: b
      template:
        metadata:
          labels:
            a: b
        spec:
          containers:
          - name: c
            image: i
  pick:
  - metadata.annotations
  - metadata.generation
  - message
  - code
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      metadata.annotations: null
      metadata.generation: null
      message: 'DaemonSet in version "v1" cannot be handled as a DaemonSet: strconv.ParseInt: parsing "9223372036854775808": value out of range'
      code: 400
- id: daemon-negative
  do: POST /apis/apps/v1/namespaces/${ns}/daemonsets?dryRun=All
  body:
    metadata:
      name: d
      annotations:
        deprecated.daemonset.template.generation: '-1'
    spec:
      selector:
        matchLabels:
          a: b
      template:
        metadata:
          labels:
            a: b
        spec:
          containers:
          - name: c
            image: i
  pick:
  - metadata.annotations
  - metadata.generation
  - message
  - code
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      metadata.annotations:
        deprecated.daemonset.template.generation: '1'
      metadata.generation: 1
      message: null
      code: null
- id: daemon-zero
  do: POST /apis/apps/v1/namespaces/${ns}/daemonsets?dryRun=All
  body:
    metadata:
      name: d
      annotations:
        deprecated.daemonset.template.generation: '0'
    spec:
      selector:
        matchLabels:
          a: b
      template:
        metadata:
          labels:
            a: b
        spec:
          containers:
          - name: c
            image: i
  pick:
  - metadata.annotations
  - metadata.generation
  - message
  - code
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      metadata.annotations:
        deprecated.daemonset.template.generation: '1'
      metadata.generation: 1
      message: null
      code: null
- id: daemon-seven
  do: POST /apis/apps/v1/namespaces/${ns}/daemonsets?dryRun=All
  body:
    metadata:
      name: d
      annotations:
        deprecated.daemonset.template.generation: '7'
    spec:
      selector:
        matchLabels:
          a: b
      template:
        metadata:
          labels:
            a: b
        spec:
          containers:
          - name: c
            image: i
  pick:
  - metadata.annotations
  - metadata.generation
  - message
  - code
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      metadata.annotations:
        deprecated.daemonset.template.generation: '7'
      metadata.generation: 1
      message: null
      code: null
- id: create
  do: POST /apis/apps/v1/namespaces/${ns}/daemonsets
  body:
    metadata:
      name: d
      annotations:
        deprecated.daemonset.template.generation: '5'
    spec:
      selector:
        matchLabels:
          a: b
      template:
        metadata:
          labels:
            a: b
        spec:
          containers:
          - name: c
            image: i
  pick:
  - metadata.annotations
  - metadata.generation
  - message
  - code
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      metadata.annotations:
        deprecated.daemonset.template.generation: '5'
      metadata.generation: 1
      message: null
      code: null
- id: template
  do: PATCH /apis/apps/v1/namespaces/${ns}/daemonsets/d
  headers:
    Content-Type: application/merge-patch+json
  body:
    metadata:
      annotations:
        deprecated.daemonset.template.generation: '99'
    spec:
      template:
        metadata:
          labels:
            c: d
  pick:
  - metadata.annotations
  - metadata.generation
  - message
  - code
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      metadata.annotations:
        deprecated.daemonset.template.generation: '6'
      metadata.generation: 2
      message: null
      code: null
- id: other
  do: PATCH /apis/apps/v1/namespaces/${ns}/daemonsets/d
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      minReadySeconds: 3
  pick:
  - metadata.annotations
  - metadata.generation
  - message
  - code
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      metadata.annotations:
        deprecated.daemonset.template.generation: '6'
      metadata.generation: 3
      message: null
      code: null
- id: removed
  do: PATCH /apis/apps/v1/namespaces/${ns}/daemonsets/d
  headers:
    Content-Type: application/merge-patch+json
  body:
    metadata:
      annotations: null
  pick:
  - metadata.annotations
  - metadata.generation
  - message
  - code
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      metadata.annotations:
        deprecated.daemonset.template.generation: '6'
      metadata.generation: 3
      message: null
      code: null
- id: rollback-word
  do: POST /apis/apps/v1/namespaces/${ns}/deployments?dryRun=All
  body:
    metadata:
      name: d
      annotations:
        deprecated.deployment.rollback.to: abc
    spec:
      selector:
        matchLabels:
          a: b
      template:
        metadata:
          labels:
            a: b
        spec:
          containers:
          - name: c
            image: i
  pick:
  - metadata.annotations
  - metadata.generation
  - message
  - code
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      metadata.annotations: null
      metadata.generation: null
      message: 'Deployment in version "v1" cannot be handled as a Deployment: failed to parse annotation[deprecated.deployment.rollback.to]=abc
        as int64: strconv.ParseInt: parsing "abc": invalid syntax'
      code: 400
- id: rollback
  do: POST /apis/apps/v1/namespaces/${ns}/deployments?dryRun=All
  body:
    metadata:
      name: d
      annotations:
        deprecated.deployment.rollback.to: '3'
    spec:
      selector:
        matchLabels:
          a: b
      template:
        metadata:
          labels:
            a: b
        spec:
          containers:
          - name: c
            image: i
  pick:
  - metadata.annotations
  - metadata.generation
  - message
  - code
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      metadata.annotations:
        deprecated.deployment.rollback.to: '3'
      metadata.generation: 1
      message: null
      code: null
