about: Where a watch begins, by sendInitialEvents, resourceVersion, resourceVersionMatch and bookmarks; a limit counts for nothing, continue is
  refused.
steps:
- id: a
  do: POST /api/v1/namespaces/${ns}/configmaps
  body:
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: a
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: ConfigMap
      apiVersion: v1
      metadata:
        name: a
        namespace: <ns>
        uid: <uid:1>
        resourceVersion: <rv:1>
        creationTimestamp: <time>
- id: b
  do: POST /api/v1/namespaces/${ns}/configmaps
  body:
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: b
      labels:
        x: y
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: ConfigMap
      apiVersion: v1
      metadata:
        name: b
        namespace: <ns>
        uid: <uid:2>
        resourceVersion: <rv:2>
        creationTimestamp: <time>
        labels:
          x: y
- id: w-true-nothing
  do: GET /api/v1/namespaces/${ns}/configmaps?watch=true&sendInitialEvents=true&timeoutSeconds=1
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ListOptions.meta.k8s.io "" is invalid: resourceVersionMatch: Forbidden: sendInitialEvents requires setting resourceVersionMatch
        to NotOlderThan'
      reason: Invalid
      details:
        group: meta.k8s.io
        kind: ListOptions
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: sendInitialEvents requires setting resourceVersionMatch to NotOlderThan'
          field: resourceVersionMatch
      code: 422
- id: w-true-exact
  do: GET /api/v1/namespaces/${ns}/configmaps?watch=true&sendInitialEvents=true&resourceVersionMatch=Exact&timeoutSeconds=1
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ListOptions.meta.k8s.io "" is invalid: [resourceVersionMatch: Forbidden: sendInitialEvents requires setting resourceVersionMatch
        to NotOlderThan, resourceVersionMatch: Unsupported value: "Exact": supported values: "NotOlderThan"]'
      reason: Invalid
      details:
        group: meta.k8s.io
        kind: ListOptions
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: sendInitialEvents requires setting resourceVersionMatch to NotOlderThan'
          field: resourceVersionMatch
        - reason: FieldValueNotSupported
          message: 'Unsupported value: "Exact": supported values: "NotOlderThan"'
          field: resourceVersionMatch
      code: 422
- id: w-false-notolder
  open: /api/v1/namespaces/${ns}/configmaps?watch=true&sendInitialEvents=false&resourceVersionMatch=NotOlderThan&timeoutSeconds=1
- id: s-w-false-notolder
  collect: w-false-notolder
  closed: true
  within: 15
  answer:
    events: []
    closed: true
- id: w-false
  do: GET /api/v1/namespaces/${ns}/configmaps?watch=true&sendInitialEvents=false&timeoutSeconds=1
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ListOptions.meta.k8s.io "" is invalid: resourceVersionMatch: Forbidden: sendInitialEvents requires setting resourceVersionMatch
        to NotOlderThan'
      reason: Invalid
      details:
        group: meta.k8s.io
        kind: ListOptions
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: sendInitialEvents requires setting resourceVersionMatch to NotOlderThan'
          field: resourceVersionMatch
      code: 422
- id: w-match-only
  do: GET /api/v1/namespaces/${ns}/configmaps?watch=true&resourceVersionMatch=NotOlderThan&timeoutSeconds=1
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ListOptions.meta.k8s.io "" is invalid: resourceVersionMatch: Forbidden: resourceVersionMatch is forbidden for watch unless sendInitialEvents
        is provided'
      reason: Invalid
      details:
        group: meta.k8s.io
        kind: ListOptions
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided'
          field: resourceVersionMatch
      code: 422
- id: l-true
  do: GET /api/v1/namespaces/${ns}/configmaps?sendInitialEvents=true
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ListOptions.meta.k8s.io "" is invalid: sendInitialEvents: Forbidden: sendInitialEvents is forbidden for list'
      reason: Invalid
      details:
        group: meta.k8s.io
        kind: ListOptions
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: sendInitialEvents is forbidden for list'
          field: sendInitialEvents
      code: 422
- id: l-true-match
  do: GET /api/v1/namespaces/${ns}/configmaps?sendInitialEvents=true&resourceVersionMatch=NotOlderThan
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ListOptions.meta.k8s.io "" is invalid: [resourceVersionMatch: Forbidden: resourceVersionMatch is forbidden unless resourceVersion
        is provided, sendInitialEvents: Forbidden: sendInitialEvents is forbidden for list]'
      reason: Invalid
      details:
        group: meta.k8s.io
        kind: ListOptions
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: resourceVersionMatch is forbidden unless resourceVersion is provided'
          field: resourceVersionMatch
        - reason: FieldValueForbidden
          message: 'Forbidden: sendInitialEvents is forbidden for list'
          field: sendInitialEvents
      code: 422
- id: l-false
  do: GET /api/v1/namespaces/${ns}/configmaps?sendInitialEvents=false
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ListOptions.meta.k8s.io "" is invalid: sendInitialEvents: Forbidden: sendInitialEvents is forbidden for list'
      reason: Invalid
      details:
        group: meta.k8s.io
        kind: ListOptions
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: sendInitialEvents is forbidden for list'
          field: sendInitialEvents
      code: 422
- id: w-junk
  do: GET /api/v1/namespaces/${ns}/configmaps?watch=true&sendInitialEvents=maybe&timeoutSeconds=1
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ListOptions.meta.k8s.io "" is invalid: resourceVersionMatch: Forbidden: sendInitialEvents requires setting resourceVersionMatch
        to NotOlderThan'
      reason: Invalid
      details:
        group: meta.k8s.io
        kind: ListOptions
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: sendInitialEvents requires setting resourceVersionMatch to NotOlderThan'
          field: resourceVersionMatch
      code: 422
- id: w-limit
  open: /api/v1/namespaces/${ns}/configmaps?watch=true&limit=1&timeoutSeconds=60
- id: seen-limit
  collect: w-limit
  count: 2
  answer:
    events:
    - type: ADDED
      object:
        kind: ConfigMap
        apiVersion: v1
        metadata:
          name: a
          namespace: <ns>
          uid: <uid:1>
          resourceVersion: <rv:1>
          creationTimestamp: <time>
    - type: ADDED
      object:
        kind: ConfigMap
        apiVersion: v1
        metadata:
          name: b
          namespace: <ns>
          uid: <uid:2>
          resourceVersion: <rv:2>
          creationTimestamp: <time>
          labels:
            x: y
- id: w-continue
  do: GET /api/v1/namespaces/${ns}/configmaps?watch=true&continue=abc&timeoutSeconds=1
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ListOptions.meta.k8s.io "" is invalid: resourceVersionMatch: Forbidden: resourceVersionMatch is forbidden when continue is provided'
      reason: Invalid
      details:
        group: meta.k8s.io
        kind: ListOptions
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: resourceVersionMatch is forbidden when continue is provided'
          field: resourceVersionMatch
      code: 422
- id: w-init
  open: /api/v1/namespaces/${ns}/configmaps?watch=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&timeoutSeconds=60
- id: seen-init
  collect: w-init
  count: 2
  answer:
    events:
    - type: ADDED
      object:
        kind: ConfigMap
        apiVersion: v1
        metadata:
          name: a
          namespace: <ns>
          uid: <uid:1>
          resourceVersion: <rv:1>
          creationTimestamp: <time>
    - type: ADDED
      object:
        kind: ConfigMap
        apiVersion: v1
        metadata:
          name: b
          namespace: <ns>
          uid: <uid:2>
          resourceVersion: <rv:2>
          creationTimestamp: <time>
          labels:
            x: y
- id: w-init-bm
  open: /api/v1/namespaces/${ns}/configmaps?watch=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true&resourceVersion=${a:metadata.resourceVersion}&timeoutSeconds=60
- id: seen-init-bm
  collect: w-init-bm
  count: 3
  answer:
    events:
    - type: ADDED
      object:
        kind: ConfigMap
        apiVersion: v1
        metadata:
          name: a
          namespace: <ns>
          uid: <uid:1>
          resourceVersion: <rv:1>
          creationTimestamp: <time>
    - type: ADDED
      object:
        kind: ConfigMap
        apiVersion: v1
        metadata:
          name: b
          namespace: <ns>
          uid: <uid:2>
          resourceVersion: <rv:2>
          creationTimestamp: <time>
          labels:
            x: y
    - type: BOOKMARK
      object:
        kind: ConfigMap
        apiVersion: v1
        metadata:
          resourceVersion: <rv>
          annotations:
            k8s.io/initial-events-end: 'true'
- id: w-init-sel
  open: /api/v1/namespaces/${ns}/configmaps?watch=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true&resourceVersion=0&labelSelector=x&timeoutSeconds=60
- id: seen-init-sel
  collect: w-init-sel
  count: 2
  answer:
    events:
    - type: ADDED
      object:
        kind: ConfigMap
        apiVersion: v1
        metadata:
          name: b
          namespace: <ns>
          uid: <uid:2>
          resourceVersion: <rv:2>
          creationTimestamp: <time>
          labels:
            x: y
    - type: BOOKMARK
      object:
        kind: ConfigMap
        apiVersion: v1
        metadata:
          resourceVersion: <rv>
          annotations:
            k8s.io/initial-events-end: 'true'
- id: w-init-none
  open: /api/v1/namespaces/${ns}/secrets?watch=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true&timeoutSeconds=60
- id: seen-init-none
  collect: w-init-none
  count: 1
  answer:
    events:
    - type: BOOKMARK
      object:
        kind: Secret
        apiVersion: v1
        metadata:
          resourceVersion: <rv>
          annotations:
            k8s.io/initial-events-end: 'true'
- id: w-noinit
  open: /api/v1/namespaces/${ns}/configmaps?watch=true&sendInitialEvents=false&resourceVersionMatch=NotOlderThan&timeoutSeconds=60
- id: c
  do: POST /api/v1/namespaces/${ns}/configmaps
  body:
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: c
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: ConfigMap
      apiVersion: v1
      metadata:
        name: c
        namespace: <ns>
        uid: <uid:3>
        resourceVersion: <rv:3>
        creationTimestamp: <time>
- id: seen-noinit
  collect: w-noinit
  count: 1
  answer:
    events:
    - type: ADDED
      object:
        kind: ConfigMap
        apiVersion: v1
        metadata:
          name: c
          namespace: <ns>
          uid: <uid:3>
          resourceVersion: <rv:3>
          creationTimestamp: <time>
- id: w-one
  open: /api/v1/namespaces/${ns}/configmaps/a?watch=true&timeoutSeconds=60
- id: upd
  do: PATCH /api/v1/namespaces/${ns}/configmaps/a
  headers:
    Content-Type: application/merge-patch+json
  body:
    data:
      k: v
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: ConfigMap
      apiVersion: v1
      metadata:
        name: a
        namespace: <ns>
        uid: <uid:1>
        resourceVersion: <rv:4>
        creationTimestamp: <time>
      data:
        k: v
- id: seen-one
  collect: w-one
  answer:
    events:
    - kind: ConfigMap
      apiVersion: v1
      metadata:
        name: a
        namespace: <ns>
        uid: <uid:1>
        resourceVersion: <rv:1>
        creationTimestamp: <time>
- id: w-name
  open: /api/v1/namespaces/${ns}/configmaps?watch=true&fieldSelector=metadata.name%3Da&timeoutSeconds=60
- id: seen-name
  collect: w-name
  count: 1
  answer:
    events:
    - type: ADDED
      object:
        kind: ConfigMap
        apiVersion: v1
        metadata:
          name: a
          namespace: <ns>
          uid: <uid:1>
          resourceVersion: <rv:4>
          creationTimestamp: <time>
        data:
          k: v
- id: w-rv0
  open: /api/v1/namespaces/${ns}/configmaps?watch=1&resourceVersion=0&timeoutSeconds=60
- id: seen-rv0
  collect: w-rv0
  count: 3
  answer:
    events:
    - type: ADDED
      object:
        kind: ConfigMap
        apiVersion: v1
        metadata:
          name: a
          namespace: <ns>
          uid: <uid:1>
          resourceVersion: <rv:4>
          creationTimestamp: <time>
        data:
          k: v
    - type: ADDED
      object:
        kind: ConfigMap
        apiVersion: v1
        metadata:
          name: b
          namespace: <ns>
          uid: <uid:2>
          resourceVersion: <rv:2>
          creationTimestamp: <time>
          labels:
            x: y
    - type: ADDED
      object:
        kind: ConfigMap
        apiVersion: v1
        metadata:
          name: c
          namespace: <ns>
          uid: <uid:3>
          resourceVersion: <rv:3>
          creationTimestamp: <time>
- id: w-old
  open: /api/v1/namespaces/${ns}/configmaps?watch=1&resourceVersion=${b:metadata.resourceVersion}&timeoutSeconds=60
- id: seen-old
  collect: w-old
  count: 2
  answer:
    events:
    - type: ADDED
      object:
        kind: ConfigMap
        apiVersion: v1
        metadata:
          name: c
          namespace: <ns>
          uid: <uid:3>
          resourceVersion: <rv:3>
          creationTimestamp: <time>
    - type: MODIFIED
      object:
        kind: ConfigMap
        apiVersion: v1
        metadata:
          name: a
          namespace: <ns>
          uid: <uid:1>
          resourceVersion: <rv:4>
          creationTimestamp: <time>
        data:
          k: v
- id: legacy-name
  open: /api/v1/watch/namespaces/${ns}/configmaps/a?timeoutSeconds=60
- id: seen-legacy
  collect: legacy-name
  count: 1
  answer:
    events:
    - type: ADDED
      object:
        kind: ConfigMap
        apiVersion: v1
        metadata:
          name: a
          namespace: <ns>
          uid: <uid:1>
          resourceVersion: <rv:4>
          creationTimestamp: <time>
        data:
          k: v
