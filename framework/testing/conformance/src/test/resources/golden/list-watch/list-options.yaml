about: Every option of a list, and selectors on fields and labels.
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
- id: list-watch-false
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?watch=false
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name:
      - b0
      - b1
      - b2
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-watch-0
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?watch=0
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name:
      - b0
      - b1
      - b2
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-sendinitialevents-true
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?sendInitialEvents=true
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'ListOptions.meta.k8s.io "" is invalid: sendInitialEvents: Forbidden: sendInitialEvents is forbidden for list'
      reason: Invalid
      code: 422
      details:
        group: meta.k8s.io
        kind: ListOptions
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: sendInitialEvents is forbidden for list'
          field: sendInitialEvents
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-sendinitialevents-false
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?sendInitialEvents=false
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'ListOptions.meta.k8s.io "" is invalid: sendInitialEvents: Forbidden: sendInitialEvents is forbidden for list'
      reason: Invalid
      code: 422
      details:
        group: meta.k8s.io
        kind: ListOptions
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: sendInitialEvents is forbidden for list'
          field: sendInitialEvents
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-resourceversionmatch-notolderthan
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?resourceVersionMatch=NotOlderThan
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'ListOptions.meta.k8s.io "" is invalid: resourceVersionMatch: Forbidden: resourceVersionMatch is forbidden unless resourceVersion
        is provided'
      reason: Invalid
      code: 422
      details:
        group: meta.k8s.io
        kind: ListOptions
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: resourceVersionMatch is forbidden unless resourceVersion is provided'
          field: resourceVersionMatch
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-resourceversionmatch-notolderthan-resourceversion-0
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?resourceVersionMatch=NotOlderThan&resourceVersion=0
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name:
      - b0
      - b1
      - b2
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-resourceversionmatch-exact-resourceversion-0
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?resourceVersionMatch=Exact&resourceVersion=0
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'ListOptions.meta.k8s.io "" is invalid: resourceVersionMatch: Forbidden: resourceVersionMatch "exact" is forbidden for resourceVersion
        "0"'
      reason: Invalid
      code: 422
      details:
        group: meta.k8s.io
        kind: ListOptions
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: resourceVersionMatch "exact" is forbidden for resourceVersion "0"'
          field: resourceVersionMatch
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-resourceversionmatch-x-resourceversion-1
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?resourceVersionMatch=x&resourceVersion=1
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'ListOptions.meta.k8s.io "" is invalid: resourceVersionMatch: Unsupported value: "x": supported values: "Exact", "NotOlderThan",
        ""'
      reason: Invalid
      code: 422
      details:
        group: meta.k8s.io
        kind: ListOptions
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: "x": supported values: "Exact", "NotOlderThan", ""'
          field: resourceVersionMatch
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-resourceversionmatch-exact-resourceversion-x
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?resourceVersionMatch=Exact&resourceVersion=x
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'invalid resource version: resourceVersion: Invalid value: "x": strconv.ParseUint: parsing "x": invalid syntax'
      reason: BadRequest
      code: 400
      details: null
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-resourceversion-1
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?resourceVersion=-1
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'invalid resource version: resourceVersion: Invalid value: "-1": strconv.ParseUint: parsing "-1": invalid syntax'
      reason: BadRequest
      code: 400
      details: null
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-resourceversion-01
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?resourceVersion=01
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name:
      - b0
      - b1
      - b2
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-limit-1-resourceversionmatch-notolderthan-resourceversion-0
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?limit=1&resourceVersionMatch=NotOlderThan&resourceVersion=0
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name:
      - b0
      - b1
      - b2
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-limit-1
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?limit=1
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name:
      - b0
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: <continue>
      metadata.remainingItemCount: 2
- id: list-limit-0
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?limit=0
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name:
      - b0
      - b1
      - b2
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-limit-5
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?limit=-5
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name:
      - b0
      - b1
      - b2
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-limit-1-5
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?limit=1.5
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'strconv.ParseInt: parsing "1.5": invalid syntax'
      reason: BadRequest
      code: 400
      details: null
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-limit-99999999999999999999
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?limit=99999999999999999999
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'strconv.ParseInt: parsing "99999999999999999999": value out of range'
      reason: BadRequest
      code: 400
      details: null
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-continue-x
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?continue=x
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'invalid continue token: continue key is not valid: illegal base64 data at input byte 0'
      reason: BadRequest
      code: 400
      details: null
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-continue
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?continue=
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name:
      - b0
      - b1
      - b2
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-continue-x-resourceversion-5
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?continue=x&resourceVersion=5
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'invalid continue token: continue key is not valid: illegal base64 data at input byte 0'
      reason: BadRequest
      code: 400
      details: null
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-timeoutseconds-1
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?timeoutSeconds=1
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name:
      - b0
      - b1
      - b2
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-timeoutseconds-x
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?timeoutSeconds=x
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'strconv.ParseInt: parsing "x": invalid syntax'
      reason: BadRequest
      code: 400
      details: null
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-allowwatchbookmarks-true
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?allowWatchBookmarks=true
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name:
      - b0
      - b1
      - b2
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-includeuninitialized-true
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?includeUninitialized=true
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name:
      - b0
      - b1
      - b2
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-shardselector-x
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?shardSelector=x
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name:
      - b0
      - b1
      - b2
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-fieldselector-spec-color-red
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=spec.color=red
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name:
      - b0
      - b2
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-fieldselector-spec-colorequals-equalsred
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=spec.color==red
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name:
      - b0
      - b2
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-fieldselector-spec-color-is-not-red
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=spec.color%21=red
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name:
      - b1
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-fieldselector-spec-size-1
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=spec.size=1
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name:
      - b1
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-fieldselector-spec-size-01
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=spec.size=01
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name: []
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-fieldselector-spec-old-false
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=spec.old=false
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name: []
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-fieldselector-spec-old
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=spec.old=
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name:
      - b0
      - b1
      - b2
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-fieldselector-spec-color-red-spec-size-2
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=spec.color=red,spec.size=2
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name:
      - b2
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-fieldselector-spec-color-red-spec-size-2-2
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=spec.color=red,,spec.size=2
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name:
      - b2
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-fieldselector
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=,
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name:
      - b0
      - b1
      - b2
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-fieldselector-spec-color
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=spec.color
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'invalid selector: ''spec.color''; can''t understand ''spec.color'''
      reason: BadRequest
      code: 400
      details: null
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-fieldselectorequals-equalsred
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector==red
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'field label not supported: '
      reason: BadRequest
      code: 400
      details: null
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-fieldselector-spec-color-r-ed
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=spec.color=r%5C,ed
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name: []
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-fieldselector-spec-color-r-ed-2
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=spec.color=r%5Ced
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'invalid field selector: invalid escape sequence: \e'
      reason: BadRequest
      code: 400
      details: null
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-fieldselector-spec-color-red-2
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=spec.color=red%5C
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'invalid field selector: invalid escape sequence: \'
      reason: BadRequest
      code: 400
      details: null
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-fieldselector-spec-color-red-blue
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=spec.color%3Dred%3Dblue
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'invalid field selector: unescaped character in value: 61'
      reason: BadRequest
      code: 400
      details: null
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-fieldselector-metadata-name-b0
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=metadata.name=b0
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name:
      - b0
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-fieldselector-metadata-namespace-default
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=metadata.namespace=default
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name:
      - b0
      - b1
      - b2
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-fieldselector-metadata-namespace-other
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=metadata.namespace=other
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name: []
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-fieldselector-metadata-uid-x
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=metadata.uid=x
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'field label not supported: metadata.uid'
      reason: BadRequest
      code: 400
      details: null
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-fieldselector-metadata-labels-n-b0
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=metadata.labels.n=b0
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'field label not supported: metadata.labels.n'
      reason: BadRequest
      code: 400
      details: null
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-fieldselector-spec-list-x
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=spec.list=x
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'field label not supported: spec.list'
      reason: BadRequest
      code: 400
      details: null
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-fieldselector-name-b0
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=name=b0
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'field label not supported: name'
      reason: BadRequest
      code: 400
      details: null
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-fieldselector-metadata-name-b0-2
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=%20metadata.name=b0
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'field label not supported:  metadata.name'
      reason: BadRequest
      code: 400
      details: null
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-fieldselector-metadata-name-b0-3
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=metadata.name=%20b0
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name: []
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-fieldselector-metadata-name-b0-4
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=metadata.name+%3D+b0
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'field label not supported: metadata.name '
      reason: BadRequest
      code: 400
      details: null
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-fieldselector-metadata-name-b0-metadata-name-b1
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=metadata.name=b0,metadata.name=b1
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name: []
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-fieldselector-metadata-name-is-not
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?fieldSelector=metadata.name%21%3D
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name:
      - b0
      - b1
      - b2
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-labelselector-n-b0
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=n=b0
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name:
      - b0
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-labelselector-nequals-equalsb0
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=n==b0
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name:
      - b0
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-labelselector-n-above-1
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=n%3E1
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name: []
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-labelselector-n-above-x
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=n%3Ex
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'unable to parse requirement: values[0]: Invalid value: "x": for ''Gt'', ''Lt'' operators, the value must be an integer'
      reason: BadRequest
      code: 400
      details: null
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-labelselector-n-notin-b0
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=n+notin+(b0)
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name:
      - b1
      - b2
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-labelselector-n-in
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=n+in+()
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name: []
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-labelselector-n-in-2
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=n+in
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'unable to parse requirement: found '''' expected: ''('''
      reason: BadRequest
      code: 400
      details: null
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-labelselector-n
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=n,
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'found '''', expected: identifier after '','''
      reason: BadRequest
      code: 400
      details: null
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-labelselector-n-b0-n-b1
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=n=b0,n=b1
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: BoatList
      items[].metadata.name: []
      message: null
      reason: null
      code: null
      details: null
      metadata.continue: ''
      metadata.remainingItemCount: null
- id: list-labelselector-n-exists
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=n+exists
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'unable to parse requirement: found ''exists'', expected: in, notin, =, ==, !=, gt, lt'
      reason: BadRequest
      code: 400
      details: null
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-labelselector-n-2
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=-n
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'unable to parse requirement: <nil>: Invalid value: "-n": name part must consist of alphanumeric characters, ''-'', ''_'' or ''.'',
        and must start and end with an alphanumeric character (e.g. ''MyName'',  or ''my.name'',  or ''123-abc'', regex used for validation is
        ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]'')'
      reason: BadRequest
      code: 400
      details: null
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-labelselector-a-b-c
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=a/b/c
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'unable to parse requirement: <nil>: Invalid value: "a/b/c": a valid label key must consist of alphanumeric characters, ''-'',
        ''_'' or ''.'', and must start and end with an alphanumeric character (e.g. ''MyName'',  or ''my.name'',  or ''123-abc'', regex used for
        validation is ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]'') with an optional DNS subdomain prefix and ''/'' (e.g. ''example.com/MyName'')'
      reason: BadRequest
      code: 400
      details: null
      metadata.continue: null
      metadata.remainingItemCount: null
- id: list-labelselector-n-3
  do: GET /apis/${id}.example.com/v1/namespaces/default/boats?labelSelector=n=-
  pick:
  - kind
  - items[].metadata.name
  - message
  - reason
  - code
  - details
  - metadata.continue
  - metadata.remainingItemCount
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      items[].metadata.name: null
      message: 'unable to parse requirement: values[0][n]: Invalid value: "-": a valid label must be an empty string or consist of alphanumeric
        characters, ''-'', ''_'' or ''.'', and must start and end with an alphanumeric character (e.g. ''MyValue'',  or ''my_value'',  or ''12345'',
        regex used for validation is ''(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?'')'
      reason: BadRequest
      code: 400
      details: null
      metadata.continue: null
      metadata.remainingItemCount: null
finally:
- DELETE /apis/apiextensions.k8s.io/v1/customresourcedefinitions/boats.${id}.example.com
