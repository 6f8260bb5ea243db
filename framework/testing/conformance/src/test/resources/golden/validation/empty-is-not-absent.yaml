about: Messages and some rules tell an empty list, map or text from none at all.
steps:
- id: no-labels
  do: POST /apis/apps/v1/namespaces/${ns}/deployments?dryRun=All
  body:
    metadata:
      name: x
    spec:
      selector:
        matchLabels:
          a: b
      template:
        spec:
          containers:
          - name: c
            image: i
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Deployment.apps "x" is invalid: spec.template.metadata.labels: Invalid value: null: `selector` does not match template `labels`'
      reason: Invalid
      details:
        name: x
        group: apps
        kind: Deployment
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: null: `selector` does not match template `labels`'
          field: spec.template.metadata.labels
      code: 422
- id: empty-labels
  do: POST /apis/apps/v1/namespaces/${ns}/deployments?dryRun=All
  body:
    metadata:
      name: x
    spec:
      selector:
        matchLabels:
          a: b
      template:
        metadata:
          labels: {}
        spec:
          containers:
          - name: c
            image: i
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Deployment.apps "x" is invalid: spec.template.metadata.labels: Invalid value: {}: `selector` does not match template `labels`'
      reason: Invalid
      details:
        name: x
        group: apps
        kind: Deployment
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: {}: `selector` does not match template `labels`'
          field: spec.template.metadata.labels
      code: 422
- id: empty-selector
  do: POST /apis/apps/v1/namespaces/${ns}/deployments?dryRun=All
  body:
    metadata:
      name: x
    spec:
      selector:
        matchLabels: {}
        matchExpressions: []
      template:
        metadata:
          labels:
            a: b
        spec:
          containers:
          - name: c
            image: i
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Deployment.apps "x" is invalid: spec.selector: Invalid value: {}: empty selector is invalid for deployment'
      reason: Invalid
      details:
        name: x
        group: apps
        kind: Deployment
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: {}: empty selector is invalid for deployment'
          field: spec.selector
      code: 422
- id: strategy
  do: POST /apis/apps/v1/namespaces/${ns}/deployments?dryRun=All
  body:
    metadata:
      name: x
    spec:
      strategy:
        type: x
        rollingUpdate:
          maxSurge: 10%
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
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Deployment.apps "x" is invalid: spec.strategy: Unsupported value: {"Type":"x","RollingUpdate":{"MaxUnavailable":0,"MaxSurge":"10%"}}:
        supported values: "Recreate", "RollingUpdate"'
      reason: Invalid
      details:
        name: x
        group: apps
        kind: Deployment
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: {"Type":"x","RollingUpdate":{"MaxUnavailable":0,"MaxSurge":"10%"}}: supported values: "Recreate", "RollingUpdate"'
          field: spec.strategy
      code: 422
- id: stateful-labels
  do: POST /apis/apps/v1/namespaces/${ns}/statefulsets?dryRun=All
  body:
    metadata:
      name: x
    spec:
      serviceName: s
      selector:
        matchLabels:
          a: b
      template:
        metadata:
          labels:
            a: b
            c: d e
        spec:
          containers:
          - name: c
            image: i
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'StatefulSet.apps "x" is invalid: spec.template.labels: Invalid value: "d e": a valid label must be an empty string or consist
        of alphanumeric characters, ''-'', ''_'' or ''.'', and must start and end with an alphanumeric character (e.g. ''MyValue'',  or ''my_value'',  or
        ''12345'', regex used for validation is ''(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?'')'
      reason: Invalid
      details:
        name: x
        group: apps
        kind: StatefulSet
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "d e": a valid label must be an empty string or consist of alphanumeric characters, ''-'', ''_'' or ''.'',
            and must start and end with an alphanumeric character (e.g. ''MyValue'',  or ''my_value'',  or ''12345'', regex used for validation
            is ''(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?'')'
          field: spec.template.labels
        - reason: FieldValueInvalid
          message: 'Invalid value: "d e": a valid label must be an empty string or consist of alphanumeric characters, ''-'', ''_'' or ''.'',
            and must start and end with an alphanumeric character (e.g. ''MyValue'',  or ''my_value'',  or ''12345'', regex used for validation
            is ''(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?'')'
          field: spec.template.labels
      code: 422
- id: volume
  do: POST /api/v1/persistentvolumes?dryRun=All
  body:
    metadata:
      name: ${id}
    spec:
      capacity: {}
      accessModes:
      - ReadWriteOnce
      hostPath:
        path: /a
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'PersistentVolume "<id>" is invalid: [spec.capacity: Required value, spec.capacity: Unsupported value: {}: supported values: "storage"]'
      reason: Invalid
      details:
        name: <id>
        kind: PersistentVolume
        causes:
        - reason: FieldValueRequired
          message: Required value
          field: spec.capacity
        - reason: FieldValueNotSupported
          message: 'Unsupported value: {}: supported values: "storage"'
          field: spec.capacity
      code: 422
- id: request
  do: POST /apis/certificates.k8s.io/v1/certificatesigningrequests?dryRun=All
  body:
    metadata:
      name: ${id}
    spec:
      signerName: a.b/c
      usages:
      - client auth
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'CertificateSigningRequest.certificates.k8s.io "<id>" is invalid: spec.request: Invalid value: null: PEM block type must be CERTIFICATE
        REQUEST'
      reason: Invalid
      details:
        name: <id>
        group: certificates.k8s.io
        kind: CertificateSigningRequest
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: null: PEM block type must be CERTIFICATE REQUEST'
          field: spec.request
      code: 422
- id: request-empty
  do: POST /apis/certificates.k8s.io/v1/certificatesigningrequests?dryRun=All
  body:
    metadata:
      name: ${id}
    spec:
      request: ''
      signerName: a.b/c
      usages:
      - client auth
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'CertificateSigningRequest.certificates.k8s.io "<id>" is invalid: spec.request: Invalid value: "": PEM block type must be CERTIFICATE
        REQUEST'
      reason: Invalid
      details:
        name: <id>
        group: certificates.k8s.io
        kind: CertificateSigningRequest
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "": PEM block type must be CERTIFICATE REQUEST'
          field: spec.request
      code: 422
- id: policy-protocol
  do: POST /apis/networking.k8s.io/v1/namespaces/${ns}/networkpolicies?dryRun=All
  body:
    metadata:
      name: x
    spec:
      podSelector: {}
      ingress:
      - ports:
        - protocol: ''
          port: 80
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'NetworkPolicy.networking.k8s.io "x" is invalid: spec.ingress[0].ports[0].protocol: Unsupported value: "": supported values: "TCP",
        "UDP", "SCTP"'
      reason: Invalid
      details:
        name: x
        group: networking.k8s.io
        kind: NetworkPolicy
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: "": supported values: "TCP", "UDP", "SCTP"'
          field: spec.ingress[0].ports[0].protocol
      code: 422
- id: preemption
  do: POST /apis/scheduling.k8s.io/v1/priorityclasses?dryRun=All
  body:
    metadata:
      name: ${id}
    value: 1
    preemptionPolicy: ''
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'PriorityClass.scheduling.k8s.io "<id>" is invalid: preemptionPolicy: Required value'
      reason: Invalid
      details:
        name: <id>
        group: scheduling.k8s.io
        kind: PriorityClass
        causes:
        - reason: FieldValueRequired
          message: Required value
          field: preemptionPolicy
      code: 422
- id: service-policy
  do: POST /api/v1/namespaces/${ns}/services?dryRun=All
  body:
    metadata:
      name: x
    spec:
      internalTrafficPolicy: ''
      ports:
      - port: 80
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Service "x" is invalid: spec.internalTrafficPolicy: Unsupported value: "": supported values: "Cluster", "Local"'
      reason: Invalid
      details:
        name: x
        kind: Service
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: "": supported values: "Cluster", "Local"'
          field: spec.internalTrafficPolicy
      code: 422
- id: netpol
  do: POST /apis/networking.k8s.io/v1/namespaces/${ns}/networkpolicies
  body:
    metadata:
      name: n
    spec:
      podSelector: {}
      policyTypes:
      - Ingress
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: NetworkPolicy
      apiVersion: networking.k8s.io/v1
      metadata:
        name: n
        namespace: <ns>
        uid: <uid:1>
        resourceVersion: <rv:1>
        generation: 1
        creationTimestamp: <time>
      spec:
        podSelector: {}
        policyTypes:
        - Ingress
- id: netpol-empty-list
  do: PUT /apis/networking.k8s.io/v1/namespaces/${ns}/networkpolicies/n
  body:
    metadata:
      name: n
    spec:
      podSelector: {}
      ingress: []
      policyTypes:
      - Ingress
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: NetworkPolicy
      apiVersion: networking.k8s.io/v1
      metadata:
        name: n
        namespace: <ns>
        uid: <uid:1>
        resourceVersion: <rv:2>
        generation: 2
        creationTimestamp: <time>
      spec:
        podSelector: {}
        policyTypes:
        - Ingress
- id: revision
  do: POST /apis/apps/v1/namespaces/${ns}/controllerrevisions?dryRun=All
  body:
    metadata:
      name: x
    revision: 1
    data: []
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ControllerRevision.apps "x" is invalid: data: Required value: data must be a valid JSON object'
      reason: Invalid
      details:
        name: x
        group: apps
        kind: ControllerRevision
        causes:
        - reason: FieldValueRequired
          message: 'Required value: data must be a valid JSON object'
          field: data
      code: 422
- id: daemons
  do: POST /apis/apps/v1/namespaces/${ns}/daemonsets?dryRun=All
  body:
    metadata:
      name: x
      annotations:
        deprecated.daemonset.template.generation: '-5'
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
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: DaemonSet
      apiVersion: apps/v1
      metadata:
        name: x
        namespace: <ns>
        uid: <uid:2>
        generation: 1
        creationTimestamp: <time>
        annotations:
          deprecated.daemonset.template.generation: '1'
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
              resources: {}
              terminationMessagePath: /dev/termination-log
              terminationMessagePolicy: File
              imagePullPolicy: Always
            restartPolicy: Always
            terminationGracePeriodSeconds: 30
            dnsPolicy: ClusterFirst
            securityContext: {}
            schedulerName: default-scheduler
        updateStrategy:
          type: RollingUpdate
          rollingUpdate:
            maxUnavailable: 1
            maxSurge: 0
        revisionHistoryLimit: 10
      status:
        currentNumberScheduled: 0
        numberMisscheduled: 0
        desiredNumberScheduled: 0
        numberReady: 0
