about: An update of an object that may hardly change is checked as a whole before what changed is refused, and what may not change is shown with
  all its fields.
steps:
- id: class
  do: POST /apis/storage.k8s.io/v1/storageclasses
  body:
    metadata:
      name: ${id}
    provisioner: a.b/c
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: StorageClass
      apiVersion: storage.k8s.io/v1
      metadata:
        name: <id>
        uid: <uid:1>
        resourceVersion: <rv:1>
        creationTimestamp: <time>
      provisioner: a.b/c
      reclaimPolicy: Delete
      volumeBindingMode: Immediate
- id: class-wrong
  do: PATCH /apis/storage.k8s.io/v1/storageclasses/${id}
  headers:
    Content-Type: application/merge-patch+json
  body:
    provisioner: X y
    volumeBindingMode: z
    allowedTopologies:
    - matchLabelExpressions:
      - key: a
        values: []
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'StorageClass.storage.k8s.io "<id>" is invalid: [provisioner: Invalid value: "x y": name part must consist of alphanumeric characters,
        ''-'', ''_'' or ''.'', and must start and end with an alphanumeric character (e.g. ''MyName'',  or ''my.name'',  or ''123-abc'', regex
        used for validation is ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]''), volumeBindingMode: Unsupported value: "z": supported values: "Immediate",
        "WaitForFirstConsumer", allowedTopologies[0].matchLabelExpressions[0].values: Required value, provisioner: Invalid value: "X y": field
        is immutable, volumeBindingMode: Invalid value: "z": field is immutable]'
      reason: Invalid
      details:
        name: <id>
        group: storage.k8s.io
        kind: StorageClass
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "x y": name part must consist of alphanumeric characters, ''-'', ''_'' or ''.'', and must start and end with
            an alphanumeric character (e.g. ''MyName'',  or ''my.name'',  or ''123-abc'', regex used for validation is ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]'')'
          field: provisioner
        - reason: FieldValueNotSupported
          message: 'Unsupported value: "z": supported values: "Immediate", "WaitForFirstConsumer"'
          field: volumeBindingMode
        - reason: FieldValueRequired
          message: Required value
          field: allowedTopologies[0].matchLabelExpressions[0].values
        - reason: FieldValueInvalid
          message: 'Invalid value: "X y": field is immutable'
          field: provisioner
        - reason: FieldValueInvalid
          message: 'Invalid value: "z": field is immutable'
          field: volumeBindingMode
      code: 422
- id: topologies
  do: POST /apis/storage.k8s.io/v1/storageclasses?dryRun=All
  body:
    metadata:
      name: ${id}2
    provisioner: UPPER!
    allowedTopologies:
    - {}
    - matchLabelExpressions:
      - key: a
        values:
        - x
        - x
      - key: a
        values:
        - y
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
      message: 'StorageClass.storage.k8s.io "<id>2" is invalid: [provisioner: Invalid value: "upper!": name part must consist of alphanumeric
        characters, ''-'', ''_'' or ''.'', and must start and end with an alphanumeric character (e.g. ''MyName'',  or ''my.name'',  or ''123-abc'',
        regex used for validation is ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]''), allowedTopologies[0].matchLabelExpressions: Duplicate value:
        "", allowedTopologies[1].matchLabelExpressions[0].values[1]: Duplicate value: "x", allowedTopologies[1].matchLabelExpressions[1].key:
        Duplicate value: "a", allowedTopologies[2].matchLabelExpressions: Duplicate value: ""]'
      reason: Invalid
      details:
        name: <id>2
        group: storage.k8s.io
        kind: StorageClass
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "upper!": name part must consist of alphanumeric characters, ''-'', ''_'' or ''.'', and must start and end
            with an alphanumeric character (e.g. ''MyName'',  or ''my.name'',  or ''123-abc'', regex used for validation is ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]'')'
          field: provisioner
        - reason: FieldValueDuplicate
          message: 'Duplicate value: ""'
          field: allowedTopologies[0].matchLabelExpressions
        - reason: FieldValueDuplicate
          message: 'Duplicate value: ""'
          field: allowedTopologies[0].matchLabelExpressions
        - reason: FieldValueDuplicate
          message: 'Duplicate value: ""'
          field: allowedTopologies[0].matchLabelExpressions
        - reason: FieldValueDuplicate
          message: 'Duplicate value: "x"'
          field: allowedTopologies[1].matchLabelExpressions[0].values[1]
        - reason: FieldValueDuplicate
          message: 'Duplicate value: "a"'
          field: allowedTopologies[1].matchLabelExpressions[1].key
        - reason: FieldValueDuplicate
          message: 'Duplicate value: ""'
          field: allowedTopologies[2].matchLabelExpressions
        - reason: FieldValueDuplicate
          message: 'Duplicate value: ""'
          field: allowedTopologies[2].matchLabelExpressions
        - reason: FieldValueDuplicate
          message: 'Duplicate value: ""'
          field: allowedTopologies[2].matchLabelExpressions
        - reason: FieldValueDuplicate
          message: 'Duplicate value: ""'
          field: allowedTopologies[2].matchLabelExpressions
      code: 422
- id: runtime
  do: POST /apis/node.k8s.io/v1/runtimeclasses
  body:
    metadata:
      name: ${id}
    handler: h
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: RuntimeClass
      apiVersion: node.k8s.io/v1
      metadata:
        name: <id>
        uid: <uid:2>
        resourceVersion: <rv:2>
        creationTimestamp: <time>
      handler: h
- id: runtime-wrong
  do: PATCH /apis/node.k8s.io/v1/runtimeclasses/${id}
  headers:
    Content-Type: application/merge-patch+json
  body:
    handler: X
    scheduling:
      tolerations:
      - operator: x
      - operator: x
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'RuntimeClass.node.k8s.io "<id>" is invalid: [handler: Invalid value: "X": a lowercase RFC 1123 label must consist of lower case
        alphanumeric characters or ''-'', and must start and end with an alphanumeric character (e.g. ''my-name'',  or ''123-abc'', regex used
        for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?''), scheduling.tolerations[0].operator: Invalid value: "x": operator must be Exists
        when `key` is empty, which means "match all values and all keys", scheduling.tolerations[0].operator: Unsupported value: "x": supported
        values: "Equal", "Exists", scheduling.tolerations[1].operator: Invalid value: "x": operator must be Exists when `key` is empty, which
        means "match all values and all keys", scheduling.tolerations[1].operator: Unsupported value: "x": supported values: "Equal", "Exists",
        scheduling.tolerations[1]: Duplicate value: {"Key":"","Operator":"x","Value":"","Effect":"","TolerationSeconds":null}, handler: Invalid
        value: "X": field is immutable]'
      reason: Invalid
      details:
        name: <id>
        group: node.k8s.io
        kind: RuntimeClass
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "X": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or ''-'', and must start
            and end with an alphanumeric character (e.g. ''my-name'',  or ''123-abc'', regex used for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?'')'
          field: handler
        - reason: FieldValueInvalid
          message: 'Invalid value: "x": operator must be Exists when `key` is empty, which means "match all values and all keys"'
          field: scheduling.tolerations[0].operator
        - reason: FieldValueNotSupported
          message: 'Unsupported value: "x": supported values: "Equal", "Exists"'
          field: scheduling.tolerations[0].operator
        - reason: FieldValueInvalid
          message: 'Invalid value: "x": operator must be Exists when `key` is empty, which means "match all values and all keys"'
          field: scheduling.tolerations[1].operator
        - reason: FieldValueNotSupported
          message: 'Unsupported value: "x": supported values: "Equal", "Exists"'
          field: scheduling.tolerations[1].operator
        - reason: FieldValueDuplicate
          message: 'Duplicate value: {"Key":"","Operator":"x","Value":"","Effect":"","TolerationSeconds":null}'
          field: scheduling.tolerations[1]
        - reason: FieldValueInvalid
          message: 'Invalid value: "X": field is immutable'
          field: handler
      code: 422
- id: driver
  do: POST /apis/storage.k8s.io/v1/csidrivers
  body:
    metadata:
      name: ${id}
    spec: {}
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: CSIDriver
      apiVersion: storage.k8s.io/v1
      metadata:
        name: <id>
        uid: <uid:3>
        resourceVersion: <rv:3>
        creationTimestamp: <time>
      spec:
        attachRequired: true
        podInfoOnMount: false
        volumeLifecycleModes:
        - Persistent
        storageCapacity: false
        fsGroupPolicy: ReadWriteOnceWithFSType
        requiresRepublish: false
        seLinuxMount: false
- id: driver-wrong
  do: PATCH /apis/storage.k8s.io/v1/csidrivers/${id}
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      attachRequired: false
      fsGroupPolicy: x
      volumeLifecycleModes:
      - Persistent
      - X
      serviceAccountTokenInSecrets: true
      tokenRequests:
      - audience: a
        expirationSeconds: 5
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'CSIDriver.storage.k8s.io "<id>" is invalid: [spec.fsGroupPolicy: Unsupported value: "x": supported values: "File", "None", "ReadWriteOnceWithFSType",
        spec.tokenRequests[0].expirationSeconds: Invalid value: 5: may not specify a duration less than 10 minutes, spec.volumeLifecycleModes:
        Unsupported value: "X": supported values: "Persistent", "Ephemeral", spec.attachedRequired: Invalid value: false: field is immutable,
        spec.volumeLifecycleModes: Invalid value: ["Persistent","X"]: field is immutable]'
      reason: Invalid
      details:
        name: <id>
        group: storage.k8s.io
        kind: CSIDriver
        causes:
        - reason: FieldValueNotSupported
          message: 'Unsupported value: "x": supported values: "File", "None", "ReadWriteOnceWithFSType"'
          field: spec.fsGroupPolicy
        - reason: FieldValueInvalid
          message: 'Invalid value: 5: may not specify a duration less than 10 minutes'
          field: spec.tokenRequests[0].expirationSeconds
        - reason: FieldValueNotSupported
          message: 'Unsupported value: "X": supported values: "Persistent", "Ephemeral"'
          field: spec.volumeLifecycleModes
        - reason: FieldValueInvalid
          message: 'Invalid value: false: field is immutable'
          field: spec.attachedRequired
        - reason: FieldValueInvalid
          message: 'Invalid value: ["Persistent","X"]: field is immutable'
          field: spec.volumeLifecycleModes
      code: 422
- id: driver-tokens
  do: POST /apis/storage.k8s.io/v1/csidrivers?dryRun=All
  body:
    metadata:
      name: ${id}2
    spec:
      serviceAccountTokenInSecrets: true
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'CSIDriver.storage.k8s.io "<id>2" is invalid: spec.serviceAccountTokenInSecrets: Invalid value: true: serviceAccountTokenInSecrets
        is set but no tokenRequests are specified'
      reason: Invalid
      details:
        name: <id>2
        group: storage.k8s.io
        kind: CSIDriver
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: true: serviceAccountTokenInSecrets is set but no tokenRequests are specified'
          field: spec.serviceAccountTokenInSecrets
      code: 422
- id: attachment
  do: POST /apis/storage.k8s.io/v1/volumeattachments
  body:
    metadata:
      name: ${id}
    spec:
      attacher: a.b
      nodeName: n
      source:
        inlineVolumeSpec:
          accessModes:
          - ReadWriteOnce
          csi:
            driver: a.b
            volumeHandle: v
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: VolumeAttachment
      apiVersion: storage.k8s.io/v1
      metadata:
        name: <id>
        uid: <uid:4>
        resourceVersion: <rv:4>
        creationTimestamp: <time>
      spec:
        attacher: a.b
        source:
          inlineVolumeSpec:
            csi:
              driver: a.b
              volumeHandle: v
            accessModes:
            - ReadWriteOnce
        nodeName: n
      status:
        attached: false
- id: attachment-changed
  do: PATCH /apis/storage.k8s.io/v1/volumeattachments/${id}
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      nodeName: m
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'VolumeAttachment.storage.k8s.io "<id>" is invalid: spec: Invalid value: {"Attacher":"a.b","Source":{"PersistentVolumeName":null,"InlineVolumeSpec":{"Capacity":null,"GCEPersistentDisk":null,"AWSElasticBlockStore":null,"HostPath":null,"Glusterfs":null,"NFS":null,"RBD":null,"Quobyte":null,"ISCSI":null,"FlexVolume":null,"Cinder":null,"CephFS":null,"FC":null,"Flocker":null,"AzureFile":null,"VsphereVolume":null,"AzureDisk":null,"PhotonPersistentDisk":null,"PortworxVolume":null,"ScaleIO":null,"Local":null,"StorageOS":null,"CSI":{"Driver":"a.b","VolumeHandle":"v","ReadOnly":false,"FSType":"","VolumeAttributes":null,"ControllerPublishSecretRef":null,"NodeStageSecretRef":null,"NodePublishSecretRef":null,"ControllerExpandSecretRef":null,"NodeExpandSecretRef":null},"AccessModes":["ReadWriteOnce"],"ClaimRef":null,"PersistentVolumeReclaimPolicy":"","StorageClassName":"","MountOptions":null,"VolumeMode":null,"NodeAffinity":null,"VolumeAttributesClassName":null}},"NodeName":"m"}:
        field is immutable'
      reason: Invalid
      details:
        name: <id>
        group: storage.k8s.io
        kind: VolumeAttachment
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: {"Attacher":"a.b","Source":{"PersistentVolumeName":null,"InlineVolumeSpec":{"Capacity":null,"GCEPersistentDisk":null,"AWSElasticBlockStore":null,"HostPath":null,"Glusterfs":null,"NFS":null,"RBD":null,"Quobyte":null,"ISCSI":null,"FlexVolume":null,"Cinder":null,"CephFS":null,"FC":null,"Flocker":null,"AzureFile":null,"VsphereVolume":null,"AzureDisk":null,"PhotonPersistentDisk":null,"PortworxVolume":null,"ScaleIO":null,"Local":null,"StorageOS":null,"CSI":{"Driver":"a.b","VolumeHandle":"v","ReadOnly":false,"FSType":"","VolumeAttributes":null,"ControllerPublishSecretRef":null,"NodeStageSecretRef":null,"NodePublishSecretRef":null,"ControllerExpandSecretRef":null,"NodeExpandSecretRef":null},"AccessModes":["ReadWriteOnce"],"ClaimRef":null,"PersistentVolumeReclaimPolicy":"","StorageClassName":"","MountOptions":null,"VolumeMode":null,"NodeAffinity":null,"VolumeAttributesClassName":null}},"NodeName":"m"}:
            field is immutable'
          field: spec
      code: 422
- id: attachment-name
  do: POST /apis/storage.k8s.io/v1/volumeattachments?dryRun=All
  body:
    metadata:
      name: ${id}2
    spec:
      attacher: a.b
      nodeName: n
      source:
        persistentVolumeName: A b
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'VolumeAttachment.storage.k8s.io "<id>2" is invalid: spec.source.persistentVolumeName: Invalid value: "A b": a lowercase RFC 1123
        subdomain must consist of lower case alphanumeric characters, ''-'' or ''.'', and must start and end with an alphanumeric character (e.g.
        ''example.com'', regex used for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*'')'
      reason: Invalid
      details:
        name: <id>2
        group: storage.k8s.io
        kind: VolumeAttachment
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "A b": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, ''-'' or ''.'', and
            must start and end with an alphanumeric character (e.g. ''example.com'', regex used for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*'')'
          field: spec.source.persistentVolumeName
      code: 422
- id: secrets
  do: POST /api/v1/persistentvolumes?dryRun=All
  body:
    metadata:
      name: ${id}
    spec:
      capacity:
        storage: '1'
      accessModes:
      - ReadWriteOnce
      csi:
        driver: a.b
        volumeHandle: v
        nodePublishSecretRef:
          name: A
          namespace: b.c
        controllerPublishSecretRef: {}
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'PersistentVolume "<id>" is invalid: [spec.csi.controllerPublishSecretRef.name: Required value, spec.csi.controllerPublishSecretRef.namespace:
        Required value, spec.csi.nodePublishSecretRef.name: Invalid value: "A": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric
        characters, ''-'' or ''.'', and must start and end with an alphanumeric character (e.g. ''example.com'', regex used for validation is
        ''[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*''), spec.csi.nodePublishSecretRef.namespace: Invalid value: "b.c": must
        not contain dots]'
      reason: Invalid
      details:
        name: <id>
        kind: PersistentVolume
        causes:
        - reason: FieldValueRequired
          message: Required value
          field: spec.csi.controllerPublishSecretRef.name
        - reason: FieldValueRequired
          message: Required value
          field: spec.csi.controllerPublishSecretRef.namespace
        - reason: FieldValueInvalid
          message: 'Invalid value: "A": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, ''-'' or ''.'', and
            must start and end with an alphanumeric character (e.g. ''example.com'', regex used for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*'')'
          field: spec.csi.nodePublishSecretRef.name
        - reason: FieldValueInvalid
          message: 'Invalid value: "b.c": must not contain dots'
          field: spec.csi.nodePublishSecretRef.namespace
      code: 422
- id: claims
  do: POST /apis/resource.k8s.io/v1/namespaces/${ns}/resourceclaimtemplates
  body:
    metadata:
      name: t
    spec:
      spec:
        devices:
          requests:
          - name: a
            firstAvailable:
            - name: s
              deviceClassName: c
              tolerations:
              - key: k
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: ResourceClaimTemplate
      apiVersion: resource.k8s.io/v1
      metadata:
        name: t
        namespace: <ns>
        uid: <uid:5>
        resourceVersion: <rv:5>
        creationTimestamp: <time>
      spec:
        metadata: {}
        spec:
          devices:
            requests:
            - name: a
              firstAvailable:
              - name: s
                deviceClassName: c
                allocationMode: ExactCount
                count: 1
                tolerations:
                - key: k
                  operator: Equal
- id: claims-changed
  do: PATCH /apis/resource.k8s.io/v1/namespaces/${ns}/resourceclaimtemplates/t
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      metadata:
        labels:
          a: b
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ResourceClaimTemplate.resource.k8s.io "t" is invalid: spec: Invalid value: {"labels":{"a":"b"},"Spec":{"Devices":{"Requests":[{"Name":"a","Exactly":null,"FirstAvailable":[{"Name":"s","DeviceClassName":"c","Selectors":null,"AllocationMode":"ExactCount","Count":1,"Tolerations":[{"Key":"k","Operator":"Equal","Value":"","Effect":"","TolerationSeconds":null}],"Capacity":null}]}],"Constraints":null,"Config":null}}}:
        field is immutable'
      reason: Invalid
      details:
        name: t
        group: resource.k8s.io
        kind: ResourceClaimTemplate
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: {"labels":{"a":"b"},"Spec":{"Devices":{"Requests":[{"Name":"a","Exactly":null,"FirstAvailable":[{"Name":"s","DeviceClassName":"c","Selectors":null,"AllocationMode":"ExactCount","Count":1,"Tolerations":[{"Key":"k","Operator":"Equal","Value":"","Effect":"","TolerationSeconds":null}],"Capacity":null}]}],"Constraints":null,"Config":null}}}:
            field is immutable'
          field: spec
      code: 422
- id: event
  do: POST /apis/events.k8s.io/v1/namespaces/${ns}/events
  body:
    metadata:
      name: e
    eventTime: '2026-01-01T00:00:00.000000Z'
    reportingController: a.b
    reportingInstance: i
    action: a
    reason: r
    type: Normal
    regarding:
      kind: Pod
      namespace: ${ns}
      name: p
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: Event
      apiVersion: events.k8s.io/v1
      metadata:
        name: e
        namespace: <ns>
        uid: <uid:6>
        resourceVersion: <rv:6>
        creationTimestamp: <time>
      eventTime: '2026-01-01T00:00:00.000000Z'
      reportingController: a.b
      reportingInstance: i
      action: a
      reason: r
      regarding:
        kind: Pod
        namespace: <ns>
        name: p
      type: Normal
      deprecatedSource: {}
      deprecatedFirstTimestamp: null
      deprecatedLastTimestamp: null
- id: event-changed
  do: PATCH /apis/events.k8s.io/v1/namespaces/${ns}/events/e
  headers:
    Content-Type: application/merge-patch+json
  body:
    regarding:
      name: q
    related:
      name: z
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Event "e" is invalid: [involvedObject: Invalid value: {"Kind":"Pod","Namespace":"<ns>","Name":"q","UID":"","APIVersion":"","ResourceVersion":"","FieldPath":""}:
        field is immutable, related: Invalid value: {"Kind":"","Namespace":"","Name":"z","UID":"","APIVersion":"","ResourceVersion":"","FieldPath":""}:
        field is immutable]'
      reason: Invalid
      details:
        name: e
        kind: Event
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: {"Kind":"Pod","Namespace":"<ns>","Name":"q","UID":"","APIVersion":"","ResourceVersion":"","FieldPath":""}:
            field is immutable'
          field: involvedObject
        - reason: FieldValueInvalid
          message: 'Invalid value: {"Kind":"","Namespace":"","Name":"z","UID":"","APIVersion":"","ResourceVersion":"","FieldPath":""}: field is
            immutable'
          field: related
      code: 422
finally:
- DELETE /apis/storage.k8s.io/v1/storageclasses/${id}
- DELETE /apis/node.k8s.io/v1/runtimeclasses/${id}
- DELETE /apis/storage.k8s.io/v1/csidrivers/${id}
- DELETE /apis/storage.k8s.io/v1/volumeattachments/${id}
