about: A patch that takes the version away leaves an object without any known field; a patch of a scale is judged and shown as one of any object.
steps:
- id: deployment
  do: POST /apis/apps/v1/namespaces/${ns}/deployments
  body:
    metadata:
      name: d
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
      kind: Deployment
      apiVersion: apps/v1
      metadata:
        name: d
        namespace: <ns>
        uid: <uid:1>
        resourceVersion: <rv:1>
        generation: 1
        creationTimestamp: <time>
      spec:
        replicas: 1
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
        strategy:
          type: RollingUpdate
          rollingUpdate:
            maxUnavailable: 25%
            maxSurge: 25%
        revisionHistoryLimit: 10
        progressDeadlineSeconds: 600
      status: {}
- id: removed
  do: PATCH /apis/apps/v1/namespaces/${ns}/deployments/d
  headers:
    Content-Type: application/json-patch+json
  body:
  - op: remove
    path: /apiVersion
  answer:
    code: 400
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"metadata\""
      - 299 - "unknown field \"spec\""
      - 299 - "unknown field \"status\""
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the name of the object (d based on URL) was undeterminable: name must be provided'
      reason: BadRequest
      code: 400
- id: removed-strictly
  do: PATCH /apis/apps/v1/namespaces/${ns}/deployments/d?fieldValidation=Strict
  headers:
    Content-Type: application/merge-patch+json
  body:
    apiVersion: null
    foo: 5
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: ' "" is invalid: patch: Invalid value: "{\"foo\":5,\"kind\":\"Deployment\",\"metadata\":{\"name\":\"d\",\"namespace\":\"<ns>\",\"uid\":\"<uid:1>\",\"resourceVersion\":\"<rv:1>\",\"generation\":1,\"creationTimestamp\":\"<time>\",\"managedFields\":[{\"manager\":\"golden\",\"operation\":\"Update\",\"apiVersion\":\"apps/v1\",\"time\":\"<time>\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\"f:progressDeadlineSeconds\":{},\"f:replicas\":{},\"f:revisionHistoryLimit\":{},\"f:selector\":{},\"f:strategy\":{\"f:rollingUpdate\":{\".\":{},\"f:maxSurge\":{},\"f:maxUnavailable\":{}},\"f:type\":{}},\"f:template\":{\"f:metadata\":{\"f:labels\":{\".\":{},\"f:a\":{}}},\"f:spec\":{\"f:containers\":{\"k:{\\\"name\\\":\\\"c\\\"}\":{\".\":{},\"f:image\":{},\"f:imagePullPolicy\":{},\"f:name\":{},\"f:resources\":{},\"f:terminationMessagePath\":{},\"f:terminationMessagePolicy\":{}}},\"f:dnsPolicy\":{},\"f:restartPolicy\":{},\"f:schedulerName\":{},\"f:securityContext\":{},\"f:terminationGracePeriodSeconds\":{}}}}}}]},\"spec\":{\"replicas\":1,\"selector\":{\"matchLabels\":{\"a\":\"b\"}},\"template\":{\"metadata\":{\"labels\":{\"a\":\"b\"}},\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"i\",\"resources\":{},\"terminationMessagePath\":\"/dev/termination-log\",\"terminationMessagePolicy\":\"File\",\"imagePullPolicy\":\"Always\"}],\"restartPolicy\":\"Always\",\"terminationGracePeriodSeconds\":30,\"dnsPolicy\":\"ClusterFirst\",\"securityContext\":{},\"schedulerName\":\"default-scheduler\"}},\"strategy\":{\"type\":\"RollingUpdate\",\"rollingUpdate\":{\"maxUnavailable\":\"25%\",\"maxSurge\":\"25%\"}},\"revisionHistoryLimit\":10,\"progressDeadlineSeconds\":600},\"status\":{}}":
        strict decoding error: unknown field "foo", unknown field "metadata", unknown field "spec", unknown field "status"'
      reason: Invalid
      details:
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "{\"foo\":5,\"kind\":\"Deployment\",\"metadata\":{\"name\":\"d\",\"namespace\":\"<ns>\",\"uid\":\"<uid:1>\",\"resourceVersion\":\"<rv:1>\",\"generation\":1,\"creationTimestamp\":\"<time>\",\"managedFields\":[{\"manager\":\"golden\",\"operation\":\"Update\",\"apiVersion\":\"apps/v1\",\"time\":\"<time>\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\"f:progressDeadlineSeconds\":{},\"f:replicas\":{},\"f:revisionHistoryLimit\":{},\"f:selector\":{},\"f:strategy\":{\"f:rollingUpdate\":{\".\":{},\"f:maxSurge\":{},\"f:maxUnavailable\":{}},\"f:type\":{}},\"f:template\":{\"f:metadata\":{\"f:labels\":{\".\":{},\"f:a\":{}}},\"f:spec\":{\"f:containers\":{\"k:{\\\"name\\\":\\\"c\\\"}\":{\".\":{},\"f:image\":{},\"f:imagePullPolicy\":{},\"f:name\":{},\"f:resources\":{},\"f:terminationMessagePath\":{},\"f:terminationMessagePolicy\":{}}},\"f:dnsPolicy\":{},\"f:restartPolicy\":{},\"f:schedulerName\":{},\"f:securityContext\":{},\"f:terminationGracePeriodSeconds\":{}}}}}}]},\"spec\":{\"replicas\":1,\"selector\":{\"matchLabels\":{\"a\":\"b\"}},\"template\":{\"metadata\":{\"labels\":{\"a\":\"b\"}},\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"i\",\"resources\":{},\"terminationMessagePath\":\"/dev/termination-log\",\"terminationMessagePolicy\":\"File\",\"imagePullPolicy\":\"Always\"}],\"restartPolicy\":\"Always\",\"terminationGracePeriodSeconds\":30,\"dnsPolicy\":\"ClusterFirst\",\"securityContext\":{},\"schedulerName\":\"default-scheduler\"}},\"strategy\":{\"type\":\"RollingUpdate\",\"rollingUpdate\":{\"maxUnavailable\":\"25%\",\"maxSurge\":\"25%\"}},\"revisionHistoryLimit\":10,\"progressDeadlineSeconds\":600},\"status\":{}}":
            strict decoding error: unknown field "foo", unknown field "metadata", unknown field "spec", unknown field "status"'
          field: patch
      code: 422
- id: removed-lightly
  do: PATCH /apis/apps/v1/namespaces/${ns}/deployments/d/status?fieldValidation=Ignore
  headers:
    Content-Type: application/merge-patch+json
  body:
    apiVersion: ''
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the name of the object (d based on URL) was undeterminable: name must be provided'
      reason: BadRequest
      code: 400
- id: strategic
  do: PATCH /apis/apps/v1/namespaces/${ns}/deployments/d?dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    apiVersion: null
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Deployment
      apiVersion: apps/v1
      metadata:
        name: d
        namespace: <ns>
        uid: <uid:1>
        resourceVersion: <rv:1>
        generation: 1
        creationTimestamp: <time>
      spec:
        replicas: 1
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
        strategy:
          type: RollingUpdate
          rollingUpdate:
            maxUnavailable: 25%
            maxSurge: 25%
        revisionHistoryLimit: 10
        progressDeadlineSeconds: 600
      status: {}
- id: kind-no-text
  do: PATCH /apis/apps/v1/namespaces/${ns}/deployments/d
  headers:
    Content-Type: application/json-patch+json
  body:
  - op: replace
    path: /kind
    value:
    - 1
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: ' "" is invalid: patch: Invalid value: "{\"apiVersion\":\"apps/v1\",\"kind\":[1],\"metadata\":{\"name\":\"d\",\"namespace\":\"<ns>\",\"uid\":\"<uid:1>\",\"resourceVersion\":\"<rv:1>\",\"generation\":1,\"creationTimestamp\":\"<time>\",\"managedFields\":[{\"manager\":\"golden\",\"operation\":\"Update\",\"apiVersion\":\"apps/v1\",\"time\":\"<time>\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\"f:progressDeadlineSeconds\":{},\"f:replicas\":{},\"f:revisionHistoryLimit\":{},\"f:selector\":{},\"f:strategy\":{\"f:rollingUpdate\":{\".\":{},\"f:maxSurge\":{},\"f:maxUnavailable\":{}},\"f:type\":{}},\"f:template\":{\"f:metadata\":{\"f:labels\":{\".\":{},\"f:a\":{}}},\"f:spec\":{\"f:containers\":{\"k:{\\\"name\\\":\\\"c\\\"}\":{\".\":{},\"f:image\":{},\"f:imagePullPolicy\":{},\"f:name\":{},\"f:resources\":{},\"f:terminationMessagePath\":{},\"f:terminationMessagePolicy\":{}}},\"f:dnsPolicy\":{},\"f:restartPolicy\":{},\"f:schedulerName\":{},\"f:securityContext\":{},\"f:terminationGracePeriodSeconds\":{}}}}}}]},\"spec\":{\"replicas\":1,\"selector\":{\"matchLabels\":{\"a\":\"b\"}},\"template\":{\"metadata\":{\"labels\":{\"a\":\"b\"}},\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"i\",\"resources\":{},\"terminationMessagePath\":\"/dev/termination-log\",\"terminationMessagePolicy\":\"File\",\"imagePullPolicy\":\"Always\"}],\"restartPolicy\":\"Always\",\"terminationGracePeriodSeconds\":30,\"dnsPolicy\":\"ClusterFirst\",\"securityContext\":{},\"schedulerName\":\"default-scheduler\"}},\"strategy\":{\"type\":\"RollingUpdate\",\"rollingUpdate\":{\"maxUnavailable\":\"25%\",\"maxSurge\":\"25%\"}},\"revisionHistoryLimit\":10,\"progressDeadlineSeconds\":600},\"status\":{}}":
        couldn''t get version/kind; json parse error: json: cannot unmarshal array into Go struct field .kind of type string'
      reason: Invalid
      details:
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "{\"apiVersion\":\"apps/v1\",\"kind\":[1],\"metadata\":{\"name\":\"d\",\"namespace\":\"<ns>\",\"uid\":\"<uid:1>\",\"resourceVersion\":\"<rv:1>\",\"generation\":1,\"creationTimestamp\":\"<time>\",\"managedFields\":[{\"manager\":\"golden\",\"operation\":\"Update\",\"apiVersion\":\"apps/v1\",\"time\":\"<time>\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\"f:progressDeadlineSeconds\":{},\"f:replicas\":{},\"f:revisionHistoryLimit\":{},\"f:selector\":{},\"f:strategy\":{\"f:rollingUpdate\":{\".\":{},\"f:maxSurge\":{},\"f:maxUnavailable\":{}},\"f:type\":{}},\"f:template\":{\"f:metadata\":{\"f:labels\":{\".\":{},\"f:a\":{}}},\"f:spec\":{\"f:containers\":{\"k:{\\\"name\\\":\\\"c\\\"}\":{\".\":{},\"f:image\":{},\"f:imagePullPolicy\":{},\"f:name\":{},\"f:resources\":{},\"f:terminationMessagePath\":{},\"f:terminationMessagePolicy\":{}}},\"f:dnsPolicy\":{},\"f:restartPolicy\":{},\"f:schedulerName\":{},\"f:securityContext\":{},\"f:terminationGracePeriodSeconds\":{}}}}}}]},\"spec\":{\"replicas\":1,\"selector\":{\"matchLabels\":{\"a\":\"b\"}},\"template\":{\"metadata\":{\"labels\":{\"a\":\"b\"}},\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"i\",\"resources\":{},\"terminationMessagePath\":\"/dev/termination-log\",\"terminationMessagePolicy\":\"File\",\"imagePullPolicy\":\"Always\"}],\"restartPolicy\":\"Always\",\"terminationGracePeriodSeconds\":30,\"dnsPolicy\":\"ClusterFirst\",\"securityContext\":{},\"schedulerName\":\"default-scheduler\"}},\"strategy\":{\"type\":\"RollingUpdate\",\"rollingUpdate\":{\"maxUnavailable\":\"25%\",\"maxSurge\":\"25%\"}},\"revisionHistoryLimit\":10,\"progressDeadlineSeconds\":600},\"status\":{}}":
            couldn''t get version/kind; json parse error: json: cannot unmarshal array into Go struct field .kind of type string'
          field: patch
      code: 422
- id: version-no-version
  do: PATCH /apis/apps/v1/namespaces/${ns}/deployments/d
  headers:
    Content-Type: application/json-patch+json
  body:
  - op: replace
    path: /apiVersion
    value: a/b/c
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: ' "" is invalid: patch: Invalid value: "{\"apiVersion\":\"a/b/c\",\"kind\":\"Deployment\",\"metadata\":{\"name\":\"d\",\"namespace\":\"<ns>\",\"uid\":\"<uid:1>\",\"resourceVersion\":\"<rv:1>\",\"generation\":1,\"creationTimestamp\":\"<time>\",\"managedFields\":[{\"manager\":\"golden\",\"operation\":\"Update\",\"apiVersion\":\"apps/v1\",\"time\":\"<time>\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\"f:progressDeadlineSeconds\":{},\"f:replicas\":{},\"f:revisionHistoryLimit\":{},\"f:selector\":{},\"f:strategy\":{\"f:rollingUpdate\":{\".\":{},\"f:maxSurge\":{},\"f:maxUnavailable\":{}},\"f:type\":{}},\"f:template\":{\"f:metadata\":{\"f:labels\":{\".\":{},\"f:a\":{}}},\"f:spec\":{\"f:containers\":{\"k:{\\\"name\\\":\\\"c\\\"}\":{\".\":{},\"f:image\":{},\"f:imagePullPolicy\":{},\"f:name\":{},\"f:resources\":{},\"f:terminationMessagePath\":{},\"f:terminationMessagePolicy\":{}}},\"f:dnsPolicy\":{},\"f:restartPolicy\":{},\"f:schedulerName\":{},\"f:securityContext\":{},\"f:terminationGracePeriodSeconds\":{}}}}}}]},\"spec\":{\"replicas\":1,\"selector\":{\"matchLabels\":{\"a\":\"b\"}},\"template\":{\"metadata\":{\"labels\":{\"a\":\"b\"}},\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"i\",\"resources\":{},\"terminationMessagePath\":\"/dev/termination-log\",\"terminationMessagePolicy\":\"File\",\"imagePullPolicy\":\"Always\"}],\"restartPolicy\":\"Always\",\"terminationGracePeriodSeconds\":30,\"dnsPolicy\":\"ClusterFirst\",\"securityContext\":{},\"schedulerName\":\"default-scheduler\"}},\"strategy\":{\"type\":\"RollingUpdate\",\"rollingUpdate\":{\"maxUnavailable\":\"25%\",\"maxSurge\":\"25%\"}},\"revisionHistoryLimit\":10,\"progressDeadlineSeconds\":600},\"status\":{}}":
        unexpected GroupVersion string: a/b/c'
      reason: Invalid
      details:
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "{\"apiVersion\":\"a/b/c\",\"kind\":\"Deployment\",\"metadata\":{\"name\":\"d\",\"namespace\":\"<ns>\",\"uid\":\"<uid:1>\",\"resourceVersion\":\"<rv:1>\",\"generation\":1,\"creationTimestamp\":\"<time>\",\"managedFields\":[{\"manager\":\"golden\",\"operation\":\"Update\",\"apiVersion\":\"apps/v1\",\"time\":\"<time>\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\"f:progressDeadlineSeconds\":{},\"f:replicas\":{},\"f:revisionHistoryLimit\":{},\"f:selector\":{},\"f:strategy\":{\"f:rollingUpdate\":{\".\":{},\"f:maxSurge\":{},\"f:maxUnavailable\":{}},\"f:type\":{}},\"f:template\":{\"f:metadata\":{\"f:labels\":{\".\":{},\"f:a\":{}}},\"f:spec\":{\"f:containers\":{\"k:{\\\"name\\\":\\\"c\\\"}\":{\".\":{},\"f:image\":{},\"f:imagePullPolicy\":{},\"f:name\":{},\"f:resources\":{},\"f:terminationMessagePath\":{},\"f:terminationMessagePolicy\":{}}},\"f:dnsPolicy\":{},\"f:restartPolicy\":{},\"f:schedulerName\":{},\"f:securityContext\":{},\"f:terminationGracePeriodSeconds\":{}}}}}}]},\"spec\":{\"replicas\":1,\"selector\":{\"matchLabels\":{\"a\":\"b\"}},\"template\":{\"metadata\":{\"labels\":{\"a\":\"b\"}},\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"i\",\"resources\":{},\"terminationMessagePath\":\"/dev/termination-log\",\"terminationMessagePolicy\":\"File\",\"imagePullPolicy\":\"Always\"}],\"restartPolicy\":\"Always\",\"terminationGracePeriodSeconds\":30,\"dnsPolicy\":\"ClusterFirst\",\"securityContext\":{},\"schedulerName\":\"default-scheduler\"}},\"strategy\":{\"type\":\"RollingUpdate\",\"rollingUpdate\":{\"maxUnavailable\":\"25%\",\"maxSurge\":\"25%\"}},\"revisionHistoryLimit\":10,\"progressDeadlineSeconds\":600},\"status\":{}}":
            unexpected GroupVersion string: a/b/c'
          field: patch
      code: 422
- id: scale-unknown
  do: PATCH /apis/apps/v1/namespaces/${ns}/deployments/d/scale?dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      template: {}
  answer:
    code: 200
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"spec.template\""
    body:
      kind: Scale
      apiVersion: autoscaling/v1
      metadata:
        name: d
        namespace: <ns>
        uid: <uid:1>
        resourceVersion: <rv:1>
        creationTimestamp: <time>
      spec:
        replicas: 1
      status:
        replicas: 0
        selector: a=b
- id: scale-unknown-strictly
  do: PATCH /apis/apps/v1/namespaces/${ns}/deployments/d/scale?dryRun=All&fieldValidation=Strict
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    spec:
      template: {}
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: ' "" is invalid: patch: Invalid value: "map[spec:map[template:map[]]]": strict decoding error: unknown field "spec.template"'
      reason: Invalid
      details:
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "map[spec:map[template:map[]]]": strict decoding error: unknown field "spec.template"'
          field: patch
      code: 422
- id: scale-no-struct
  do: PATCH /apis/apps/v1/namespaces/${ns}/deployments/d/scale?dryRun=All
  headers:
    Content-Type: application/strategic-merge-patch+json
  body:
    spec: x
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: ' "" is invalid: patch: Invalid value: "map[spec:x]": cannot restore struct from: string'
      reason: Invalid
      details:
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "map[spec:x]": cannot restore struct from: string'
          field: patch
      code: 422
- id: scale-no-struct-merged
  do: PATCH /apis/apps/v1/namespaces/${ns}/deployments/d/scale?dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
    - {}
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: ' "" is invalid: patch: Invalid value: "{\"apiVersion\":\"autoscaling/v1\",\"kind\":\"Scale\",\"metadata\":{\"name\":\"d\",\"namespace\":\"<ns>\",\"uid\":\"<uid:1>\",\"resourceVersion\":\"<rv:1>\",\"creationTimestamp\":\"<time>\",\"managedFields\":[{\"manager\":\"golden\",\"operation\":\"Update\",\"apiVersion\":\"autoscaling/v1\",\"time\":\"<time>\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\"f:replicas\":{}}}}]},\"spec\":[{}],\"status\":{\"replicas\":0,\"selector\":\"a=b\"}}":
        json: cannot unmarshal array into Go struct field Scale.spec of type v1.ScaleSpec'
      reason: Invalid
      details:
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "{\"apiVersion\":\"autoscaling/v1\",\"kind\":\"Scale\",\"metadata\":{\"name\":\"d\",\"namespace\":\"<ns>\",\"uid\":\"<uid:1>\",\"resourceVersion\":\"<rv:1>\",\"creationTimestamp\":\"<time>\",\"managedFields\":[{\"manager\":\"golden\",\"operation\":\"Update\",\"apiVersion\":\"autoscaling/v1\",\"time\":\"<time>\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\"f:replicas\":{}}}}]},\"spec\":[{}],\"status\":{\"replicas\":0,\"selector\":\"a=b\"}}":
            json: cannot unmarshal array into Go struct field Scale.spec of type v1.ScaleSpec'
          field: patch
      code: 422
- id: scale-no-number
  do: PATCH /apis/apps/v1/namespaces/${ns}/deployments/d/scale?dryRun=All
  headers:
    Content-Type: application/json-patch+json
  body:
  - op: replace
    path: /spec/replicas
    value: x
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: ' "" is invalid: patch: Invalid value: "{\"apiVersion\":\"autoscaling/v1\",\"kind\":\"Scale\",\"metadata\":{\"name\":\"d\",\"namespace\":\"<ns>\",\"uid\":\"<uid:1>\",\"resourceVersion\":\"<rv:1>\",\"creationTimestamp\":\"<time>\",\"managedFields\":[{\"manager\":\"golden\",\"operation\":\"Update\",\"apiVersion\":\"autoscaling/v1\",\"time\":\"<time>\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\"f:replicas\":{}}}}]},\"spec\":{\"replicas\":\"x\"},\"status\":{\"replicas\":0,\"selector\":\"a=b\"}}":
        json: cannot unmarshal string into Go struct field ScaleSpec.spec.replicas of type int32'
      reason: Invalid
      details:
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "{\"apiVersion\":\"autoscaling/v1\",\"kind\":\"Scale\",\"metadata\":{\"name\":\"d\",\"namespace\":\"<ns>\",\"uid\":\"<uid:1>\",\"resourceVersion\":\"<rv:1>\",\"creationTimestamp\":\"<time>\",\"managedFields\":[{\"manager\":\"golden\",\"operation\":\"Update\",\"apiVersion\":\"autoscaling/v1\",\"time\":\"<time>\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\"f:replicas\":{}}}}]},\"spec\":{\"replicas\":\"x\"},\"status\":{\"replicas\":0,\"selector\":\"a=b\"}}":
            json: cannot unmarshal string into Go struct field ScaleSpec.spec.replicas of type int32'
          field: patch
      code: 422
- id: scale-without-version
  do: PATCH /apis/apps/v1/namespaces/${ns}/deployments/d/scale?dryRun=All
  headers:
    Content-Type: application/merge-patch+json
  body:
    apiVersion: ''
  answer:
    code: 400
    headers:
      content-type: application/json
      warning:
      - 299 - "unknown field \"metadata\""
      - 299 - "unknown field \"spec\""
      - 299 - "unknown field \"status\""
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'the name of the object (d based on URL) was undeterminable: name must be provided'
      reason: BadRequest
      code: 400
- id: scale-put
  do: PUT /apis/apps/v1/namespaces/${ns}/deployments/d/scale?dryRun=All&fieldValidation=Strict
  body:
    apiVersion: autoscaling/v1
    kind: Scale
    metadata:
      name: d
      namespace: ${ns}
    spec:
      replicas: 1
      foo: 1
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Scale in version "v1" cannot be handled as a Scale: strict decoding error: unknown field "spec.foo"'
      reason: BadRequest
      code: 400
