about: Every option of create, update, each kind of patch, scale and status, also those of other verbs.
steps:
- id: crd
  do: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  body:
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: boats.${id}.example.com
    spec:
      group: ${id}.example.com
      scope: Namespaced
      names:
        plural: boats
        singular: boat
        kind: Boat
        listKind: BoatList
      versions:
      - name: v1
        served: true
        storage: true
        selectableFields:
        - jsonPath: .spec.color
        - jsonPath: .spec.size
        - jsonPath: .spec.old
        subresources:
          status: {}
          scale:
            specReplicasPath: .spec.size
            statusReplicasPath: .status.size
        schema:
          openAPIV3Schema:
            type: object
            properties:
              spec:
                type: object
                properties:
                  color:
                    type: string
                  size:
                    type: integer
                  old:
                    type: boolean
                  list:
                    type: array
                    items:
                      type: string
              status:
                type: object
                properties:
                  size:
                    type: integer
  pick:
  - kind
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: CustomResourceDefinition
- id: served
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats
  until:
    code: 200
  pick:
  - kind
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
- id: b0
  do: POST /apis/${id}.example.com/v1/namespaces/default/boats
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      labels:
        n: b0
    spec:
      color: red
      size: 0
  pick:
  - kind
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: Boat
- id: create-dryrun-all
  do: POST /apis/${id}.example.com/v1/namespaces/default/boats?dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: new
      labels:
        n: new
    spec:
      color: red
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 201
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: red
      status: null
- id: update-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0?dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
      status: null
- id: merge-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
        size: 0
      status: null
- id: json-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?dryRun=All
  headers:
    Content-Type: application/json-patch+json
  body:
  - op: replace
    path: /spec/color
    value: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
        size: 0
      status: null
- id: strategic-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 415
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 415
      reason: UnsupportedMediaType
      message: 'the body of the request was in an unknown format - accepted media types include: application/json-patch+json, application/merge-patch+json,
        application/apply-patch+yaml'
      details: null
      spec: null
      status: Failure
- id: apply-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?dryRun=All
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: fieldManager: Required value: is required for apply patch'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueRequired
          message: 'Required value: is required for apply patch'
          field: fieldManager
      spec: null
      status: Failure
- id: apply-other-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?dryRun=All&fieldManager=other
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 409
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 409
      reason: Conflict
      message: 'Apply failed with 1 conflict: conflict with "golden" using <id>.example.com/v1: .spec.color'
      details:
        causes:
        - reason: FieldManagerConflict
          message: conflict with "golden" using <id>.example.com/v1
          field: .spec.color
      spec: null
      status: Failure
- id: scale-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0/scale?dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      replicas: 3
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Scale
      code: null
      reason: null
      message: null
      details: null
      spec:
        replicas: 3
      status:
        replicas: 0
- id: status-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0/status?dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: x
    status:
      size: 2
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: red
        size: 0
      status:
        size: 2
- id: create-dryrun-all-2
  do: POST /apis/${id}.example.com/v1/namespaces/default/boats?dryRun=all
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: new
      labels:
        n: new
    spec:
      color: red
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'CreateOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value: ["all"]: supported values: "All"'
      details:
        group: meta.k8s.io
        kind: CreateOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: ["all"]: supported values: "All"'
          field: dryRun
      spec: null
      status: Failure
- id: update-dryrun-all-2
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0?dryRun=all
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'UpdateOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value: ["all"]: supported values: "All"'
      details:
        group: meta.k8s.io
        kind: UpdateOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: ["all"]: supported values: "All"'
          field: dryRun
      spec: null
      status: Failure
- id: merge-dryrun-all-2
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?dryRun=all
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value: ["all"]: supported values: "All"'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: ["all"]: supported values: "All"'
          field: dryRun
      spec: null
      status: Failure
- id: json-dryrun-all-2
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?dryRun=all
  headers:
    Content-Type: application/json-patch+json
  body:
  - op: replace
    path: /spec/color
    value: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value: ["all"]: supported values: "All"'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: ["all"]: supported values: "All"'
          field: dryRun
      spec: null
      status: Failure
- id: strategic-dryrun-all-2
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?dryRun=all
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 415
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 415
      reason: UnsupportedMediaType
      message: 'the body of the request was in an unknown format - accepted media types include: application/json-patch+json, application/merge-patch+json,
        application/apply-patch+yaml'
      details: null
      spec: null
      status: Failure
- id: apply-dryrun-all-2
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?dryRun=all
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: [fieldManager: Required value: is required for apply patch, dryRun: Unsupported value:
        ["all"]: supported values: "All"]'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueRequired
          message: 'Required value: is required for apply patch'
          field: fieldManager
        - reason: FieldValueNotSupported
          message: 'Unsupported value: ["all"]: supported values: "All"'
          field: dryRun
      spec: null
      status: Failure
- id: apply-other-dryrun-all-2
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?dryRun=all&fieldManager=other
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value: ["all"]: supported values: "All"'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: ["all"]: supported values: "All"'
          field: dryRun
      spec: null
      status: Failure
- id: scale-dryrun-all-2
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0/scale?dryRun=all
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      replicas: 3
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value: ["all"]: supported values: "All"'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: ["all"]: supported values: "All"'
          field: dryRun
      spec: null
      status: Failure
- id: status-dryrun-all-2
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0/status?dryRun=all
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: x
    status:
      size: 2
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'UpdateOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value: ["all"]: supported values: "All"'
      details:
        group: meta.k8s.io
        kind: UpdateOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: ["all"]: supported values: "All"'
          field: dryRun
      spec: null
      status: Failure
- id: create-dryrun-all-dryrun-all
  do: POST /apis/${id}.example.com/v1/namespaces/default/boats?dryRun=All&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: new
      labels:
        n: new
    spec:
      color: red
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 201
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: red
      status: null
- id: update-dryrun-all-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0?dryRun=All&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
      status: null
- id: merge-dryrun-all-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?dryRun=All&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
        size: 0
      status: null
- id: json-dryrun-all-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?dryRun=All&dryRun=All
  headers:
    Content-Type: application/json-patch+json
  body:
  - op: replace
    path: /spec/color
    value: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
        size: 0
      status: null
- id: strategic-dryrun-all-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?dryRun=All&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 415
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 415
      reason: UnsupportedMediaType
      message: 'the body of the request was in an unknown format - accepted media types include: application/json-patch+json, application/merge-patch+json,
        application/apply-patch+yaml'
      details: null
      spec: null
      status: Failure
- id: apply-dryrun-all-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?dryRun=All&dryRun=All
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: fieldManager: Required value: is required for apply patch'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueRequired
          message: 'Required value: is required for apply patch'
          field: fieldManager
      spec: null
      status: Failure
- id: apply-other-dryrun-all-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?dryRun=All&dryRun=All&fieldManager=other
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 409
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 409
      reason: Conflict
      message: 'Apply failed with 1 conflict: conflict with "golden" using <id>.example.com/v1: .spec.color'
      details:
        causes:
        - reason: FieldManagerConflict
          message: conflict with "golden" using <id>.example.com/v1
          field: .spec.color
      spec: null
      status: Failure
- id: scale-dryrun-all-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0/scale?dryRun=All&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      replicas: 3
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Scale
      code: null
      reason: null
      message: null
      details: null
      spec:
        replicas: 3
      status:
        replicas: 0
- id: status-dryrun-all-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0/status?dryRun=All&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: x
    status:
      size: 2
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: red
        size: 0
      status:
        size: 2
- id: create-dryrun
  do: POST /apis/${id}.example.com/v1/namespaces/default/boats?dryRun=
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: new
      labels:
        n: new
    spec:
      color: red
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'CreateOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value: [""]: supported values: "All"'
      details:
        group: meta.k8s.io
        kind: CreateOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: [""]: supported values: "All"'
          field: dryRun
      spec: null
      status: Failure
- id: update-dryrun
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0?dryRun=
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'UpdateOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value: [""]: supported values: "All"'
      details:
        group: meta.k8s.io
        kind: UpdateOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: [""]: supported values: "All"'
          field: dryRun
      spec: null
      status: Failure
- id: merge-dryrun
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?dryRun=
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value: [""]: supported values: "All"'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: [""]: supported values: "All"'
          field: dryRun
      spec: null
      status: Failure
- id: json-dryrun
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?dryRun=
  headers:
    Content-Type: application/json-patch+json
  body:
  - op: replace
    path: /spec/color
    value: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value: [""]: supported values: "All"'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: [""]: supported values: "All"'
          field: dryRun
      spec: null
      status: Failure
- id: strategic-dryrun
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?dryRun=
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 415
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 415
      reason: UnsupportedMediaType
      message: 'the body of the request was in an unknown format - accepted media types include: application/json-patch+json, application/merge-patch+json,
        application/apply-patch+yaml'
      details: null
      spec: null
      status: Failure
- id: apply-dryrun
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?dryRun=
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: [fieldManager: Required value: is required for apply patch, dryRun: Unsupported value:
        [""]: supported values: "All"]'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueRequired
          message: 'Required value: is required for apply patch'
          field: fieldManager
        - reason: FieldValueNotSupported
          message: 'Unsupported value: [""]: supported values: "All"'
          field: dryRun
      spec: null
      status: Failure
- id: apply-other-dryrun
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?dryRun=&fieldManager=other
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value: [""]: supported values: "All"'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: [""]: supported values: "All"'
          field: dryRun
      spec: null
      status: Failure
- id: scale-dryrun
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0/scale?dryRun=
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      replicas: 3
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value: [""]: supported values: "All"'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: [""]: supported values: "All"'
          field: dryRun
      spec: null
      status: Failure
- id: status-dryrun
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0/status?dryRun=
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: x
    status:
      size: 2
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'UpdateOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value: [""]: supported values: "All"'
      details:
        group: meta.k8s.io
        kind: UpdateOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: [""]: supported values: "All"'
          field: dryRun
      spec: null
      status: Failure
- id: create-fieldmanager-me-dryrun-all
  do: POST /apis/${id}.example.com/v1/namespaces/default/boats?fieldManager=me&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: new
      labels:
        n: new
    spec:
      color: red
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 201
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: red
      status: null
- id: update-fieldmanager-me-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldManager=me&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
      status: null
- id: merge-fieldmanager-me-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldManager=me&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
        size: 0
      status: null
- id: json-fieldmanager-me-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldManager=me&dryRun=All
  headers:
    Content-Type: application/json-patch+json
  body:
  - op: replace
    path: /spec/color
    value: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
        size: 0
      status: null
- id: strategic-fieldmanager-me-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldManager=me&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 415
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 415
      reason: UnsupportedMediaType
      message: 'the body of the request was in an unknown format - accepted media types include: application/json-patch+json, application/merge-patch+json,
        application/apply-patch+yaml'
      details: null
      spec: null
      status: Failure
- id: apply-fieldmanager-me-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldManager=me&dryRun=All
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 409
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 409
      reason: Conflict
      message: 'Apply failed with 1 conflict: conflict with "golden" using <id>.example.com/v1: .spec.color'
      details:
        causes:
        - reason: FieldManagerConflict
          message: conflict with "golden" using <id>.example.com/v1
          field: .spec.color
      spec: null
      status: Failure
- id: scale-fieldmanager-me-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0/scale?fieldManager=me&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      replicas: 3
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Scale
      code: null
      reason: null
      message: null
      details: null
      spec:
        replicas: 3
      status:
        replicas: 0
- id: status-fieldmanager-me-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0/status?fieldManager=me&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: x
    status:
      size: 2
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: red
        size: 0
      status:
        size: 2
- id: create-fieldmanager-long-dryrun-all
  do: POST /apis/${id}.example.com/v1/namespaces/default/boats?fieldManager=mmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmm&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: new
      labels:
        n: new
    spec:
      color: red
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'CreateOptions.meta.k8s.io "" is invalid: fieldManager: Too long: may not be more than 128 bytes'
      details:
        group: meta.k8s.io
        kind: CreateOptions
        causes:
        - reason: FieldValueTooLong
          message: 'Too long: may not be more than 128 bytes'
          field: fieldManager
      spec: null
      status: Failure
- id: update-fieldmanager-long-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldManager=mmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmm&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'UpdateOptions.meta.k8s.io "" is invalid: fieldManager: Too long: may not be more than 128 bytes'
      details:
        group: meta.k8s.io
        kind: UpdateOptions
        causes:
        - reason: FieldValueTooLong
          message: 'Too long: may not be more than 128 bytes'
          field: fieldManager
      spec: null
      status: Failure
- id: merge-fieldmanager-long-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldManager=mmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmm&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: fieldManager: Too long: may not be more than 128 bytes'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueTooLong
          message: 'Too long: may not be more than 128 bytes'
          field: fieldManager
      spec: null
      status: Failure
- id: json-fieldmanager-long-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldManager=mmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmm&dryRun=All
  headers:
    Content-Type: application/json-patch+json
  body:
  - op: replace
    path: /spec/color
    value: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: fieldManager: Too long: may not be more than 128 bytes'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueTooLong
          message: 'Too long: may not be more than 128 bytes'
          field: fieldManager
      spec: null
      status: Failure
- id: strategic-fieldmanager-long-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldManager=mmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmm&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 415
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 415
      reason: UnsupportedMediaType
      message: 'the body of the request was in an unknown format - accepted media types include: application/json-patch+json, application/merge-patch+json,
        application/apply-patch+yaml'
      details: null
      spec: null
      status: Failure
- id: apply-fieldmanager-long-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldManager=mmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmm&dryRun=All
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: fieldManager: Too long: may not be more than 128 bytes'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueTooLong
          message: 'Too long: may not be more than 128 bytes'
          field: fieldManager
      spec: null
      status: Failure
- id: scale-fieldmanager-long-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0/scale?fieldManager=mmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmm&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      replicas: 3
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: fieldManager: Too long: may not be more than 128 bytes'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueTooLong
          message: 'Too long: may not be more than 128 bytes'
          field: fieldManager
      spec: null
      status: Failure
- id: status-fieldmanager-long-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0/status?fieldManager=mmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmm&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: x
    status:
      size: 2
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'UpdateOptions.meta.k8s.io "" is invalid: fieldManager: Too long: may not be more than 128 bytes'
      details:
        group: meta.k8s.io
        kind: UpdateOptions
        causes:
        - reason: FieldValueTooLong
          message: 'Too long: may not be more than 128 bytes'
          field: fieldManager
      spec: null
      status: Failure
- id: create-fieldmanager-a-b-dryrun-all
  do: POST /apis/${id}.example.com/v1/namespaces/default/boats?fieldManager=a%0Ab&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: new
      labels:
        n: new
    spec:
      color: red
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'CreateOptions.meta.k8s.io "" is invalid: fieldManager: Invalid value: "a\nb": invalid character U+000A (at position 1)'
      details:
        group: meta.k8s.io
        kind: CreateOptions
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "a\nb": invalid character U+000A (at position 1)'
          field: fieldManager
      spec: null
      status: Failure
- id: update-fieldmanager-a-b-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldManager=a%0Ab&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'UpdateOptions.meta.k8s.io "" is invalid: fieldManager: Invalid value: "a\nb": invalid character U+000A (at position 1)'
      details:
        group: meta.k8s.io
        kind: UpdateOptions
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "a\nb": invalid character U+000A (at position 1)'
          field: fieldManager
      spec: null
      status: Failure
- id: merge-fieldmanager-a-b-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldManager=a%0Ab&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: fieldManager: Invalid value: "a\nb": invalid character U+000A (at position 1)'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "a\nb": invalid character U+000A (at position 1)'
          field: fieldManager
      spec: null
      status: Failure
- id: json-fieldmanager-a-b-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldManager=a%0Ab&dryRun=All
  headers:
    Content-Type: application/json-patch+json
  body:
  - op: replace
    path: /spec/color
    value: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: fieldManager: Invalid value: "a\nb": invalid character U+000A (at position 1)'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "a\nb": invalid character U+000A (at position 1)'
          field: fieldManager
      spec: null
      status: Failure
- id: strategic-fieldmanager-a-b-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldManager=a%0Ab&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 415
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 415
      reason: UnsupportedMediaType
      message: 'the body of the request was in an unknown format - accepted media types include: application/json-patch+json, application/merge-patch+json,
        application/apply-patch+yaml'
      details: null
      spec: null
      status: Failure
- id: apply-fieldmanager-a-b-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldManager=a%0Ab&dryRun=All
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: fieldManager: Invalid value: "a\nb": invalid character U+000A (at position 1)'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "a\nb": invalid character U+000A (at position 1)'
          field: fieldManager
      spec: null
      status: Failure
- id: scale-fieldmanager-a-b-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0/scale?fieldManager=a%0Ab&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      replicas: 3
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: fieldManager: Invalid value: "a\nb": invalid character U+000A (at position 1)'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "a\nb": invalid character U+000A (at position 1)'
          field: fieldManager
      spec: null
      status: Failure
- id: status-fieldmanager-a-b-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0/status?fieldManager=a%0Ab&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: x
    status:
      size: 2
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'UpdateOptions.meta.k8s.io "" is invalid: fieldManager: Invalid value: "a\nb": invalid character U+000A (at position 1)'
      details:
        group: meta.k8s.io
        kind: UpdateOptions
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "a\nb": invalid character U+000A (at position 1)'
          field: fieldManager
      spec: null
      status: Failure
- id: create-fieldvalidation-strict-dryrun-all
  do: POST /apis/${id}.example.com/v1/namespaces/default/boats?fieldValidation=Strict&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: new
      labels:
        n: new
    spec:
      color: red
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 400
      reason: BadRequest
      message: 'Boat in version "v1" cannot be handled as a Boat: strict decoding error: unknown field "spec.nothing"'
      details: null
      spec: null
      status: Failure
- id: update-fieldvalidation-strict-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=Strict&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 400
      reason: BadRequest
      message: 'Boat in version "v1" cannot be handled as a Boat: strict decoding error: unknown field "spec.nothing"'
      details: null
      spec: null
      status: Failure
- id: merge-fieldvalidation-strict-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=Strict&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: ' "" is invalid: patch: Invalid value: "{\"apiVersion\":\"<id>.example.com/v1\",\"kind\":\"Boat\",\"metadata\":{\"creationTimestamp\":\"<time>\",\"generation\":1,\"labels\":{\"n\":\"b0\"},\"managedFields\":[{\"apiVersion\":\"<id>.example.com/v1\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:labels\":{\".\":{},\"f:n\":{}}},\"f:spec\":{\".\":{},\"f:color\":{},\"f:size\":{}}},\"manager\":\"golden\",\"operation\":\"Update\",\"time\":\"<time>\"}],\"name\":\"b0\",\"namespace\":\"default\",\"resourceVersion\":\"<rv:2>\",\"uid\":\"<uid:2>\"},\"spec\":{\"color\":\"green\",\"nothing\":1,\"size\":0}}":
        strict decoding error: unknown field "spec.nothing"'
      details:
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "{\"apiVersion\":\"<id>.example.com/v1\",\"kind\":\"Boat\",\"metadata\":{\"creationTimestamp\":\"<time>\",\"generation\":1,\"labels\":{\"n\":\"b0\"},\"managedFields\":[{\"apiVersion\":\"<id>.example.com/v1\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:labels\":{\".\":{},\"f:n\":{}}},\"f:spec\":{\".\":{},\"f:color\":{},\"f:size\":{}}},\"manager\":\"golden\",\"operation\":\"Update\",\"time\":\"<time>\"}],\"name\":\"b0\",\"namespace\":\"default\",\"resourceVersion\":\"<rv:2>\",\"uid\":\"<uid:2>\"},\"spec\":{\"color\":\"green\",\"nothing\":1,\"size\":0}}":
            strict decoding error: unknown field "spec.nothing"'
          field: patch
      spec: null
      status: Failure
- id: json-fieldvalidation-strict-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=Strict&dryRun=All
  headers:
    Content-Type: application/json-patch+json
  body:
  - op: replace
    path: /spec/color
    value: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
        size: 0
      status: null
- id: strategic-fieldvalidation-strict-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=Strict&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 415
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 415
      reason: UnsupportedMediaType
      message: 'the body of the request was in an unknown format - accepted media types include: application/json-patch+json, application/merge-patch+json,
        application/apply-patch+yaml'
      details: null
      spec: null
      status: Failure
- id: apply-fieldvalidation-strict-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=Strict&dryRun=All
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: fieldManager: Required value: is required for apply patch'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueRequired
          message: 'Required value: is required for apply patch'
          field: fieldManager
      spec: null
      status: Failure
- id: apply-other-fieldvalidation-strict-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=Strict&dryRun=All&fieldManager=other
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 409
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 409
      reason: Conflict
      message: 'Apply failed with 1 conflict: conflict with "golden" using <id>.example.com/v1: .spec.color'
      details:
        causes:
        - reason: FieldManagerConflict
          message: conflict with "golden" using <id>.example.com/v1
          field: .spec.color
      spec: null
      status: Failure
- id: scale-fieldvalidation-strict-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0/scale?fieldValidation=Strict&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      replicas: 3
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Scale
      code: null
      reason: null
      message: null
      details: null
      spec:
        replicas: 3
      status:
        replicas: 0
- id: status-fieldvalidation-strict-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0/status?fieldValidation=Strict&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: x
    status:
      size: 2
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: red
        size: 0
      status:
        size: 2
- id: create-fieldvalidation-strict-dryrun-all-2
  do: POST /apis/${id}.example.com/v1/namespaces/default/boats?fieldValidation=strict&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: new
      labels:
        n: new
    spec:
      color: red
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'CreateOptions.meta.k8s.io "" is invalid: fieldValidation: Unsupported value: "strict": supported values: "", "Ignore", "Strict",
        "Warn"'
      details:
        group: meta.k8s.io
        kind: CreateOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: "strict": supported values: "", "Ignore", "Strict", "Warn"'
          field: fieldValidation
      spec: null
      status: Failure
- id: update-fieldvalidation-strict-dryrun-all-2
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=strict&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'UpdateOptions.meta.k8s.io "" is invalid: fieldValidation: Unsupported value: "strict": supported values: "", "Ignore", "Strict",
        "Warn"'
      details:
        group: meta.k8s.io
        kind: UpdateOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: "strict": supported values: "", "Ignore", "Strict", "Warn"'
          field: fieldValidation
      spec: null
      status: Failure
- id: merge-fieldvalidation-strict-dryrun-all-2
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=strict&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: fieldValidation: Unsupported value: "strict": supported values: "", "Ignore", "Strict",
        "Warn"'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: "strict": supported values: "", "Ignore", "Strict", "Warn"'
          field: fieldValidation
      spec: null
      status: Failure
- id: json-fieldvalidation-strict-dryrun-all-2
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=strict&dryRun=All
  headers:
    Content-Type: application/json-patch+json
  body:
  - op: replace
    path: /spec/color
    value: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: fieldValidation: Unsupported value: "strict": supported values: "", "Ignore", "Strict",
        "Warn"'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: "strict": supported values: "", "Ignore", "Strict", "Warn"'
          field: fieldValidation
      spec: null
      status: Failure
- id: strategic-fieldvalidation-strict-dryrun-all-2
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=strict&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 415
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 415
      reason: UnsupportedMediaType
      message: 'the body of the request was in an unknown format - accepted media types include: application/json-patch+json, application/merge-patch+json,
        application/apply-patch+yaml'
      details: null
      spec: null
      status: Failure
- id: apply-fieldvalidation-strict-dryrun-all-2
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=strict&dryRun=All
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: [fieldManager: Required value: is required for apply patch, fieldValidation: Unsupported
        value: "strict": supported values: "", "Ignore", "Strict", "Warn"]'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueRequired
          message: 'Required value: is required for apply patch'
          field: fieldManager
        - reason: FieldValueNotSupported
          message: 'Unsupported value: "strict": supported values: "", "Ignore", "Strict", "Warn"'
          field: fieldValidation
      spec: null
      status: Failure
- id: apply-other-fieldvalidation-strict-dryrun-all-2
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=strict&dryRun=All&fieldManager=other
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: fieldValidation: Unsupported value: "strict": supported values: "", "Ignore", "Strict",
        "Warn"'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: "strict": supported values: "", "Ignore", "Strict", "Warn"'
          field: fieldValidation
      spec: null
      status: Failure
- id: scale-fieldvalidation-strict-dryrun-all-2
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0/scale?fieldValidation=strict&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      replicas: 3
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: fieldValidation: Unsupported value: "strict": supported values: "", "Ignore", "Strict",
        "Warn"'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: "strict": supported values: "", "Ignore", "Strict", "Warn"'
          field: fieldValidation
      spec: null
      status: Failure
- id: status-fieldvalidation-strict-dryrun-all-2
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0/status?fieldValidation=strict&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: x
    status:
      size: 2
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'UpdateOptions.meta.k8s.io "" is invalid: fieldValidation: Unsupported value: "strict": supported values: "", "Ignore", "Strict",
        "Warn"'
      details:
        group: meta.k8s.io
        kind: UpdateOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: "strict": supported values: "", "Ignore", "Strict", "Warn"'
          field: fieldValidation
      spec: null
      status: Failure
- id: create-fieldvalidation-warn-dryrun-all
  do: POST /apis/${id}.example.com/v1/namespaces/default/boats?fieldValidation=Warn&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: new
      labels:
        n: new
    spec:
      color: red
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 201
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: red
      status: null
- id: update-fieldvalidation-warn-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=Warn&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
      status: null
- id: merge-fieldvalidation-warn-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=Warn&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
        size: 0
      status: null
- id: json-fieldvalidation-warn-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=Warn&dryRun=All
  headers:
    Content-Type: application/json-patch+json
  body:
  - op: replace
    path: /spec/color
    value: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
        size: 0
      status: null
- id: strategic-fieldvalidation-warn-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=Warn&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 415
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 415
      reason: UnsupportedMediaType
      message: 'the body of the request was in an unknown format - accepted media types include: application/json-patch+json, application/merge-patch+json,
        application/apply-patch+yaml'
      details: null
      spec: null
      status: Failure
- id: apply-fieldvalidation-warn-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=Warn&dryRun=All
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: fieldManager: Required value: is required for apply patch'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueRequired
          message: 'Required value: is required for apply patch'
          field: fieldManager
      spec: null
      status: Failure
- id: apply-other-fieldvalidation-warn-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=Warn&dryRun=All&fieldManager=other
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 409
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 409
      reason: Conflict
      message: 'Apply failed with 1 conflict: conflict with "golden" using <id>.example.com/v1: .spec.color'
      details:
        causes:
        - reason: FieldManagerConflict
          message: conflict with "golden" using <id>.example.com/v1
          field: .spec.color
      spec: null
      status: Failure
- id: scale-fieldvalidation-warn-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0/scale?fieldValidation=Warn&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      replicas: 3
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Scale
      code: null
      reason: null
      message: null
      details: null
      spec:
        replicas: 3
      status:
        replicas: 0
- id: status-fieldvalidation-warn-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0/status?fieldValidation=Warn&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: x
    status:
      size: 2
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: red
        size: 0
      status:
        size: 2
- id: create-fieldvalidation-ignore-dryrun-all
  do: POST /apis/${id}.example.com/v1/namespaces/default/boats?fieldValidation=Ignore&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: new
      labels:
        n: new
    spec:
      color: red
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: red
      status: null
- id: update-fieldvalidation-ignore-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=Ignore&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
      status: null
- id: merge-fieldvalidation-ignore-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=Ignore&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
        size: 0
      status: null
- id: json-fieldvalidation-ignore-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=Ignore&dryRun=All
  headers:
    Content-Type: application/json-patch+json
  body:
  - op: replace
    path: /spec/color
    value: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
        size: 0
      status: null
- id: strategic-fieldvalidation-ignore-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=Ignore&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 415
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 415
      reason: UnsupportedMediaType
      message: 'the body of the request was in an unknown format - accepted media types include: application/json-patch+json, application/merge-patch+json,
        application/apply-patch+yaml'
      details: null
      spec: null
      status: Failure
- id: apply-fieldvalidation-ignore-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=Ignore&dryRun=All
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: fieldManager: Required value: is required for apply patch'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueRequired
          message: 'Required value: is required for apply patch'
          field: fieldManager
      spec: null
      status: Failure
- id: apply-other-fieldvalidation-ignore-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=Ignore&dryRun=All&fieldManager=other
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 409
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 409
      reason: Conflict
      message: 'Apply failed with 1 conflict: conflict with "golden" using <id>.example.com/v1: .spec.color'
      details:
        causes:
        - reason: FieldManagerConflict
          message: conflict with "golden" using <id>.example.com/v1
          field: .spec.color
      spec: null
      status: Failure
- id: scale-fieldvalidation-ignore-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0/scale?fieldValidation=Ignore&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      replicas: 3
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Scale
      code: null
      reason: null
      message: null
      details: null
      spec:
        replicas: 3
      status:
        replicas: 0
- id: status-fieldvalidation-ignore-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0/status?fieldValidation=Ignore&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: x
    status:
      size: 2
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: red
        size: 0
      status:
        size: 2
- id: create-fieldvalidation-dryrun-all
  do: POST /apis/${id}.example.com/v1/namespaces/default/boats?fieldValidation=&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: new
      labels:
        n: new
    spec:
      color: red
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 201
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: red
      status: null
- id: update-fieldvalidation-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
      status: null
- id: merge-fieldvalidation-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
        size: 0
      status: null
- id: json-fieldvalidation-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=&dryRun=All
  headers:
    Content-Type: application/json-patch+json
  body:
  - op: replace
    path: /spec/color
    value: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
        size: 0
      status: null
- id: strategic-fieldvalidation-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 415
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 415
      reason: UnsupportedMediaType
      message: 'the body of the request was in an unknown format - accepted media types include: application/json-patch+json, application/merge-patch+json,
        application/apply-patch+yaml'
      details: null
      spec: null
      status: Failure
- id: apply-fieldvalidation-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=&dryRun=All
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: fieldManager: Required value: is required for apply patch'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueRequired
          message: 'Required value: is required for apply patch'
          field: fieldManager
      spec: null
      status: Failure
- id: apply-other-fieldvalidation-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=&dryRun=All&fieldManager=other
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 409
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 409
      reason: Conflict
      message: 'Apply failed with 1 conflict: conflict with "golden" using <id>.example.com/v1: .spec.color'
      details:
        causes:
        - reason: FieldManagerConflict
          message: conflict with "golden" using <id>.example.com/v1
          field: .spec.color
      spec: null
      status: Failure
- id: scale-fieldvalidation-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0/scale?fieldValidation=&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      replicas: 3
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Scale
      code: null
      reason: null
      message: null
      details: null
      spec:
        replicas: 3
      status:
        replicas: 0
- id: status-fieldvalidation-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0/status?fieldValidation=&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: x
    status:
      size: 2
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: red
        size: 0
      status:
        size: 2
- id: create-force-true-dryrun-all
  do: POST /apis/${id}.example.com/v1/namespaces/default/boats?force=true&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: new
      labels:
        n: new
    spec:
      color: red
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 201
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: red
      status: null
- id: update-force-true-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0?force=true&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
      status: null
- id: merge-force-true-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?force=true&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: force: Forbidden: may not be specified for non-apply patch'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: may not be specified for non-apply patch'
          field: force
      spec: null
      status: Failure
- id: json-force-true-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?force=true&dryRun=All
  headers:
    Content-Type: application/json-patch+json
  body:
  - op: replace
    path: /spec/color
    value: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: force: Forbidden: may not be specified for non-apply patch'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: may not be specified for non-apply patch'
          field: force
      spec: null
      status: Failure
- id: strategic-force-true-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?force=true&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 415
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 415
      reason: UnsupportedMediaType
      message: 'the body of the request was in an unknown format - accepted media types include: application/json-patch+json, application/merge-patch+json,
        application/apply-patch+yaml'
      details: null
      spec: null
      status: Failure
- id: apply-force-true-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?force=true&dryRun=All
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: fieldManager: Required value: is required for apply patch'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueRequired
          message: 'Required value: is required for apply patch'
          field: fieldManager
      spec: null
      status: Failure
- id: apply-other-force-true-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?force=true&dryRun=All&fieldManager=other
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
        size: 0
      status: null
- id: scale-force-true-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0/scale?force=true&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      replicas: 3
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: force: Forbidden: may not be specified for non-apply patch'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: may not be specified for non-apply patch'
          field: force
      spec: null
      status: Failure
- id: status-force-true-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0/status?force=true&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: x
    status:
      size: 2
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: red
        size: 0
      status:
        size: 2
- id: create-force-maybe-dryrun-all
  do: POST /apis/${id}.example.com/v1/namespaces/default/boats?force=maybe&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: new
      labels:
        n: new
    spec:
      color: red
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 201
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: red
      status: null
- id: update-force-maybe-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0?force=maybe&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
      status: null
- id: merge-force-maybe-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?force=maybe&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: force: Forbidden: may not be specified for non-apply patch'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: may not be specified for non-apply patch'
          field: force
      spec: null
      status: Failure
- id: json-force-maybe-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?force=maybe&dryRun=All
  headers:
    Content-Type: application/json-patch+json
  body:
  - op: replace
    path: /spec/color
    value: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: force: Forbidden: may not be specified for non-apply patch'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: may not be specified for non-apply patch'
          field: force
      spec: null
      status: Failure
- id: strategic-force-maybe-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?force=maybe&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 415
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 415
      reason: UnsupportedMediaType
      message: 'the body of the request was in an unknown format - accepted media types include: application/json-patch+json, application/merge-patch+json,
        application/apply-patch+yaml'
      details: null
      spec: null
      status: Failure
- id: apply-force-maybe-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?force=maybe&dryRun=All
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: fieldManager: Required value: is required for apply patch'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueRequired
          message: 'Required value: is required for apply patch'
          field: fieldManager
      spec: null
      status: Failure
- id: apply-other-force-maybe-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?force=maybe&dryRun=All&fieldManager=other
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
        size: 0
      status: null
- id: scale-force-maybe-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0/scale?force=maybe&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      replicas: 3
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: force: Forbidden: may not be specified for non-apply patch'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: may not be specified for non-apply patch'
          field: force
      spec: null
      status: Failure
- id: status-force-maybe-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0/status?force=maybe&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: x
    status:
      size: 2
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: red
        size: 0
      status:
        size: 2
- id: create-force-false-dryrun-all
  do: POST /apis/${id}.example.com/v1/namespaces/default/boats?force=false&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: new
      labels:
        n: new
    spec:
      color: red
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 201
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: red
      status: null
- id: update-force-false-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0?force=false&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
      status: null
- id: merge-force-false-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?force=false&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: force: Forbidden: may not be specified for non-apply patch'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: may not be specified for non-apply patch'
          field: force
      spec: null
      status: Failure
- id: json-force-false-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?force=false&dryRun=All
  headers:
    Content-Type: application/json-patch+json
  body:
  - op: replace
    path: /spec/color
    value: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: force: Forbidden: may not be specified for non-apply patch'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: may not be specified for non-apply patch'
          field: force
      spec: null
      status: Failure
- id: strategic-force-false-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?force=false&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 415
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 415
      reason: UnsupportedMediaType
      message: 'the body of the request was in an unknown format - accepted media types include: application/json-patch+json, application/merge-patch+json,
        application/apply-patch+yaml'
      details: null
      spec: null
      status: Failure
- id: apply-force-false-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?force=false&dryRun=All
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: fieldManager: Required value: is required for apply patch'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueRequired
          message: 'Required value: is required for apply patch'
          field: fieldManager
      spec: null
      status: Failure
- id: apply-other-force-false-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?force=false&dryRun=All&fieldManager=other
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 409
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 409
      reason: Conflict
      message: 'Apply failed with 1 conflict: conflict with "golden" using <id>.example.com/v1: .spec.color'
      details:
        causes:
        - reason: FieldManagerConflict
          message: conflict with "golden" using <id>.example.com/v1
          field: .spec.color
      spec: null
      status: Failure
- id: scale-force-false-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0/scale?force=false&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      replicas: 3
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: force: Forbidden: may not be specified for non-apply patch'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: may not be specified for non-apply patch'
          field: force
      spec: null
      status: Failure
- id: status-force-false-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0/status?force=false&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: x
    status:
      size: 2
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: red
        size: 0
      status:
        size: 2
- id: create-pretty-true-dryrun-all
  do: POST /apis/${id}.example.com/v1/namespaces/default/boats?pretty=true&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: new
      labels:
        n: new
    spec:
      color: red
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 201
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: red
      status: null
- id: update-pretty-true-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0?pretty=true&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
      status: null
- id: merge-pretty-true-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?pretty=true&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
        size: 0
      status: null
- id: json-pretty-true-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?pretty=true&dryRun=All
  headers:
    Content-Type: application/json-patch+json
  body:
  - op: replace
    path: /spec/color
    value: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
        size: 0
      status: null
- id: strategic-pretty-true-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?pretty=true&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 415
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 415
      reason: UnsupportedMediaType
      message: 'the body of the request was in an unknown format - accepted media types include: application/json-patch+json, application/merge-patch+json,
        application/apply-patch+yaml'
      details: null
      spec: null
      status: Failure
- id: apply-pretty-true-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?pretty=true&dryRun=All
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: fieldManager: Required value: is required for apply patch'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueRequired
          message: 'Required value: is required for apply patch'
          field: fieldManager
      spec: null
      status: Failure
- id: apply-other-pretty-true-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?pretty=true&dryRun=All&fieldManager=other
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 409
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 409
      reason: Conflict
      message: 'Apply failed with 1 conflict: conflict with "golden" using <id>.example.com/v1: .spec.color'
      details:
        causes:
        - reason: FieldManagerConflict
          message: conflict with "golden" using <id>.example.com/v1
          field: .spec.color
      spec: null
      status: Failure
- id: scale-pretty-true-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0/scale?pretty=true&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      replicas: 3
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Scale
      code: null
      reason: null
      message: null
      details: null
      spec:
        replicas: 3
      status:
        replicas: 0
- id: status-pretty-true-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0/status?pretty=true&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: x
    status:
      size: 2
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: red
        size: 0
      status:
        size: 2
- id: create-includeuninitialized-true-dryrun-all
  do: POST /apis/${id}.example.com/v1/namespaces/default/boats?includeUninitialized=true&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: new
      labels:
        n: new
    spec:
      color: red
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 201
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: red
      status: null
- id: update-includeuninitialized-true-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0?includeUninitialized=true&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
      status: null
- id: merge-includeuninitialized-true-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?includeUninitialized=true&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
        size: 0
      status: null
- id: json-includeuninitialized-true-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?includeUninitialized=true&dryRun=All
  headers:
    Content-Type: application/json-patch+json
  body:
  - op: replace
    path: /spec/color
    value: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
        size: 0
      status: null
- id: strategic-includeuninitialized-true-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?includeUninitialized=true&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 415
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 415
      reason: UnsupportedMediaType
      message: 'the body of the request was in an unknown format - accepted media types include: application/json-patch+json, application/merge-patch+json,
        application/apply-patch+yaml'
      details: null
      spec: null
      status: Failure
- id: apply-includeuninitialized-true-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?includeUninitialized=true&dryRun=All
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: fieldManager: Required value: is required for apply patch'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueRequired
          message: 'Required value: is required for apply patch'
          field: fieldManager
      spec: null
      status: Failure
- id: apply-other-includeuninitialized-true-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?includeUninitialized=true&dryRun=All&fieldManager=other
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 409
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 409
      reason: Conflict
      message: 'Apply failed with 1 conflict: conflict with "golden" using <id>.example.com/v1: .spec.color'
      details:
        causes:
        - reason: FieldManagerConflict
          message: conflict with "golden" using <id>.example.com/v1
          field: .spec.color
      spec: null
      status: Failure
- id: scale-includeuninitialized-true-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0/scale?includeUninitialized=true&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      replicas: 3
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Scale
      code: null
      reason: null
      message: null
      details: null
      spec:
        replicas: 3
      status:
        replicas: 0
- id: status-includeuninitialized-true-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0/status?includeUninitialized=true&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: x
    status:
      size: 2
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: red
        size: 0
      status:
        size: 2
- id: create-graceperiodseconds-x-dryrun-all
  do: POST /apis/${id}.example.com/v1/namespaces/default/boats?gracePeriodSeconds=x&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: new
      labels:
        n: new
    spec:
      color: red
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 201
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: red
      status: null
- id: update-graceperiodseconds-x-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0?gracePeriodSeconds=x&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
      status: null
- id: merge-graceperiodseconds-x-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?gracePeriodSeconds=x&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      color: green
      nothing: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.nothing\""
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
        size: 0
      status: null
- id: json-graceperiodseconds-x-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?gracePeriodSeconds=x&dryRun=All
  headers:
    Content-Type: application/json-patch+json
  body:
  - op: replace
    path: /spec/color
    value: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: green
        size: 0
      status: null
- id: strategic-graceperiodseconds-x-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?gracePeriodSeconds=x&dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 415
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 415
      reason: UnsupportedMediaType
      message: 'the body of the request was in an unknown format - accepted media types include: application/json-patch+json, application/merge-patch+json,
        application/apply-patch+yaml'
      details: null
      spec: null
      status: Failure
- id: apply-graceperiodseconds-x-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?gracePeriodSeconds=x&dryRun=All
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'PatchOptions.meta.k8s.io "" is invalid: fieldManager: Required value: is required for apply patch'
      details:
        group: meta.k8s.io
        kind: PatchOptions
        causes:
        - reason: FieldValueRequired
          message: 'Required value: is required for apply patch'
          field: fieldManager
      spec: null
      status: Failure
- id: apply-other-graceperiodseconds-x-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0?gracePeriodSeconds=x&dryRun=All&fieldManager=other
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
    spec:
      color: green
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 409
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 409
      reason: Conflict
      message: 'Apply failed with 1 conflict: conflict with "golden" using <id>.example.com/v1: .spec.color'
      details:
        causes:
        - reason: FieldManagerConflict
          message: conflict with "golden" using <id>.example.com/v1
          field: .spec.color
      spec: null
      status: Failure
- id: scale-graceperiodseconds-x-dryrun-all
  do: PATCH /apis/${id}.example.com/v1/namespaces/default/boats/b0/scale?gracePeriodSeconds=x&dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      replicas: 3
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Scale
      code: null
      reason: null
      message: null
      details: null
      spec:
        replicas: 3
      status:
        replicas: 0
- id: status-graceperiodseconds-x-dryrun-all
  do: PUT /apis/${id}.example.com/v1/namespaces/default/boats/b0/status?gracePeriodSeconds=x&dryRun=All
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b0
      resourceVersion: ${b0:metadata.resourceVersion}
    spec:
      color: x
    status:
      size: 2
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Boat
      code: null
      reason: null
      message: null
      details: null
      spec:
        color: red
        size: 0
      status:
        size: 2
- id: end
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - spec
  - status
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      code: null
      reason: null
      message: null
      details: null
      spec: null
      status: null
finally:
- DELETE /apis/apiextensions.k8s.io/v1/customresourcedefinitions/boats.${id}.example.com
