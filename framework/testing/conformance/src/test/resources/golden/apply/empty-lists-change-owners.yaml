about: An empty list where null is written, or within a list that is owned as a whole, is a change; elsewhere an empty list or map is none.
needs:
- apply
keep:
- managedFields
steps:
- id: role
  do: PATCH /apis/rbac.authorization.k8s.io/v1/namespaces/${ns}/roles/r?fieldManager=a
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata:
      name: r
    rules: []
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: Role
      apiVersion: rbac.authorization.k8s.io/v1
      metadata:
        name: r
        namespace: <ns>
        uid: <uid:1>
        resourceVersion: <rv:1>
        creationTimestamp: <time>
        managedFields:
        - manager: a
          operation: Apply
          apiVersion: rbac.authorization.k8s.io/v1
          time: <time>
          fieldsType: FieldsV1
          fieldsV1:
            f:rules: {}
      rules: null
- id: role-merge
  do: PATCH /apis/rbac.authorization.k8s.io/v1/namespaces/${ns}/roles/r?fieldManager=b
  headers:
    Content-Type: application/merge-patch+json
  body:
    rules: []
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Role
      apiVersion: rbac.authorization.k8s.io/v1
      metadata:
        name: r
        namespace: <ns>
        uid: <uid:1>
        resourceVersion: <rv:2>
        creationTimestamp: <time>
        managedFields:
        - manager: b
          operation: Update
          apiVersion: rbac.authorization.k8s.io/v1
          time: <time>
          fieldsType: FieldsV1
          fieldsV1:
            f:rules: {}
      rules: null
- id: role-again
  do: PATCH /apis/rbac.authorization.k8s.io/v1/namespaces/${ns}/roles/r?fieldManager=b
  headers:
    Content-Type: application/merge-patch+json
  body:
    rules: []
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Role
      apiVersion: rbac.authorization.k8s.io/v1
      metadata:
        name: r
        namespace: <ns>
        uid: <uid:1>
        resourceVersion: <rv:2>
        creationTimestamp: <time>
        managedFields:
        - manager: b
          operation: Update
          apiVersion: rbac.authorization.k8s.io/v1
          time: <time>
          fieldsType: FieldsV1
          fieldsV1:
            f:rules: {}
      rules: null
- id: endpoints
  do: PATCH /api/v1/namespaces/${ns}/endpoints/e?fieldManager=a
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: v1
    kind: Endpoints
    metadata:
      name: e
    subsets:
    - addresses:
      - ip: 1.2.3.4
  answer:
    code: 201
    headers:
      content-type: application/json
      warning:
      - 299 - "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice"
    body:
      kind: Endpoints
      apiVersion: v1
      metadata:
        name: e
        namespace: <ns>
        uid: <uid:2>
        resourceVersion: <rv:3>
        creationTimestamp: <time>
        managedFields:
        - manager: a
          operation: Apply
          apiVersion: v1
          time: <time>
          fieldsType: FieldsV1
          fieldsV1:
            f:subsets: {}
      subsets:
      - addresses:
        - ip: 1.2.3.4
- id: endpoints-merge
  do: PATCH /api/v1/namespaces/${ns}/endpoints/e?fieldManager=b
  headers:
    Content-Type: application/merge-patch+json
  body:
    subsets:
    - addresses:
      - ip: 1.2.3.4
      ports: []
  answer:
    code: 200
    headers:
      content-type: application/json
      warning:
      - 299 - "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice"
    body:
      kind: Endpoints
      apiVersion: v1
      metadata:
        name: e
        namespace: <ns>
        uid: <uid:2>
        resourceVersion: <rv:4>
        creationTimestamp: <time>
        managedFields:
        - manager: b
          operation: Update
          apiVersion: v1
          time: <time>
          fieldsType: FieldsV1
          fieldsV1:
            f:subsets: {}
      subsets:
      - addresses:
        - ip: 1.2.3.4
- id: configmap
  do: PATCH /api/v1/namespaces/${ns}/configmaps/c?fieldManager=a
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: c
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: ConfigMap
      apiVersion: v1
      metadata:
        name: c
        namespace: <ns>
        uid: <uid:3>
        resourceVersion: <rv:5>
        creationTimestamp: <time>
- id: configmap-merge
  do: PATCH /api/v1/namespaces/${ns}/configmaps/c?fieldManager=b
  headers:
    Content-Type: application/merge-patch+json
  body:
    data: {}
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: ConfigMap
      apiVersion: v1
      metadata:
        name: c
        namespace: <ns>
        uid: <uid:3>
        resourceVersion: <rv:5>
        creationTimestamp: <time>
- id: limits
  do: PATCH /api/v1/namespaces/${ns}/limitranges/l?fieldManager=a
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: v1
    kind: LimitRange
    metadata:
      name: l
    spec:
      limits:
      - type: Container
        default: {}
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: LimitRange
      apiVersion: v1
      metadata:
        name: l
        namespace: <ns>
        uid: <uid:4>
        resourceVersion: <rv:6>
        creationTimestamp: <time>
        managedFields:
        - manager: a
          operation: Apply
          apiVersion: v1
          time: <time>
          fieldsType: FieldsV1
          fieldsV1:
            f:spec:
              f:limits: {}
      spec:
        limits:
        - type: Container
- id: limits-same
  do: PATCH /api/v1/namespaces/${ns}/limitranges/l?fieldManager=b
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      limits:
      - type: Container
        default: {}
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: LimitRange
      apiVersion: v1
      metadata:
        name: l
        namespace: <ns>
        uid: <uid:4>
        resourceVersion: <rv:6>
        creationTimestamp: <time>
        managedFields:
        - manager: a
          operation: Apply
          apiVersion: v1
          time: <time>
          fieldsType: FieldsV1
          fieldsV1:
            f:spec:
              f:limits: {}
      spec:
        limits:
        - type: Container
- id: limits-max
  do: PATCH /api/v1/namespaces/${ns}/limitranges/l?fieldManager=b
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      limits:
      - type: Container
        max: {}
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: LimitRange
      apiVersion: v1
      metadata:
        name: l
        namespace: <ns>
        uid: <uid:4>
        resourceVersion: <rv:7>
        creationTimestamp: <time>
        managedFields:
        - manager: b
          operation: Update
          apiVersion: v1
          time: <time>
          fieldsType: FieldsV1
          fieldsV1:
            f:spec:
              f:limits: {}
      spec:
        limits:
        - type: Container
- id: account
  do: PATCH /api/v1/namespaces/${ns}/serviceaccounts/s?fieldManager=a
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: v1
    kind: ServiceAccount
    metadata:
      name: s
    automountServiceAccountToken: true
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: ServiceAccount
      apiVersion: v1
      metadata:
        name: s
        namespace: <ns>
        uid: <uid:5>
        resourceVersion: <rv:8>
        creationTimestamp: <time>
        managedFields:
        - manager: a
          operation: Apply
          apiVersion: v1
          time: <time>
          fieldsType: FieldsV1
          fieldsV1:
            f:automountServiceAccountToken: {}
      automountServiceAccountToken: true
- id: account-without-key
  do: PATCH /api/v1/namespaces/${ns}/serviceaccounts/s?fieldManager=b
  headers:
    Content-Type: application/merge-patch+json
  body:
    secrets:
    - {}
    - name: x
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: ServiceAccount
      apiVersion: v1
      metadata:
        name: s
        namespace: <ns>
        uid: <uid:5>
        resourceVersion: <rv:9>
        creationTimestamp: <time>
      secrets:
      - {}
      - name: x
      automountServiceAccountToken: true
- id: volume
  do: PATCH /api/v1/persistentvolumes/${id}?fieldManager=a
  headers:
    Content-Type: application/apply-patch+yaml
  body:
    apiVersion: v1
    kind: PersistentVolume
    metadata:
      name: ${id}
    spec:
      accessModes:
      - ReadWriteOnce
      capacity:
        storage: 1Gi
      hostPath:
        path: /x
      claimRef:
        name: c
        namespace: d
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: PersistentVolume
      apiVersion: v1
      metadata:
        name: <id>
        uid: <uid:6>
        resourceVersion: <rv:10>
        creationTimestamp: <time>
        finalizers:
        - kubernetes.io/pv-protection
        managedFields:
        - manager: a
          operation: Apply
          apiVersion: v1
          time: <time>
          fieldsType: FieldsV1
          fieldsV1:
            f:spec:
              f:accessModes: {}
              f:capacity:
                f:storage: {}
              f:claimRef:
                f:name: {}
                f:namespace: {}
              f:hostPath:
                f:path: {}
      spec:
        capacity:
          storage: 1Gi
        hostPath:
          path: /x
          type: ''
        accessModes:
        - ReadWriteOnce
        claimRef:
          namespace: d
          name: c
        persistentVolumeReclaimPolicy: Retain
        volumeMode: Filesystem
      status:
        phase: Pending
        lastPhaseTransitionTime: <time>
finally:
- DELETE /api/v1/persistentvolumes/${id}
