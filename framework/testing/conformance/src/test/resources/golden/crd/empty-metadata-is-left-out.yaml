about: Empty labels, annotations, finalizers and owner references of a custom resource are left out, and nobody owns them; also in embedded resources.
needs:
- crd
- apply
keep:
- managedFields
steps:
- id: crd
  do: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  pick:
  - metadata.name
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
        kind: Boat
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
                  crew:
                    type: object
                    x-kubernetes-embedded-resource: true
                    x-kubernetes-preserve-unknown-fields: true
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      metadata.name: boats.<id>.example.com
- id: ready
  do: GET /apis/apiextensions.k8s.io/v1/customresourcedefinitions/boats.${id}.example.com
  until:
    body.status.conditions[type=Established].status: 'True'
  pick:
  - kind
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: CustomResourceDefinition
- id: create
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/boats
  within: 5
  until:
    code: 201
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: a
      labels: {}
      annotations: {}
      finalizers: []
      ownerReferences: []
    spec:
      crew:
        apiVersion: v1
        kind: Pod
        metadata:
          name: b
          labels: {}
          finalizers: []
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      apiVersion: <id>.example.com/v1
      kind: Boat
      metadata:
        creationTimestamp: <time>
        generation: 1
        managedFields:
        - apiVersion: <id>.example.com/v1
          fieldsType: FieldsV1
          fieldsV1:
            f:spec:
              .: {}
              f:crew:
                .: {}
                f:apiVersion: {}
                f:kind: {}
                f:metadata:
                  .: {}
                  f:name: {}
          manager: golden
          operation: Update
          time: <time>
        name: a
        namespace: <ns>
        resourceVersion: <rv:3>
        uid: <uid:2>
      spec:
        crew:
          apiVersion: v1
          kind: Pod
          metadata:
            name: b
- id: no-reset
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/boats/a?fieldManager=m
  headers:
    Content-Type: application/merge-patch+json
  body:
    metadata:
      managedFields: []
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      apiVersion: <id>.example.com/v1
      kind: Boat
      metadata:
        creationTimestamp: <time>
        generation: 1
        managedFields:
        - apiVersion: <id>.example.com/v1
          fieldsType: FieldsV1
          fieldsV1:
            f:spec:
              .: {}
              f:crew:
                .: {}
                f:apiVersion: {}
                f:kind: {}
                f:metadata:
                  .: {}
                  f:name: {}
          manager: golden
          operation: Update
          time: <time>
        name: a
        namespace: <ns>
        resourceVersion: <rv:3>
        uid: <uid:2>
      spec:
        crew:
          apiVersion: v1
          kind: Pod
          metadata:
            name: b
- id: reset
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/boats/a?fieldManager=m
  headers:
    Content-Type: application/merge-patch+json
  body:
    metadata:
      managedFields:
      - {}
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      apiVersion: <id>.example.com/v1
      kind: Boat
      metadata:
        creationTimestamp: <time>
        generation: 1
        name: a
        namespace: <ns>
        resourceVersion: <rv:4>
        uid: <uid:2>
      spec:
        crew:
          apiVersion: v1
          kind: Pod
          metadata:
            name: b
- id: annotate
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/boats/a?fieldManager=n
  headers:
    Content-Type: application/merge-patch+json
  body:
    metadata:
      annotations:
        a: b
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      apiVersion: <id>.example.com/v1
      kind: Boat
      metadata:
        annotations:
          a: b
        creationTimestamp: <time>
        generation: 1
        name: a
        namespace: <ns>
        resourceVersion: <rv:5>
        uid: <uid:2>
      spec:
        crew:
          apiVersion: v1
          kind: Pod
          metadata:
            name: b
- id: remove-the-last
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/boats/a?fieldManager=n
  headers:
    Content-Type: application/merge-patch+json
  body:
    metadata:
      annotations:
        a: null
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      apiVersion: <id>.example.com/v1
      kind: Boat
      metadata:
        creationTimestamp: <time>
        generation: 1
        name: a
        namespace: <ns>
        resourceVersion: <rv:6>
        uid: <uid:2>
      spec:
        crew:
          apiVersion: v1
          kind: Pod
          metadata:
            name: b
- id: apply-empty
  do: PATCH /apis/${id}.example.com/v1/namespaces/${ns}/boats/a?fieldManager=m
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: a
      labels: {}
      finalizers: []
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      apiVersion: <id>.example.com/v1
      kind: Boat
      metadata:
        creationTimestamp: <time>
        generation: 1
        managedFields:
        - apiVersion: <id>.example.com/v1
          fieldsType: FieldsV1
          fieldsV1:
            f:metadata:
              f:labels: {}
          manager: m
          operation: Apply
          time: <time>
        - apiVersion: <id>.example.com/v1
          fieldsType: FieldsV1
          fieldsV1:
            f:spec:
              .: {}
              f:crew:
                .: {}
                f:apiVersion: {}
                f:kind: {}
                f:metadata:
                  .: {}
                  f:name: {}
          manager: before-first-apply
          operation: Update
          time: <time>
        name: a
        namespace: <ns>
        resourceVersion: <rv:7>
        uid: <uid:2>
      spec:
        crew:
          apiVersion: v1
          kind: Pod
          metadata:
            name: b
- id: wrong-type
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/boats
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b
      labels:
        a: 5
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Boat in version "v1" cannot be handled as a Boat: json: cannot unmarshal number into Go struct field ObjectMeta.labels of type
        string'
      reason: BadRequest
      code: 400
- id: no-metadata
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/boats
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata: x
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Boat in version "v1" cannot be handled as a Boat: json: cannot unmarshal string into Go value of type v1.ObjectMeta'
      reason: BadRequest
      code: 400
- id: wrong-owner
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/boats
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b
      ownerReferences:
      - kind: {}
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Boat in version "v1" cannot be handled as a Boat: json: cannot unmarshal object into Go struct field OwnerReference.ownerReferences.kind
        of type string'
      reason: BadRequest
      code: 400
- id: embedded-null
  do: POST /apis/${id}.example.com/v1/namespaces/${ns}/boats
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: c
    spec:
      crew:
        apiVersion: v1
        kind: Pod
        metadata: null
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      apiVersion: <id>.example.com/v1
      kind: Boat
      metadata:
        creationTimestamp: <time>
        generation: 1
        managedFields:
        - apiVersion: <id>.example.com/v1
          fieldsType: FieldsV1
          fieldsV1:
            f:spec:
              .: {}
              f:crew:
                .: {}
                f:apiVersion: {}
                f:kind: {}
                f:metadata: {}
          manager: golden
          operation: Update
          time: <time>
        name: c
        namespace: <ns>
        resourceVersion: <rv:8>
        uid: <uid:3>
      spec:
        crew:
          apiVersion: v1
          kind: Pod
          metadata: {}
finally:
- DELETE /apis/apiextensions.k8s.io/v1/customresourcedefinitions/boats.${id}.example.com
