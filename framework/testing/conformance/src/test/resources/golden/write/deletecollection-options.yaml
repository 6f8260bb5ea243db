about: Every option of delete and deletecollection, in the query and in the body.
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
- id: b1
  do: POST /apis/${id}.example.com/v1/namespaces/default/boats
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b1
      labels:
        n: b1
    spec:
      color: blue
      size: 1
  pick:
  - kind
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: Boat
- id: b2
  do: POST /apis/${id}.example.com/v1/namespaces/default/boats
  body:
    apiVersion: ${id}.example.com/v1
    kind: Boat
    metadata:
      name: b2
      labels:
        n: b2
    spec:
      color: red
      size: 2
  pick:
  - kind
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: Boat
- id: all-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name:
      - b0
      - b1
      - b2
      metadata.continue: ''
- id: all-dryrun-all-2
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?dryRun=all
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'DeleteOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value: ["all"]: supported values: "All"'
      details:
        group: meta.k8s.io
        kind: DeleteOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: ["all"]: supported values: "All"'
          field: dryRun
      items[].metadata.name: null
      metadata.continue: null
- id: all-dryrun-all-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?dryRun=All&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name:
      - b0
      - b1
      - b2
      metadata.continue: ''
- id: all-dryrun-all-dryrun-x
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?dryRun=All&dryRun=x
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'DeleteOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value: ["All","x"]: supported values: "All"'
      details:
        group: meta.k8s.io
        kind: DeleteOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: ["All","x"]: supported values: "All"'
          field: dryRun
      items[].metadata.name: null
      metadata.continue: null
- id: all-dryrun
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?dryRun=
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'DeleteOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value: [""]: supported values: "All"'
      details:
        group: meta.k8s.io
        kind: DeleteOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: [""]: supported values: "All"'
          field: dryRun
      items[].metadata.name: null
      metadata.continue: null
- id: all-graceperiodseconds-0-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?gracePeriodSeconds=0&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name:
      - b0
      - b1
      - b2
      metadata.continue: ''
- id: all-graceperiodseconds-x
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?gracePeriodSeconds=x
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 400
      reason: BadRequest
      message: 'strconv.ParseInt: parsing "x": invalid syntax'
      details: null
      items[].metadata.name: null
      metadata.continue: null
- id: all-graceperiodseconds-1-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?gracePeriodSeconds=-1&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name:
      - b0
      - b1
      - b2
      metadata.continue: ''
- id: all-propagationpolicy-foreground-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?propagationPolicy=Foreground&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name:
      - b0
      - b1
      - b2
      metadata.continue: ''
- id: all-propagationpolicy-sideways
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?propagationPolicy=Sideways
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'DeleteOptions.meta.k8s.io "" is invalid: propagationPolicy: Unsupported value: "Sideways": supported values: "Foreground", "Background",
        "Orphan", "nil"'
      details:
        group: meta.k8s.io
        kind: DeleteOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: "Sideways": supported values: "Foreground", "Background", "Orphan", "nil"'
          field: propagationPolicy
      items[].metadata.name: null
      metadata.continue: null
- id: all-propagationpolicy
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?propagationPolicy=
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'DeleteOptions.meta.k8s.io "" is invalid: propagationPolicy: Unsupported value: "": supported values: "Foreground", "Background",
        "Orphan", "nil"'
      details:
        group: meta.k8s.io
        kind: DeleteOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: "": supported values: "Foreground", "Background", "Orphan", "nil"'
          field: propagationPolicy
      items[].metadata.name: null
      metadata.continue: null
- id: all-propagationpolicy-orphan-orphandependents-true
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?propagationPolicy=Orphan&orphanDependents=true
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'DeleteOptions.meta.k8s.io "" is invalid: propagationPolicy: Invalid value: "Orphan": orphanDependents and deletionPropagation
        cannot be both set'
      details:
        group: meta.k8s.io
        kind: DeleteOptions
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "Orphan": orphanDependents and deletionPropagation cannot be both set'
          field: propagationPolicy
      items[].metadata.name: null
      metadata.continue: null
- id: all-orphandependents-maybe-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?orphanDependents=maybe&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name:
      - b0
      - b1
      - b2
      metadata.continue: ''
- id: all-orphandependents-true-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?orphanDependents=true&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name:
      - b0
      - b1
      - b2
      metadata.continue: ''
- id: all-limit-1-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?limit=1&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name:
      - b0
      metadata.continue: <continue>
- id: all-limit-x
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?limit=x
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 400
      reason: BadRequest
      message: 'strconv.ParseInt: parsing "x": invalid syntax'
      details: null
      items[].metadata.name: null
      metadata.continue: null
- id: all-limit-1-dryrun-all-2
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?limit=-1&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name:
      - b0
      - b1
      - b2
      metadata.continue: ''
- id: all-labelselector-n-b0-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=n%3Db0&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name:
      - b0
      metadata.continue: ''
- id: all-labelselector-n-in-b0-b1-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=n+in+(b0,b1)&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name:
      - b0
      - b1
      metadata.continue: ''
- id: all-labelselectorequals-equals
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=%3D%3D
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 400
      reason: BadRequest
      message: 'found ''=='', expected: !, identifier, or ''end of string'''
      details: null
      items[].metadata.name: null
      metadata.continue: null
- id: all-labelselector-not-n-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=!n&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name: []
      metadata.continue: ''
- id: all-fieldselector-spec-color-red-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=spec.color%3Dred&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name:
      - b0
      - b2
      metadata.continue: ''
- id: all-fieldselector-spec-nothing-red
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=spec.nothing%3Dred
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 400
      reason: BadRequest
      message: 'field label not supported: spec.nothing'
      details: null
      items[].metadata.name: null
      metadata.continue: null
- id: all-fieldselector-metadata-name-b1-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=metadata.name%3Db1&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name:
      - b1
      metadata.continue: ''
- id: all-fieldselector-metadata-name-is-not-b1-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=metadata.name%21%3Db1&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name:
      - b0
      - b2
      metadata.continue: ''
- id: all-resourceversion-0-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?resourceVersion=0&dryRun=All
  loose:
  - message
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 409
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 409
      reason: Conflict
      message: 'Operation cannot be fulfilled on Boat.<id>.example.com "b0": the ResourceVersion in the precondition (0) does not match the ResourceVersion
        in record (<rv:2>). The object might have been modified'
      details:
        name: b0
        group: <id>.example.com
        kind: Boat
      items[].metadata.name: null
      metadata.continue: null
- id: all-resourceversion-older-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?resourceVersion=${crd:metadata.resourceVersion}&dryRun=All
  loose:
  - message
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name: []
      metadata.continue: ''
- id: all-resourceversion-x-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?resourceVersion=x&dryRun=All
  loose:
  - message
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 400
      reason: BadRequest
      message: 'invalid resource version: resourceVersion: Invalid value: "x": strconv.ParseUint: parsing "x": invalid syntax'
      details: null
      items[].metadata.name: null
      metadata.continue: null
- id: all-resourceversionmatch-exact-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?resourceVersionMatch=Exact&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'ListOptions.meta.k8s.io "" is invalid: resourceVersionMatch: Forbidden: resourceVersionMatch is forbidden unless resourceVersion
        is provided'
      details:
        group: meta.k8s.io
        kind: ListOptions
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: resourceVersionMatch is forbidden unless resourceVersion is provided'
          field: resourceVersionMatch
      items[].metadata.name: null
      metadata.continue: null
- id: all-resourceversion-0-resourceversionmatch-notolderthan-dryrun-a
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?resourceVersion=0&resourceVersionMatch=NotOlderThan&dryRun=All
  loose:
  - message
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 409
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 409
      reason: Conflict
      message: 'Operation cannot be fulfilled on Boat.<id>.example.com "b0": the ResourceVersion in the precondition (0) does not match the ResourceVersion
        in record (<rv:2>). The object might have been modified'
      details:
        name: b0
        group: <id>.example.com
        kind: Boat
      items[].metadata.name: null
      metadata.continue: null
- id: all-resourceversion-0-resourceversionmatch-exact-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?resourceVersion=0&resourceVersionMatch=Exact&dryRun=All
  loose:
  - message
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'ListOptions.meta.k8s.io "" is invalid: resourceVersionMatch: Forbidden: resourceVersionMatch "exact" is forbidden for resourceVersion
        "0"'
      details:
        group: meta.k8s.io
        kind: ListOptions
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: resourceVersionMatch "exact" is forbidden for resourceVersion "0"'
          field: resourceVersionMatch
      items[].metadata.name: null
      metadata.continue: null
- id: all-resourceversionmatch-other-resourceversion-0-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?resourceVersionMatch=Other&resourceVersion=0&dryRun=All
  loose:
  - message
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'ListOptions.meta.k8s.io "" is invalid: resourceVersionMatch: Unsupported value: "Other": supported values: "Exact", "NotOlderThan",
        ""'
      details:
        group: meta.k8s.io
        kind: ListOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: "Other": supported values: "Exact", "NotOlderThan", ""'
          field: resourceVersionMatch
      items[].metadata.name: null
      metadata.continue: null
- id: all-continue-x-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?continue=x&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 400
      reason: BadRequest
      message: 'invalid continue token: continue key is not valid: illegal base64 data at input byte 0'
      details: null
      items[].metadata.name: null
      metadata.continue: null
- id: all-timeoutseconds-x-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?timeoutSeconds=x&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 400
      reason: BadRequest
      message: 'strconv.ParseInt: parsing "x": invalid syntax'
      details: null
      items[].metadata.name: null
      metadata.continue: null
- id: all-timeoutseconds-1-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?timeoutSeconds=1&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name:
      - b0
      - b1
      - b2
      metadata.continue: ''
- id: all-watch-true-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?watch=true&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name:
      - b0
      - b1
      - b2
      metadata.continue: ''
- id: all-allowwatchbookmarks-true-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?allowWatchBookmarks=true&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name:
      - b0
      - b1
      - b2
      metadata.continue: ''
- id: all-sendinitialevents-true-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?sendInitialEvents=true&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'ListOptions.meta.k8s.io "" is invalid: sendInitialEvents: Forbidden: sendInitialEvents is forbidden for list'
      details:
        group: meta.k8s.io
        kind: ListOptions
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: sendInitialEvents is forbidden for list'
          field: sendInitialEvents
      items[].metadata.name: null
      metadata.continue: null
- id: all-sendinitialevents-false-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?sendInitialEvents=false&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'ListOptions.meta.k8s.io "" is invalid: sendInitialEvents: Forbidden: sendInitialEvents is forbidden for list'
      details:
        group: meta.k8s.io
        kind: ListOptions
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: sendInitialEvents is forbidden for list'
          field: sendInitialEvents
      items[].metadata.name: null
      metadata.continue: null
- id: all-uid-abc-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?uid=abc&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 409
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 409
      reason: Conflict
      message: 'Operation cannot be fulfilled on Boat.<id>.example.com "b0": the UID in the precondition (abc) does not match the UID in record
        (<uid:2>). The object might have been deleted and then recreated'
      details:
        name: b0
        group: <id>.example.com
        kind: Boat
      items[].metadata.name: null
      metadata.continue: null
- id: all-pretty-true-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?pretty=true&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name:
      - b0
      - b1
      - b2
      metadata.continue: ''
- id: all-fieldmanager-x-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?fieldManager=x&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name:
      - b0
      - b1
      - b2
      metadata.continue: ''
- id: all-fieldvalidation-strict-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?fieldValidation=Strict&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name:
      - b0
      - b1
      - b2
      metadata.continue: ''
- id: all-unknown-1-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?unknown=1&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name:
      - b0
      - b1
      - b2
      metadata.continue: ''
- id: one-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Status
      code: null
      reason: null
      message: null
      details:
        name: b0
        group: <id>.example.com
        kind: boats
        uid: <uid:2>
      items[].metadata.name: null
      metadata.continue: null
- id: one-dryrun-all-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?dryRun=All&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Status
      code: null
      reason: null
      message: null
      details:
        name: b0
        group: <id>.example.com
        kind: boats
        uid: <uid:2>
      items[].metadata.name: null
      metadata.continue: null
- id: one-dryrun-all-dryrun-x
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?dryRun=All&dryRun=x
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'DeleteOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value: ["All","x"]: supported values: "All"'
      details:
        group: meta.k8s.io
        kind: DeleteOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: ["All","x"]: supported values: "All"'
          field: dryRun
      items[].metadata.name: null
      metadata.continue: null
- id: one-graceperiodseconds-0-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?gracePeriodSeconds=0&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Status
      code: null
      reason: null
      message: null
      details:
        name: b0
        group: <id>.example.com
        kind: boats
        uid: <uid:2>
      items[].metadata.name: null
      metadata.continue: null
- id: one-graceperiodseconds-x
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?gracePeriodSeconds=x
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 400
      reason: BadRequest
      message: 'strconv.ParseInt: parsing "x": invalid syntax'
      details: null
      items[].metadata.name: null
      metadata.continue: null
- id: one-graceperiodseconds-1-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?gracePeriodSeconds=-1&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Status
      code: null
      reason: null
      message: null
      details:
        name: b0
        group: <id>.example.com
        kind: boats
        uid: <uid:2>
      items[].metadata.name: null
      metadata.continue: null
- id: one-propagationpolicy-foreground-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?propagationPolicy=Foreground&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name: null
      metadata.continue: null
- id: one-propagationpolicy-sideways
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?propagationPolicy=Sideways
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'DeleteOptions.meta.k8s.io "" is invalid: propagationPolicy: Unsupported value: "Sideways": supported values: "Foreground", "Background",
        "Orphan", "nil"'
      details:
        group: meta.k8s.io
        kind: DeleteOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: "Sideways": supported values: "Foreground", "Background", "Orphan", "nil"'
          field: propagationPolicy
      items[].metadata.name: null
      metadata.continue: null
- id: one-orphandependents-maybe-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?orphanDependents=maybe&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name: null
      metadata.continue: null
- id: one-orphandependents-true-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?orphanDependents=true&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name: null
      metadata.continue: null
- id: one-limit-1-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?limit=1&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Status
      code: null
      reason: null
      message: null
      details:
        name: b0
        group: <id>.example.com
        kind: boats
        uid: <uid:2>
      items[].metadata.name: null
      metadata.continue: null
- id: one-limit-x
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?limit=x
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Status
      code: null
      reason: null
      message: null
      details:
        name: b0
        group: <id>.example.com
        kind: boats
        uid: <uid:2>
      items[].metadata.name: null
      metadata.continue: null
- id: one-limit-1-dryrun-all-2
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?limit=-1&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: one-labelselector-n-b0-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?labelSelector=n%3Db0&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: one-labelselector-n-in-b0-b1-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?labelSelector=n+in+(b0,b1)&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: one-labelselector-not-n-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?labelSelector=!n&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: one-fieldselector-spec-color-red-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldSelector=spec.color%3Dred&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: one-fieldselector-metadata-name-b1-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldSelector=metadata.name%3Db1&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: one-fieldselector-metadata-name-is-not-b1-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldSelector=metadata.name%21%3Db1&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: one-resourceversion-0-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?resourceVersion=0&dryRun=All
  loose:
  - message
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: one-resourceversion-older-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?resourceVersion=${crd:metadata.resourceVersion}&dryRun=All
  loose:
  - message
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: one-resourceversion-x-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?resourceVersion=x&dryRun=All
  loose:
  - message
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: one-resourceversionmatch-exact-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?resourceVersionMatch=Exact&dryRun=All
  loose:
  - message
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: one-resourceversion-0-resourceversionmatch-notolderthan-dryrun-a
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?resourceVersion=0&resourceVersionMatch=NotOlderThan&dryRun=All
  loose:
  - message
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: one-resourceversion-0-resourceversionmatch-exact-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?resourceVersion=0&resourceVersionMatch=Exact&dryRun=All
  loose:
  - message
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: one-resourceversionmatch-other-resourceversion-0-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?resourceVersionMatch=Other&resourceVersion=0&dryRun=All
  loose:
  - message
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: one-continue-x-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?continue=x&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: one-timeoutseconds-x-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?timeoutSeconds=x&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: one-timeoutseconds-1-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?timeoutSeconds=1&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: one-watch-true-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?watch=true&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: one-allowwatchbookmarks-true-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?allowWatchBookmarks=true&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: one-sendinitialevents-true-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?sendInitialEvents=true&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: one-sendinitialevents-false-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?sendInitialEvents=false&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: one-uid-abc-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?uid=abc&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: one-pretty-true-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?pretty=true&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: one-fieldmanager-x-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldManager=x&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: one-fieldvalidation-strict-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?fieldValidation=Strict&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: one-unknown-1-dryrun-all
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0?unknown=1&dryRun=All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: all-body-empty-object
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=n%3Dx
  body: {}
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name: []
      metadata.continue: ''
- id: all-body-v1
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=n%3Dx
  body:
    kind: DeleteOptions
    apiVersion: v1
    dryRun:
    - All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name: []
      metadata.continue: ''
- id: one-body-v1
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0
  body:
    kind: DeleteOptions
    apiVersion: v1
    dryRun:
    - All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: all-body-meta-v1
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=n%3Dx
  body:
    kind: DeleteOptions
    apiVersion: meta.k8s.io/v1
    dryRun:
    - All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name: []
      metadata.continue: ''
- id: one-body-meta-v1
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0
  body:
    kind: DeleteOptions
    apiVersion: meta.k8s.io/v1
    dryRun:
    - All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: all-body-own-version
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=n%3Dx
  body:
    kind: DeleteOptions
    apiVersion: ${id}.example.com/v1
    dryRun:
    - All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name: []
      metadata.continue: ''
- id: one-body-own-version
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0
  body:
    kind: DeleteOptions
    apiVersion: ${id}.example.com/v1
    dryRun:
    - All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: all-body-no-kind
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=n%3Dx
  body:
    dryRun:
    - All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name: []
      metadata.continue: ''
- id: one-body-no-kind
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0
  body:
    dryRun:
    - All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: all-body-dry-run-text
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=n%3Dx
  body:
    dryRun: All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 400
      reason: BadRequest
      message: 'json: cannot unmarshal string into Go struct field DeleteOptions.dryRun of type []string'
      details: null
      items[].metadata.name: null
      metadata.continue: null
- id: one-body-dry-run-text
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0
  body:
    dryRun: All
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 400
      reason: BadRequest
      message: 'json: cannot unmarshal string into Go struct field DeleteOptions.dryRun of type []string'
      details: null
      items[].metadata.name: null
      metadata.continue: null
- id: all-body-dry-run-other
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=n%3Dx
  body:
    dryRun:
    - x
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'DeleteOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value: ["x"]: supported values: "All"'
      details:
        group: meta.k8s.io
        kind: DeleteOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: ["x"]: supported values: "All"'
          field: dryRun
      items[].metadata.name: null
      metadata.continue: null
- id: one-body-dry-run-other
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0
  body:
    dryRun:
    - x
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'DeleteOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value: ["x"]: supported values: "All"'
      details:
        group: meta.k8s.io
        kind: DeleteOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: ["x"]: supported values: "All"'
          field: dryRun
      items[].metadata.name: null
      metadata.continue: null
- id: all-body-uid
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=n%3Dx
  body:
    kind: DeleteOptions
    apiVersion: v1
    dryRun:
    - All
    preconditions:
      uid: x
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name: []
      metadata.continue: ''
- id: one-body-uid
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0
  body:
    kind: DeleteOptions
    apiVersion: v1
    dryRun:
    - All
    preconditions:
      uid: x
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: all-body-resource-version
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=n%3Dx
  body:
    kind: DeleteOptions
    apiVersion: v1
    dryRun:
    - All
    preconditions:
      resourceVersion: '1'
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name: []
      metadata.continue: ''
- id: one-body-resource-version
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0
  body:
    kind: DeleteOptions
    apiVersion: v1
    dryRun:
    - All
    preconditions:
      resourceVersion: '1'
  loose:
  - message
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: all-body-two-policies
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=n%3Dx
  body:
    kind: DeleteOptions
    apiVersion: v1
    dryRun:
    - All
    propagationPolicy: Orphan
    orphanDependents: true
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'DeleteOptions.meta.k8s.io "" is invalid: propagationPolicy: Invalid value: "Orphan": orphanDependents and deletionPropagation
        cannot be both set'
      details:
        group: meta.k8s.io
        kind: DeleteOptions
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "Orphan": orphanDependents and deletionPropagation cannot be both set'
          field: propagationPolicy
      items[].metadata.name: null
      metadata.continue: null
- id: one-body-two-policies
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0
  body:
    kind: DeleteOptions
    apiVersion: v1
    dryRun:
    - All
    propagationPolicy: Orphan
    orphanDependents: true
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 422
      reason: Invalid
      message: 'DeleteOptions.meta.k8s.io "" is invalid: propagationPolicy: Invalid value: "Orphan": orphanDependents and deletionPropagation
        cannot be both set'
      details:
        group: meta.k8s.io
        kind: DeleteOptions
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "Orphan": orphanDependents and deletionPropagation cannot be both set'
          field: propagationPolicy
      items[].metadata.name: null
      metadata.continue: null
- id: all-body-grace-text
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=n%3Dx
  body:
    kind: DeleteOptions
    apiVersion: v1
    dryRun:
    - All
    gracePeriodSeconds: '5'
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 400
      reason: BadRequest
      message: 'json: cannot unmarshal string into Go struct field DeleteOptions.gracePeriodSeconds of type int64'
      details: null
      items[].metadata.name: null
      metadata.continue: null
- id: one-body-grace-text
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0
  body:
    kind: DeleteOptions
    apiVersion: v1
    dryRun:
    - All
    gracePeriodSeconds: '5'
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 400
      reason: BadRequest
      message: 'json: cannot unmarshal string into Go struct field DeleteOptions.gracePeriodSeconds of type int64'
      details: null
      items[].metadata.name: null
      metadata.continue: null
- id: all-body-unknown-field
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=n%3Dx
  body:
    kind: DeleteOptions
    apiVersion: v1
    dryRun:
    - All
    gracePeriodSeconds: 5
    unknown: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name: []
      metadata.continue: ''
- id: one-body-unknown-field
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats/b0
  body:
    kind: DeleteOptions
    apiVersion: v1
    dryRun:
    - All
    gracePeriodSeconds: 5
    unknown: 1
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      code: 404
      reason: NotFound
      message: boats.<id>.example.com "b0" not found
      details:
        name: b0
        group: <id>.example.com
        kind: boats
      items[].metadata.name: null
      metadata.continue: null
- id: body-and-query
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?dryRun=All&labelSelector=n%3Db2
  body:
    kind: DeleteOptions
    apiVersion: v1
    gracePeriodSeconds: 0
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name:
      - b2
      metadata.continue: ''
- id: left
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name:
      - b1
      metadata.continue: ''
- id: as-it-was
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats?resourceVersion=${b1:metadata.resourceVersion}
  loose:
  - message
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name:
      - b0
      - b1
      metadata.continue: ''
- id: all-namespaces
  do: DELETE /apis/${id}.example.com/v1/boats
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
  answer:
    code: 404
    headers:
      content-type: text/plain; charset=utf-8
    text: |
      404 page not found
- id: last
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name: []
      metadata.continue: ''
- id: empty
  do: DELETE /apis/${id}.example.com/v1/namespaces/default/boats
  pick:
  - kind
  - code
  - reason
  - message
  - details
  - items[].metadata.name
  - metadata.continue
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
      items[].metadata.name: []
      metadata.continue: ''
finally:
- DELETE /apis/apiextensions.k8s.io/v1/customresourcedefinitions/boats.${id}.example.com
