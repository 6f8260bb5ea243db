about: What is wrong with the devices of a ResourceSlice and with the requests of a ResourceClaim, all told at once.
steps:
- id: plain
  do: POST /apis/resource.k8s.io/v1/resourceslices?dryRun=All
  body:
    metadata:
      name: ${id}
    spec:
      driver: gpu.example.com
      pool:
        name: p
        resourceSliceCount: 1
        generation: 1
      nodeName: n1
      devices:
      - name: a
  unordered:
  - body.details.causes
  loose:
  - message
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: ResourceSlice
      apiVersion: resource.k8s.io/v1
      metadata:
        name: <id>
        uid: <uid:1>
        generation: 1
        creationTimestamp: <time>
      spec:
        driver: gpu.example.com
        pool:
          name: p
          generation: 1
          resourceSliceCount: 1
        nodeName: n1
        devices:
        - name: a
- id: names
  do: POST /apis/resource.k8s.io/v1/resourceslices?dryRun=All
  body:
    metadata:
      name: ${id}
    spec:
      driver: gpu.example.com
      pool:
        name: p
        resourceSliceCount: 1
        generation: 1
      nodeName: n1
      devices:
      - name: a
      - name: a
      - name: B
      - {}
  unordered:
  - body.details.causes
  loose:
  - message
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ResourceSlice.resource.k8s.io "<id>" is invalid: [spec.devices[2].name: Invalid value: "B": a lowercase RFC 1123 label must consist
        of lower case alphanumeric characters or ''-'', and must start and end with an alphanumeric character (e.g. ''my-name'',  or ''123-abc'',
        regex used for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?''), spec.devices[3].name: Invalid value: "": a lowercase RFC 1123 label must
        consist of lower case alphanumeric characters or ''-'', and must start and end with an alphanumeric character (e.g. ''my-name'',  or ''123-abc'',
        regex used for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?''), spec.devices[1]: Duplicate value: "a"]'
      reason: Invalid
      details:
        name: <id>
        group: resource.k8s.io
        kind: ResourceSlice
        causes:
        - reason: FieldValueDuplicate
          message: 'Duplicate value: "a"'
          field: spec.devices[1]
        - reason: FieldValueInvalid
          message: 'Invalid value: "B": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or ''-'', and must start
            and end with an alphanumeric character (e.g. ''my-name'',  or ''123-abc'', regex used for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?'')'
          field: spec.devices[2].name
        - reason: FieldValueInvalid
          message: 'Invalid value: "": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or ''-'', and must start
            and end with an alphanumeric character (e.g. ''my-name'',  or ''123-abc'', regex used for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?'')'
          field: spec.devices[3].name
      code: 422
- id: taints
  do: POST /apis/resource.k8s.io/v1/resourceslices?dryRun=All
  body:
    metadata:
      name: ${id}
    spec:
      driver: gpu.example.com
      pool:
        name: p
        resourceSliceCount: 1
        generation: 1
      nodeName: n1
      devices:
      - name: a
        taints:
        - key: k
          effect: None
        - key: ''
          effect: NoRun
        - key: a b
  unordered:
  - body.details.causes
  loose:
  - message
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ResourceSlice.resource.k8s.io "<id>" is invalid: [spec.devices[0].taints[1].key: Invalid value: "": name part must be non-empty,
        spec.devices[0].taints[1].key: Invalid value: "": name part must consist of alphanumeric characters, ''-'', ''_'' or ''.'', and must start
        and end with an alphanumeric character (e.g. ''MyName'',  or ''my.name'',  or ''123-abc'', regex used for validation is ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]''),
        spec.devices[0].taints[1].effect: Unsupported value: "NoRun": supported values: "NoExecute", "NoSchedule", "None", spec.devices[0].taints[2].key:
        Invalid value: "a b": name part must consist of alphanumeric characters, ''-'', ''_'' or ''.'', and must start and end with an alphanumeric
        character (e.g. ''MyName'',  or ''my.name'',  or ''123-abc'', regex used for validation is ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]''),
        spec.devices[0].taints[2].effect: Required value]'
      reason: Invalid
      details:
        name: <id>
        group: resource.k8s.io
        kind: ResourceSlice
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: "NoRun": supported values: "NoExecute", "NoSchedule", "None"'
          field: spec.devices[0].taints[1].effect
        - reason: FieldValueInvalid
          message: 'Invalid value: "": name part must be non-empty'
          field: spec.devices[0].taints[1].key
        - reason: FieldValueInvalid
          message: 'Invalid value: "": name part must consist of alphanumeric characters, ''-'', ''_'' or ''.'', and must start and end with an
            alphanumeric character (e.g. ''MyName'',  or ''my.name'',  or ''123-abc'', regex used for validation is ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]'')'
          field: spec.devices[0].taints[1].key
        - reason: FieldValueRequired
          message: Required value
          field: spec.devices[0].taints[2].effect
        - reason: FieldValueInvalid
          message: 'Invalid value: "a b": name part must consist of alphanumeric characters, ''-'', ''_'' or ''.'', and must start and end with
            an alphanumeric character (e.g. ''MyName'',  or ''my.name'',  or ''123-abc'', regex used for validation is ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]'')'
          field: spec.devices[0].taints[2].key
      code: 422
- id: attributes
  do: POST /apis/resource.k8s.io/v1/resourceslices?dryRun=All
  body:
    metadata:
      name: ${id}
    spec:
      driver: gpu.example.com
      pool:
        name: p
        resourceSliceCount: 1
        generation: 1
      nodeName: n1
      devices:
      - name: a
        attributes:
          x: {}
          y:
            int: 1
            bool: true
          a b:
            version: '1.0'
          e.com/v:
            version: 1.2.3-rc.1+b
          /n:
            string: sssssssssssssssssssssssssssssssssssssssssssssssssssssssssssssssss
  unordered:
  - body.details.causes
  loose:
  - message
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ResourceSlice.resource.k8s.io "<id>" is invalid: [spec.devices[0].attributes: Invalid value: "": the domain must not be empty,
        spec.devices[0].attributes[/n].string: Too long: may not be more than 64 bytes, spec.devices[0].attributes[x]: Invalid value: "": exactly
        one value must be specified, spec.devices[0].attributes[y]: Invalid value: {"IntValue":1,"BoolValue":true,"StringValue":null,"VersionValue":null,"IntValues":null,"BoolValues":null,"StringValues":null,"VersionValues":null}:
        exactly one value must be specified, spec.devices[0].attributes: Invalid value: "a b": a valid C identifier must start with alphabetic
        character or ''_'', followed by a string of alphanumeric characters or ''_'' (e.g. ''my_name'',  or ''MY_NAME'',  or ''MyName'', regex
        used for validation is ''[A-Za-z_][A-Za-z0-9_]*''), spec.devices[0].attributes[a b].version: Invalid value: "1.0": must be a string compatible
        with semver.org spec 2.0.0]'
      reason: Invalid
      details:
        name: <id>
        group: resource.k8s.io
        kind: ResourceSlice
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "": the domain must not be empty'
          field: spec.devices[0].attributes
        - reason: FieldValueInvalid
          message: 'Invalid value: "a b": a valid C identifier must start with alphabetic character or ''_'', followed by a string of alphanumeric
            characters or ''_'' (e.g. ''my_name'',  or ''MY_NAME'',  or ''MyName'', regex used for validation is ''[A-Za-z_][A-Za-z0-9_]*'')'
          field: spec.devices[0].attributes
        - reason: FieldValueTooLong
          message: 'Too long: may not be more than 64 bytes'
          field: spec.devices[0].attributes[/n].string
        - reason: FieldValueInvalid
          message: 'Invalid value: "1.0": must be a string compatible with semver.org spec 2.0.0'
          field: spec.devices[0].attributes[a b].version
        - reason: FieldValueInvalid
          message: 'Invalid value: "": exactly one value must be specified'
          field: spec.devices[0].attributes[x]
        - reason: FieldValueInvalid
          message: 'Invalid value: {"IntValue":1,"BoolValue":true,"StringValue":null,"VersionValue":null,"IntValues":null,"BoolValues":null,"StringValues":null,"VersionValues":null}:
            exactly one value must be specified'
          field: spec.devices[0].attributes[y]
      code: 422
- id: capacity
  do: POST /apis/resource.k8s.io/v1/resourceslices?dryRun=All
  body:
    metadata:
      name: ${id}
    spec:
      driver: gpu.example.com
      pool:
        name: p
        resourceSliceCount: 1
        generation: 1
      nodeName: n1
      devices:
      - name: a
        capacity:
          m:
            value: '10'
            requestPolicy:
              default: '1'
  unordered:
  - body.details.causes
  loose:
  - message
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ResourceSlice.resource.k8s.io "<id>" is invalid: spec.devices[0].capacity[m].requestPolicy: Forbidden: allowMultipleAllocations
        must be true'
      reason: Invalid
      details:
        name: <id>
        group: resource.k8s.io
        kind: ResourceSlice
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: allowMultipleAllocations must be true'
          field: spec.devices[0].capacity[m].requestPolicy
      code: 422
- id: policies
  do: POST /apis/resource.k8s.io/v1/resourceslices?dryRun=All
  body:
    metadata:
      name: ${id}
    spec:
      driver: gpu.example.com
      pool:
        name: p
        resourceSliceCount: 1
        generation: 1
      nodeName: n1
      devices:
      - name: a
        allowMultipleAllocations: true
        capacity:
          m:
            value: '10'
            requestPolicy:
              default: '3'
              validRange:
                min: '4'
                max: '2'
                step: '20'
          n:
            value: '10'
            requestPolicy:
              validValues:
              - '1'
          o:
            value: '10'
            requestPolicy:
              default: '5'
              validValues:
              - '3'
              - '2'
              - '20'
          p:
            value: '1'
            requestPolicy:
              default: '5'
              validValues:
              - '3'
              validRange: {}
          q:
            value: '1'
            requestPolicy:
              default: '5'
              validRange: {}
  unordered:
  - body.details.causes
  loose:
  - message
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ResourceSlice.resource.k8s.io "<id>" is invalid: [spec.devices[0].capacity[q].requestPolicy.validRange.min: Required value: required
        when validRange is defined, spec.devices[0].capacity[m].requestPolicy.validRange.min: Invalid value: "3": default is less than min: 4,
        spec.devices[0].capacity[m].requestPolicy.validRange.max: Invalid value: "4": min is larger than max: 2, spec.devices[0].capacity[m].requestPolicy.validRange.max:
        Invalid value: "3": default is more than max: 2, spec.devices[0].capacity[m].requestPolicy.validRange.step: Invalid value: "20": one step
        24 is larger than capacity value: 10, spec.devices[0].capacity[m].requestPolicy.validRange.step: Invalid value: "3": value is not a multiple
        of a given step (20) from (4), spec.devices[0].capacity[m].requestPolicy.validRange.step: Invalid value: "2": value is not a multiple
        of a given step (20) from (4), spec.devices[0].capacity[n].requestPolicy.default: Required value: required when validValues is defined,
        spec.devices[0].capacity[o].requestPolicy.validValues[1]: Invalid value: "2": values must be sorted in ascending order, spec.devices[0].capacity[o].requestPolicy.validValues[2]:
        Invalid value: "20": option is larger than capacity value: 10, spec.devices[0].capacity[o].requestPolicy.validValues: Invalid value: "5":
        default value is not valid according to the requestPolicy, spec.devices[0].capacity[p].requestPolicy: Forbidden: exactly one policy can
        be specified, cannot specify "validValues" and "validRange" at the same time]'
      reason: Invalid
      details:
        name: <id>
        group: resource.k8s.io
        kind: ResourceSlice
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "3": default is more than max: 2'
          field: spec.devices[0].capacity[m].requestPolicy.validRange.max
        - reason: FieldValueInvalid
          message: 'Invalid value: "4": min is larger than max: 2'
          field: spec.devices[0].capacity[m].requestPolicy.validRange.max
        - reason: FieldValueInvalid
          message: 'Invalid value: "3": default is less than min: 4'
          field: spec.devices[0].capacity[m].requestPolicy.validRange.min
        - reason: FieldValueInvalid
          message: 'Invalid value: "20": one step 24 is larger than capacity value: 10'
          field: spec.devices[0].capacity[m].requestPolicy.validRange.step
        - reason: FieldValueInvalid
          message: 'Invalid value: "2": value is not a multiple of a given step (20) from (4)'
          field: spec.devices[0].capacity[m].requestPolicy.validRange.step
        - reason: FieldValueInvalid
          message: 'Invalid value: "3": value is not a multiple of a given step (20) from (4)'
          field: spec.devices[0].capacity[m].requestPolicy.validRange.step
        - reason: FieldValueRequired
          message: 'Required value: required when validValues is defined'
          field: spec.devices[0].capacity[n].requestPolicy.default
        - reason: FieldValueInvalid
          message: 'Invalid value: "5": default value is not valid according to the requestPolicy'
          field: spec.devices[0].capacity[o].requestPolicy.validValues
        - reason: FieldValueInvalid
          message: 'Invalid value: "2": values must be sorted in ascending order'
          field: spec.devices[0].capacity[o].requestPolicy.validValues[1]
        - reason: FieldValueInvalid
          message: 'Invalid value: "20": option is larger than capacity value: 10'
          field: spec.devices[0].capacity[o].requestPolicy.validValues[2]
        - reason: FieldValueForbidden
          message: 'Forbidden: exactly one policy can be specified, cannot specify "validValues" and "validRange" at the same time'
          field: spec.devices[0].capacity[p].requestPolicy
        - reason: FieldValueRequired
          message: 'Required value: required when validRange is defined'
          field: spec.devices[0].capacity[q].requestPolicy.validRange.min
      code: 422
- id: binding
  do: POST /apis/resource.k8s.io/v1/resourceslices?dryRun=All
  body:
    metadata:
      name: ${id}
    spec:
      driver: gpu.example.com
      pool:
        name: p
        resourceSliceCount: 1
        generation: 1
      nodeName: n1
      devices:
      - name: a
        bindingConditions:
        - a
        - a
        - b
        bindingFailureConditions:
        - b
      - name: b
        bindingConditions:
        - a
  unordered:
  - body.details.causes
  loose:
  - message
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ResourceSlice.resource.k8s.io "<id>" is invalid: [spec.devices[0].bindingConditions[1]: Duplicate value: "a", spec.devices[0].bindingFailureConditions[0]:
        Invalid value: "b": bindingFailureConditions must not overlap with bindingConditions, spec.devices[1].bindingFailureConditions: Invalid
        value: null: bindingFailureConditions are required to use bindingConditions]'
      reason: Invalid
      details:
        name: <id>
        group: resource.k8s.io
        kind: ResourceSlice
        causes:
        - reason: FieldValueDuplicate
          message: 'Duplicate value: "a"'
          field: spec.devices[0].bindingConditions[1]
        - reason: FieldValueInvalid
          message: 'Invalid value: "b": bindingFailureConditions must not overlap with bindingConditions'
          field: spec.devices[0].bindingFailureConditions[0]
        - reason: FieldValueInvalid
          message: 'Invalid value: null: bindingFailureConditions are required to use bindingConditions'
          field: spec.devices[1].bindingFailureConditions
      code: 422
- id: counters
  do: POST /apis/resource.k8s.io/v1/resourceslices?dryRun=All
  body:
    metadata:
      name: ${id}
    spec:
      driver: gpu.example.com
      pool:
        name: p
        resourceSliceCount: 1
        generation: 1
      nodeName: n1
      devices:
      - name: a
        consumesCounters:
        - counterSet: A
          counters:
            B:
              value: '1'
        - counterSet: ''
        - counterSet: A
  unordered:
  - body.details.causes
  loose:
  - message
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ResourceSlice.resource.k8s.io "<id>" is invalid: spec.devices[0].consumesCounters: Too many: 3: must have at most 2 items'
      reason: Invalid
      details:
        name: <id>
        group: resource.k8s.io
        kind: ResourceSlice
        causes:
        - reason: FieldValueTooMany
          message: 'Too many: 3: must have at most 2 items'
          field: spec.devices[0].consumesCounters
      code: 422
- id: unplaced
  do: POST /apis/resource.k8s.io/v1/resourceslices?dryRun=All
  body:
    metadata:
      name: ${id}
    spec:
      driver: gpu.example.com
      pool:
        name: p
        resourceSliceCount: 1
        generation: 1
      nodeName: n1
      devices:
      - name: a
        nodeName: n
        allNodes: true
  unordered:
  - body.details.causes
  loose:
  - message
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ResourceSlice.resource.k8s.io "<id>" is invalid: spec.devices[0]: Invalid value: null: `nodeName`, `nodeSelector` and `allNodes`
        can only be set if `perDeviceNodeSelection` is set to true in the ResourceSlice spec'
      reason: Invalid
      details:
        name: <id>
        group: resource.k8s.io
        kind: ResourceSlice
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: null: `nodeName`, `nodeSelector` and `allNodes` can only be set if `perDeviceNodeSelection` is set to true
            in the ResourceSlice spec'
          field: spec.devices[0]
      code: 422
- id: placed
  do: POST /apis/resource.k8s.io/v1/resourceslices?dryRun=All
  body:
    metadata:
      name: ${id}
    spec:
      driver: gpu.example.com
      pool:
        name: p
        resourceSliceCount: 1
        generation: 1
      perDeviceNodeSelection: true
      devices:
      - name: a
      - name: b
        nodeName: n
        allNodes: true
      - name: c
        allNodes: false
      - name: d
        nodeName: ''
      - name: e
        nodeSelector:
          nodeSelectorTerms: []
  unordered:
  - body.details.causes
  loose:
  - message
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ResourceSlice.resource.k8s.io "<id>" is invalid: [spec.devices[0]: Required value: exactly one of `nodeName`, `nodeSelector`,
        or `allNodes` is required when `perDeviceNodeSelection` is set to true in the ResourceSlice spec, spec.devices[1]: Invalid value: "{`nodeName`,
        `allNodes`}": exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when `perDeviceNodeSelection` is set to true in the
        ResourceSlice spec, spec.devices[2].allNodes: Invalid value: false: must be either unset or set to true, spec.devices[2]: Required value:
        exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when `perDeviceNodeSelection` is set to true in the ResourceSlice
        spec, spec.devices[3].nodeName: Invalid value: "": must not be empty, spec.devices[3]: Required value: exactly one of `nodeName`, `nodeSelector`,
        or `allNodes` is required when `perDeviceNodeSelection` is set to true in the ResourceSlice spec, spec.devices[4].nodeSelector.nodeSelectorTerms:
        Required value: must have at least one node selector term]'
      reason: Invalid
      details:
        name: <id>
        group: resource.k8s.io
        kind: ResourceSlice
        causes:
        - reason: FieldValueRequired
          message: 'Required value: exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when `perDeviceNodeSelection` is set
            to true in the ResourceSlice spec'
          field: spec.devices[0]
        - reason: FieldValueInvalid
          message: 'Invalid value: "{`nodeName`, `allNodes`}": exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when `perDeviceNodeSelection`
            is set to true in the ResourceSlice spec'
          field: spec.devices[1]
        - reason: FieldValueRequired
          message: 'Required value: exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when `perDeviceNodeSelection` is set
            to true in the ResourceSlice spec'
          field: spec.devices[2]
        - reason: FieldValueInvalid
          message: 'Invalid value: false: must be either unset or set to true'
          field: spec.devices[2].allNodes
        - reason: FieldValueRequired
          message: 'Required value: exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when `perDeviceNodeSelection` is set
            to true in the ResourceSlice spec'
          field: spec.devices[3]
        - reason: FieldValueInvalid
          message: 'Invalid value: "": must not be empty'
          field: spec.devices[3].nodeName
        - reason: FieldValueRequired
          message: 'Required value: must have at least one node selector term'
          field: spec.devices[4].nodeSelector.nodeSelectorTerms
      code: 422
- id: places
  do: POST /apis/resource.k8s.io/v1/resourceslices?dryRun=All
  body:
    metadata:
      name: ${id}
    spec:
      driver: gpu.example.com
      pool:
        name: p
        resourceSliceCount: 1
        generation: 1
      nodeName: n1
      allNodes: true
      perDeviceNodeSelection: false
      devices:
      - name: a
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ResourceSlice.resource.k8s.io "<id>" is invalid: [spec.perDeviceNodeSelection: Invalid value: false: must be either unset or set
        to true, spec: Invalid value: "{`nodeName`, `allNodes`}": exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection`
        is required, but multiple fields are set]'
      reason: Invalid
      details:
        name: <id>
        group: resource.k8s.io
        kind: ResourceSlice
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: false: must be either unset or set to true'
          field: spec.perDeviceNodeSelection
        - reason: FieldValueInvalid
          message: 'Invalid value: "{`nodeName`, `allNodes`}": exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection`
            is required, but multiple fields are set'
          field: spec
      code: 422
- id: terms
  do: POST /apis/resource.k8s.io/v1/resourceslices?dryRun=All
  body:
    metadata:
      name: ${id}
    spec:
      driver: gpu.example.com
      pool:
        name: p
        resourceSliceCount: 1
        generation: 1
      nodeSelector:
        nodeSelectorTerms:
        - matchFields:
          - key: metadata.name
            operator: In
            values:
            - a
        - {}
      devices:
      - name: a
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ResourceSlice.resource.k8s.io "<id>" is invalid: spec.nodeSelector.nodeSelectorTerms: Invalid value: [{"MatchExpressions":null,"MatchFields":[{"Key":"metadata.name","Operator":"In","Values":["a"]}]},{"MatchExpressions":null,"MatchFields":null}]:
        must have exactly one node selector term'
      reason: Invalid
      details:
        name: <id>
        group: resource.k8s.io
        kind: ResourceSlice
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: [{"MatchExpressions":null,"MatchFields":[{"Key":"metadata.name","Operator":"In","Values":["a"]}]},{"MatchExpressions":null,"MatchFields":null}]:
            must have exactly one node selector term'
          field: spec.nodeSelector.nodeSelectorTerms
      code: 422
- id: claim-requests
  do: POST /apis/resource.k8s.io/v1/namespaces/${ns}/resourceclaims?dryRun=All
  body:
    metadata:
      name: c
    spec:
      devices:
        requests:
        - {}
        - name: a
          exactly: {}
        - name: a
          exactly:
            deviceClassName: c
            allocationMode: x
            tolerations:
            - effect: x
            - operator: Exists
              value: v
        - name: b
          exactly:
            deviceClassName: c
          firstAvailable:
          - name: x
            deviceClassName: c
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ResourceClaim.resource.k8s.io "c" is invalid: [spec.devices.requests[0].name: Invalid value: "": a lowercase RFC 1123 label must
        consist of lower case alphanumeric characters or ''-'', and must start and end with an alphanumeric character (e.g. ''my-name'',  or ''123-abc'',
        regex used for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?''), spec.devices.requests[0]: Required value: exactly one of `exactly` or
        `firstAvailable` is required, spec.devices.requests[1].exactly.deviceClassName: Required value, spec.devices.requests[2].exactly.allocationMode:
        Unsupported value: "x": supported values: "All", "ExactCount", spec.devices.requests[2].exactly.tolerations[0].effect: Unsupported value:
        "x": supported values: "NoExecute", "NoSchedule", "None", spec.devices.requests[2].exactly.tolerations[1].value: Invalid value: "v": must
        be empty for operator `Exists`, spec.devices.requests[3]: Invalid value: null: exactly one of `exactly` or `firstAvailable` is required,
        but multiple fields are set, spec.devices.requests[2]: Duplicate value: "a"]'
      reason: Invalid
      details:
        name: c
        group: resource.k8s.io
        kind: ResourceClaim
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or ''-'', and must start
            and end with an alphanumeric character (e.g. ''my-name'',  or ''123-abc'', regex used for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?'')'
          field: spec.devices.requests[0].name
        - reason: FieldValueRequired
          message: 'Required value: exactly one of `exactly` or `firstAvailable` is required'
          field: spec.devices.requests[0]
        - reason: FieldValueRequired
          message: Required value
          field: spec.devices.requests[1].exactly.deviceClassName
        - reason: FieldValueNotSupported
          message: 'Unsupported value: "x": supported values: "All", "ExactCount"'
          field: spec.devices.requests[2].exactly.allocationMode
        - reason: FieldValueNotSupported
          message: 'Unsupported value: "x": supported values: "NoExecute", "NoSchedule", "None"'
          field: spec.devices.requests[2].exactly.tolerations[0].effect
        - reason: FieldValueInvalid
          message: 'Invalid value: "v": must be empty for operator `Exists`'
          field: spec.devices.requests[2].exactly.tolerations[1].value
        - reason: FieldValueInvalid
          message: 'Invalid value: null: exactly one of `exactly` or `firstAvailable` is required, but multiple fields are set'
          field: spec.devices.requests[3]
        - reason: FieldValueDuplicate
          message: 'Duplicate value: "a"'
          field: spec.devices.requests[2]
      code: 422
- id: claim-constraints
  do: POST /apis/resource.k8s.io/v1/namespaces/${ns}/resourceclaims?dryRun=All
  body:
    metadata:
      name: c
    spec:
      devices:
        requests:
        - name: a
          exactly:
            deviceClassName: c
        constraints:
        - requests:
          - b
          - a/b/c
          - a
          matchAttribute: x
        - {}
        - distinctAttribute: /
        - matchAttribute: e.com/a b
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ResourceClaim.resource.k8s.io "c" is invalid: [spec.devices.constraints[0].requests[0]: Invalid value: "b": must be the name of
        a request in the claim or the name of a request and a subrequest separated by ''/'', spec.devices.constraints[0].requests[1]: Invalid
        value: "a/b/c": must be the name of a request in the claim or the name of a request and a subrequest separated by ''/'', spec.devices.constraints[0].matchAttribute:
        Invalid value: "x": a fully qualified name must be a domain and a name separated by a slash, spec.devices.constraints[1]: Required value:
        exactly one of "matchAttribute" or "distinctAttribute" is required, but multiple fields are set, spec.devices.constraints[2].distinctAttribute:
        Invalid value: "": the domain must not be empty, spec.devices.constraints[2].distinctAttribute: Invalid value: "": the name must not be
        empty, spec.devices.constraints[3].matchAttribute: Invalid value: "a b": a valid C identifier must start with alphabetic character or
        ''_'', followed by a string of alphanumeric characters or ''_'' (e.g. ''my_name'',  or ''MY_NAME'',  or ''MyName'', regex used for validation
        is ''[A-Za-z_][A-Za-z0-9_]*'')]'
      reason: Invalid
      details:
        name: c
        group: resource.k8s.io
        kind: ResourceClaim
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "b": must be the name of a request in the claim or the name of a request and a subrequest separated by ''/'''
          field: spec.devices.constraints[0].requests[0]
        - reason: FieldValueInvalid
          message: 'Invalid value: "a/b/c": must be the name of a request in the claim or the name of a request and a subrequest separated by
            ''/'''
          field: spec.devices.constraints[0].requests[1]
        - reason: FieldValueInvalid
          message: 'Invalid value: "x": a fully qualified name must be a domain and a name separated by a slash'
          field: spec.devices.constraints[0].matchAttribute
        - reason: FieldValueRequired
          message: 'Required value: exactly one of "matchAttribute" or "distinctAttribute" is required, but multiple fields are set'
          field: spec.devices.constraints[1]
        - reason: FieldValueInvalid
          message: 'Invalid value: "": the domain must not be empty'
          field: spec.devices.constraints[2].distinctAttribute
        - reason: FieldValueInvalid
          message: 'Invalid value: "": the name must not be empty'
          field: spec.devices.constraints[2].distinctAttribute
        - reason: FieldValueInvalid
          message: 'Invalid value: "a b": a valid C identifier must start with alphabetic character or ''_'', followed by a string of alphanumeric
            characters or ''_'' (e.g. ''my_name'',  or ''MY_NAME'',  or ''MyName'', regex used for validation is ''[A-Za-z_][A-Za-z0-9_]*'')'
          field: spec.devices.constraints[3].matchAttribute
      code: 422
- id: claim-config
  do: POST /apis/resource.k8s.io/v1/namespaces/${ns}/resourceclaims?dryRun=All
  body:
    metadata:
      name: c
    spec:
      devices:
        requests:
        - name: a
          firstAvailable:
          - name: s
            deviceClassName: c
          - name: s
        config:
        - requests:
          - a/s
          - a/t
          - a
          - a
        - opaque:
            driver: X y
            parameters: []
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ResourceClaim.resource.k8s.io "c" is invalid: [spec.devices.requests[0].firstAvailable[1].deviceClassName: Required value, spec.devices.requests[0].firstAvailable[1]:
        Duplicate value: "s", spec.devices.config[0].requests[1]: Invalid value: "a/t": must be the name of a request in the claim or the name
        of a request and a subrequest separated by ''/'', spec.devices.config[0].requests[3]: Duplicate value: "a", spec.devices.config[0].opaque:
        Required value, spec.devices.config[1].opaque.driver: Invalid value: "X y": a lowercase RFC 1123 subdomain must consist of lower case
        alphanumeric characters, ''-'' or ''.'', and must start and end with an alphanumeric character (e.g. ''example.com'', regex used for validation
        is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*''), spec.devices.config[1].opaque.parameters: Invalid value: "<value
        omitted>": must be a valid JSON object]'
      reason: Invalid
      details:
        name: c
        group: resource.k8s.io
        kind: ResourceClaim
        causes:
        - reason: FieldValueRequired
          message: Required value
          field: spec.devices.requests[0].firstAvailable[1].deviceClassName
        - reason: FieldValueDuplicate
          message: 'Duplicate value: "s"'
          field: spec.devices.requests[0].firstAvailable[1]
        - reason: FieldValueInvalid
          message: 'Invalid value: "a/t": must be the name of a request in the claim or the name of a request and a subrequest separated by ''/'''
          field: spec.devices.config[0].requests[1]
        - reason: FieldValueDuplicate
          message: 'Duplicate value: "a"'
          field: spec.devices.config[0].requests[3]
        - reason: FieldValueRequired
          message: Required value
          field: spec.devices.config[0].opaque
        - reason: FieldValueInvalid
          message: 'Invalid value: "X y": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, ''-'' or ''.'', and
            must start and end with an alphanumeric character (e.g. ''example.com'', regex used for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*'')'
          field: spec.devices.config[1].opaque.driver
        - reason: FieldValueInvalid
          message: 'Invalid value: "<value omitted>": must be a valid JSON object'
          field: spec.devices.config[1].opaque.parameters
      code: 422
