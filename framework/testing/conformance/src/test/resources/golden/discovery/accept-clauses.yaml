about: Which clause of an Accept header decides.
steps:
- id: server-version
  do: GET /api/v1/namespaces/${ns}/configmaps
  headers:
    Accept: application/json;sv=v1
  ignore: []
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: ConfigMapList
      apiVersion: v1
      metadata:
        resourceVersion: <rv>
      items: []
- id: other-server-version
  do: GET /api/v1/namespaces/${ns}/configmaps
  headers:
    Accept: application/json;sv=v2
  ignore: []
  answer:
    code: 406
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'only the following media types are accepted: application/json, application/yaml, application/vnd.kubernetes.protobuf'
      reason: NotAcceptable
      code: 406
- id: quality
  do: GET /api/v1/namespaces/${ns}/configmaps
  headers:
    Accept: application/json;q=0.1,application/yaml
  ignore:
  - text
  answer:
    code: 200
    headers:
      content-type: application/yaml
    text: <any>
- id: no-quality
  do: GET /api/v1/namespaces/${ns}/configmaps
  headers:
    Accept: application/json;q=x,application/yaml;q=0.1
  ignore:
  - text
  answer:
    code: 200
    headers:
      content-type: application/yaml
    text: <any>
- id: star-without-subtype
  do: GET /api/v1/namespaces/${ns}/configmaps
  headers:
    Accept: '*/'
  ignore: []
  answer:
    code: 406
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: |-
        406: Not Acceptable

        Available representations: application/json, application/yaml, application/vnd.kubernetes.protobuf, application/json;stream=watch, application/vnd.kubernetes.protobuf;stream=watch
      reason: NotAcceptable
      details: {}
      code: 406
- id: star
  do: GET /api/v1/namespaces/${ns}/configmaps
  headers:
    Accept: '*'
  ignore: []
  answer:
    code: 406
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: |-
        406: Not Acceptable

        Available representations: application/json, application/yaml, application/vnd.kubernetes.protobuf, application/json;stream=watch, application/vnd.kubernetes.protobuf;stream=watch
      reason: NotAcceptable
      details: {}
      code: 406
- id: more-parts
  do: GET /api/v1/namespaces/${ns}/configmaps
  headers:
    Accept: application/json/
  ignore: []
  answer:
    code: 406
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: |-
        406: Not Acceptable

        Available representations: application/json, application/yaml, application/vnd.kubernetes.protobuf, application/json;stream=watch, application/vnd.kubernetes.protobuf;stream=watch
      reason: NotAcceptable
      details: {}
      code: 406
- id: table-first
  do: GET /api/v1/namespaces/${ns}/configmaps
  headers:
    Accept: application/json;as=Table;v=v1;g=meta.k8s.io,application/json
  ignore: []
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Table
      apiVersion: meta.k8s.io/v1
      metadata:
        resourceVersion: <rv>
      columnDefinitions:
      - name: Name
        type: string
        format: name
        description: 'Name must be unique within a namespace. Is required when creating resources, although some resources may allow a client
          to request the generation of an appropriate name automatically. Name is primarily intended for creation idempotence and configuration
          definition. Cannot be updated. More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#names'
        priority: 0
      - name: Data
        type: string
        format: ''
        description: The number of data entries.
        priority: 0
      - name: Age
        type: string
        format: ''
        description: |-
          CreationTimestamp is a timestamp representing the server time when this object was created. It is not guaranteed to be set in happens-before order across separate operations. Clients may not set this value. It is represented in RFC3339 form and is in UTC.

          Populated by the system. Read-only. Null for lists. More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata
        priority: 0
      rows: []
- id: table-unknown
  do: GET /api/v1/namespaces/${ns}/configmaps
  headers:
    Accept: application/json;as=Table;v=v9;g=meta.k8s.io,application/json
  ignore: []
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: ConfigMapList
      apiVersion: v1
      metadata:
        resourceVersion: <rv>
      items: []
- id: table-of-protobuf
  do: GET /api/v1/namespaces/${ns}/configmaps
  headers:
    Accept: application/vnd.kubernetes.protobuf;as=Table;v=v1;g=meta.k8s.io,application/json;as=Table;v=v1;g=meta.k8s.io
  ignore: []
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Table
      apiVersion: meta.k8s.io/v1
      metadata:
        resourceVersion: <rv>
      columnDefinitions:
      - name: Name
        type: string
        format: name
        description: 'Name must be unique within a namespace. Is required when creating resources, although some resources may allow a client
          to request the generation of an appropriate name automatically. Name is primarily intended for creation idempotence and configuration
          definition. Cannot be updated. More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#names'
        priority: 0
      - name: Data
        type: string
        format: ''
        description: The number of data entries.
        priority: 0
      - name: Age
        type: string
        format: ''
        description: |-
          CreationTimestamp is a timestamp representing the server time when this object was created. It is not guaranteed to be set in happens-before order across separate operations. Clients may not set this value. It is represented in RFC3339 form and is in UTC.

          Populated by the system. Read-only. Null for lists. More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata
        priority: 0
      rows: []
- id: browser
  do: GET /api/v1/namespaces/${ns}/configmaps
  headers:
    Accept: text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8
  ignore: []
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: ConfigMapList
      apiVersion: v1
      metadata:
        resourceVersion: <rv>
      items: []
- id: doubled
  do: GET /api/v1/namespaces/${ns}/configmaps
  headers:
    Accept: application/json;as=Table=;v=v1;g=meta.k8s.io
  ignore: []
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Table
      apiVersion: meta.k8s.io/v1
      metadata:
        resourceVersion: <rv>
      columnDefinitions:
      - name: Name
        type: string
        format: name
        description: 'Name must be unique within a namespace. Is required when creating resources, although some resources may allow a client
          to request the generation of an appropriate name automatically. Name is primarily intended for creation idempotence and configuration
          definition. Cannot be updated. More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#names'
        priority: 0
      - name: Data
        type: string
        format: ''
        description: The number of data entries.
        priority: 0
      - name: Age
        type: string
        format: ''
        description: |-
          CreationTimestamp is a timestamp representing the server time when this object was created. It is not guaranteed to be set in happens-before order across separate operations. Clients may not set this value. It is represented in RFC3339 form and is in UTC.

          Populated by the system. Read-only. Null for lists. More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata
        priority: 0
      rows: []
