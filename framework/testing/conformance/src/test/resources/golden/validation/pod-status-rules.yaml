about: 'What a kubelet may not say in the status of a pod: claims, devices, users, generations and containers that run again.'
steps:
- id: create
  do: POST /api/v1/namespaces/${ns}/pods
  body:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      restartPolicy: OnFailure
      nodeName: n1
      resourceClaims:
      - name: gpu
        resourceClaimName: g
      initContainers:
      - name: i
        image: i
      containers:
      - name: c
        image: i
        resources:
          requests:
            cpu: '1'
            example.com/gpu: '1'
          limits:
            example.com/gpu: '1'
          claims:
          - name: gpu
            request: r
      - name: never
        image: i
        restartPolicy: Never
        restartPolicyRules:
        - action: Restart
          exitCodes:
            operator: In
            values:
            - 42
  pick:
  - code
  - message
  - reason
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      code: null
      message: null
      reason: null
- id: claim-unknown
  do: PATCH /api/v1/namespaces/${ns}/pods/p/status?dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      resourceClaimStatuses:
      - name: none
  pick:
  - code
  - message
  - reason
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      code: 422
      message: 'Pod "p" is invalid: status.resourceClaimStatuses[0].name: Invalid value: "none": must match the name of an entry in `spec.resourceClaims`'
      reason: Invalid
- id: claim-twice
  do: PATCH /api/v1/namespaces/${ns}/pods/p/status?dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      resourceClaimStatuses:
      - name: gpu
      - name: gpu
        resourceClaimName: Not a name
  pick:
  - code
  - message
  - reason
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      code: 422
      message: 'Pod "p" is invalid: [status.resourceClaimStatuses[1].name: Duplicate value: "gpu", status.resourceClaimStatuses[1].name: Invalid
        value: "Not a name": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, ''-'' or ''.'', and must start
        and end with an alphanumeric character (e.g. ''example.com'', regex used for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*'')]'
      reason: Invalid
- id: claim-made
  do: PATCH /api/v1/namespaces/${ns}/pods/p/status?dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      resourceClaimStatuses:
      - name: gpu
        resourceClaimName: made
  pick:
  - code
  - message
  - reason
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      code: null
      message: null
      reason: null
- id: extended-empty
  do: PATCH /api/v1/namespaces/${ns}/pods/p/status?dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      extendedResourceClaimStatus:
        resourceClaimName: x
        requestMappings: []
  pick:
  - code
  - message
  - reason
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      code: 422
      message: 'Pod "p" is invalid: status.extendedResourceClaimStatus.requestMappings: Required value: at least one request mapping is required'
      reason: Invalid
- id: extended-wrong
  do: PATCH /api/v1/namespaces/${ns}/pods/p/status?dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      extendedResourceClaimStatus:
        resourceClaimName: X_
        requestMappings:
        - containerName: none
          resourceName: example.com/gpu
          requestName: r
        - containerName: c
          resourceName: example.com/other
          requestName: R
  pick:
  - code
  - message
  - reason
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      code: 422
      message: 'Pod "p" is invalid: [status.extendedResourceClaimStatus.requestMappings[0].containerName: Invalid value: "none": must match the
        name of an entry in spec.initContainers.name or spec.containers.name, status.extendedResourceClaimStatus.requestMappings[1].resourceName:
        Invalid value: "example.com/other": must match the extended resource name of an entry in spec.initContainers.resources.requests or spec.containers.resources.requests,
        status.extendedResourceClaimStatus.requestName: Invalid value: "R": a lowercase RFC 1123 label must consist of lower case alphanumeric
        characters or ''-'', and must start and end with an alphanumeric character (e.g. ''my-name'',  or ''123-abc'', regex used for validation
        is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?''), status.extendedResourceClaimStatus.resourceClaimName: Invalid value: "X_": a lowercase RFC 1123
        subdomain must consist of lower case alphanumeric characters, ''-'' or ''.'', and must start and end with an alphanumeric character (e.g.
        ''example.com'', regex used for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*'')]'
      reason: Invalid
- id: extended-twice
  do: PATCH /api/v1/namespaces/${ns}/pods/p/status?dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      extendedResourceClaimStatus:
        resourceClaimName: x
        requestMappings:
        - containerName: c
          resourceName: example.com/gpu
          requestName: r
        - containerName: c
          resourceName: example.com/gpu
          requestName: r
  pick:
  - code
  - message
  - reason
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      code: 422
      message: 'Pod "p" is invalid: [status.extendedResourceClaimStatus.requestMappings[1].containerName: Duplicate value: "c", status.extendedResourceClaimStatus.requestMappings[1].resourceName:
        Duplicate value: "example.com/gpu", status.extendedResourceClaimStatus.requestMappings[1].requestName: Duplicate value: "r"]'
      reason: Invalid
- id: extended-right
  do: PATCH /api/v1/namespaces/${ns}/pods/p/status?dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      extendedResourceClaimStatus:
        resourceClaimName: x
        requestMappings:
        - containerName: c
          resourceName: example.com/gpu
          requestName: r
  pick:
  - code
  - message
  - reason
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      code: null
      message: null
      reason: null
- id: user
  do: PATCH /api/v1/namespaces/${ns}/pods/p/status?dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      containerStatuses:
      - name: c
        image: i
        imageID: ''
        ready: false
        restartCount: 0
        user:
          linux:
            uid: -1
            gid: 4294967296
            supplementalGroups:
            - 1
            - -2
  pick:
  - code
  - message
  - reason
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      code: 422
      message: 'Pod "p" is invalid: [status.containerStatuses[0].user.linux.uid: Invalid value: -1: must be between 0 and 2147483647, inclusive,
        status.containerStatuses[0].user.linux.gid: Invalid value: 4294967296: must be between 0 and 2147483647, inclusive, status.containerStatuses[0].user.linux.supplementalGroups[1]:
        Invalid value: -2: must be between 0 and 2147483647, inclusive]'
      reason: Invalid
- id: health
  do: PATCH /api/v1/namespaces/${ns}/pods/p/status?dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      containerStatuses:
      - name: c
        image: i
        imageID: ''
        ready: false
        restartCount: 0
        allocatedResourcesStatus:
        - name: example.com/gpu
          resources:
          - resourceID: a
            health: Healthy
          - resourceID: a
            health: Ill
  pick:
  - code
  - message
  - reason
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      code: 422
      message: 'Pod "p" is invalid: [status.containerStatuses[0].allocatedResourcesStatus[0].resources[1].health: Unsupported value: "Ill": supported
        values: "Healthy", "Unhealthy", "Unknown", status.containerStatuses[0].allocatedResourcesStatus[0].resources[1].resourceID: Duplicate
        value: "a"]'
      reason: Invalid
- id: health-of-what-is-not-asked-for
  do: PATCH /api/v1/namespaces/${ns}/pods/p/status?dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      containerStatuses:
      - name: c
        image: i
        imageID: ''
        ready: false
        restartCount: 0
        allocatedResourcesStatus:
        - name: example.com/other
        - name: claim:gpu
  pick:
  - code
  - message
  - reason
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      code: 422
      message: 'Pod "p" is invalid: [status.containerStatuses[0].allocatedResourcesStatus[0].name: Invalid value: "example.com/other": must match
        one of the container''s resource requests, status.containerStatuses[0].allocatedResourcesStatus[1].name: Invalid value: "claim:gpu": must
        match one of the container''s resource claims in a format ''claim:<claimName>/<request>'' or ''claim:<claimName>'' if request is empty]'
      reason: Invalid
- id: health-of-a-claim
  do: PATCH /api/v1/namespaces/${ns}/pods/p/status?dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      containerStatuses:
      - name: c
        image: i
        imageID: ''
        ready: false
        restartCount: 0
        allocatedResourcesStatus:
        - name: claim:gpu/r
  pick:
  - code
  - message
  - reason
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      code: null
      message: null
      reason: null
- id: health-of-ephemeral
  do: PATCH /api/v1/namespaces/${ns}/pods/p/status?dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      ephemeralContainerStatuses:
      - name: c
        image: i
        imageID: ''
        ready: false
        restartCount: 0
        allocatedResourcesStatus:
        - name: x
  pick:
  - code
  - message
  - reason
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      code: 422
      message: 'Pod "p" is invalid: status.ephemeralContainerStatuses[0].allocatedResourcesStatus: Forbidden: must not be specified in container
        status'
      reason: Invalid
- id: nominated
  do: PATCH /api/v1/namespaces/${ns}/pods/p/status?dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      nominatedNodeName: n2
  pick:
  - code
  - message
  - reason
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      code: 422
      message: 'Pod "p" is invalid: status.nominatedNodeName: Forbidden: may not be set on pods that are already bound to a node'
      reason: Invalid
- id: generation
  do: PATCH /api/v1/namespaces/${ns}/pods/p/status?dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      observedGeneration: -1
      conditions:
      - type: a/b
        status: 'True'
        observedGeneration: -1
  pick:
  - code
  - message
  - reason
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      code: 422
      message: 'Pod "p" is invalid: [status.conditions[0].observedGeneration: Invalid value: -1: must be a non-negative integer, status.observedGeneration:
        Invalid value: -1: must be a non-negative integer]'
      reason: Invalid
- id: over
  do: PATCH /api/v1/namespaces/${ns}/pods/p/status
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      podIPs: []
      containerStatuses:
      - name: c
        image: i
        imageID: ''
        ready: false
        restartCount: 0
        state:
          terminated:
            exitCode: 1
      - name: never
        image: i
        imageID: ''
        ready: false
        restartCount: 0
        state:
          terminated:
            exitCode: 42
      initContainerStatuses:
      - name: i
        image: i
        imageID: ''
        ready: false
        restartCount: 0
        state:
          terminated:
            exitCode: 0
  pick:
  - code
  - message
  - reason
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      code: null
      message: null
      reason: null
- id: failed-runs-again
  do: PATCH /api/v1/namespaces/${ns}/pods/p/status?dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      containerStatuses:
      - name: c
        image: i
        imageID: ''
        ready: true
        restartCount: 1
        state:
          running: {}
      - name: never
        image: i
        imageID: ''
        ready: false
        restartCount: 0
        state:
          terminated:
            exitCode: 42
  pick:
  - code
  - message
  - reason
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      code: null
      message: null
      reason: null
- id: by-its-rule
  do: PATCH /api/v1/namespaces/${ns}/pods/p/status?dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      containerStatuses:
      - name: c
        image: i
        imageID: ''
        ready: false
        restartCount: 0
        state:
          terminated:
            exitCode: 1
      - name: never
        image: i
        imageID: ''
        ready: true
        restartCount: 1
        state:
          running: {}
  pick:
  - code
  - message
  - reason
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      code: null
      message: null
      reason: null
- id: init-that-succeeded
  do: PATCH /api/v1/namespaces/${ns}/pods/p/status?dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      initContainerStatuses:
      - name: i
        image: i
        imageID: ''
        ready: true
        restartCount: 1
        state:
          running: {}
  pick:
  - code
  - message
  - reason
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      code: 422
      message: 'Pod "p" is invalid: status.initContainerStatuses[0].state: Forbidden: may not be transitioned to non-terminated state'
      reason: Invalid
- id: over-for-good
  do: PATCH /api/v1/namespaces/${ns}/pods/p/status
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      containerStatuses:
      - name: c
        image: i
        imageID: ''
        ready: false
        restartCount: 0
        state:
          terminated:
            exitCode: 0
      - name: never
        image: i
        imageID: ''
        ready: false
        restartCount: 0
        state:
          terminated:
            exitCode: 1
  pick:
  - code
  - message
  - reason
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      code: null
      message: null
      reason: null
- id: succeeded-runs-again
  do: PATCH /api/v1/namespaces/${ns}/pods/p/status?dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      containerStatuses:
      - name: c
        image: i
        imageID: ''
        ready: true
        restartCount: 1
        state:
          running: {}
      - name: never
        image: i
        imageID: ''
        ready: true
        restartCount: 1
        state:
          running: {}
  pick:
  - code
  - message
  - reason
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      code: 422
      message: 'Pod "p" is invalid: [status.containerStatuses[0].state: Forbidden: may not be transitioned to non-terminated state, status.containerStatuses[1].state:
        Forbidden: may not be transitioned to non-terminated state]'
      reason: Invalid
