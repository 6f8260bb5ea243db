about: A value of a wrong type is told with the Go structs that are inlined on the way to it.
steps:
- id: volume
  do: POST /api/v1/persistentvolumes
  body:
    metadata:
      name: x
    spec:
      azureDisk:
        diskName: true
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'PersistentVolume in version "v1" cannot be handled as a PersistentVolume: json: cannot unmarshal bool into Go struct field AzureDiskVolumeSource.spec.PersistentVolumeSource.azureDisk.diskName
        of type string'
      reason: BadRequest
      code: 400
- id: pod-volume
  do: POST /api/v1/namespaces/${ns}/pods
  body:
    metadata:
      name: x
    spec:
      volumes:
      - name: v
        rbd:
          image: true
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Pod in version "v1" cannot be handled as a Pod: json: cannot unmarshal bool into Go struct field RBDVolumeSource.spec.volumes.VolumeSource.rbd.image
        of type string'
      reason: BadRequest
      code: 400
- id: probe
  do: POST /api/v1/namespaces/${ns}/pods
  body:
    metadata:
      name: x
    spec:
      containers:
      - name: c
        livenessProbe:
          httpGet:
            path: 5
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Pod in version "v1" cannot be handled as a Pod: json: cannot unmarshal number into Go struct field HTTPGetAction.spec.containers.livenessProbe.ProbeHandler.httpGet.path
        of type string'
      reason: BadRequest
      code: 400
- id: ephemeral
  do: POST /api/v1/namespaces/${ns}/pods
  body:
    metadata:
      name: x
    spec:
      ephemeralContainers:
      - image: 5
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Pod in version "v1" cannot be handled as a Pod: json: cannot unmarshal number into Go struct field EphemeralContainer.spec.ephemeralContainers.EphemeralContainerCommon.image
        of type string'
      reason: BadRequest
      code: 400
- id: ingress
  do: POST /apis/networking.k8s.io/v1/namespaces/${ns}/ingresses
  body:
    metadata:
      name: x
    spec:
      rules:
      - http:
          paths:
          - backend:
              service:
                name: []
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Ingress in version "v1" cannot be handled as a Ingress: json: cannot unmarshal array into Go struct field IngressServiceBackend.spec.rules.IngressRuleValue.http.paths.backend.service.name
        of type string'
      reason: BadRequest
      code: 400
- id: env
  do: POST /api/v1/namespaces/${ns}/pods
  body:
    metadata:
      name: x
    spec:
      containers:
      - name: c
        env:
        - valueFrom:
            configMapKeyRef:
              name: 5
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Pod in version "v1" cannot be handled as a Pod: json: cannot unmarshal number into Go struct field ConfigMapKeySelector.spec.containers.env.valueFrom.configMapKeyRef.LocalObjectReference.name
        of type string'
      reason: BadRequest
      code: 400
- id: webhook
  do: POST /apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations
  body:
    metadata:
      name: x
    webhooks:
    - rules:
      - apiGroups:
        - 5
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ValidatingWebhookConfiguration in version "v1" cannot be handled as a ValidatingWebhookConfiguration: json: cannot unmarshal number
        into Go struct field RuleWithOperations.webhooks.rules.Rule.apiGroups of type string'
      reason: BadRequest
      code: 400
- id: claim
  do: POST /apis/resource.k8s.io/v1/namespaces/${ns}/resourceclaims
  body:
    metadata:
      name: x
    spec:
      devices:
        config:
        - opaque: 5
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ResourceClaim in version "v1" cannot be handled as a ResourceClaim: json: cannot unmarshal number into Go struct field DeviceClaimConfiguration.spec.devices.config.DeviceConfiguration.opaque
        of type v1.OpaqueDeviceConfiguration'
      reason: BadRequest
      code: 400
- id: time
  do: POST /api/v1/namespaces/${ns}/events
  body:
    metadata:
      name: x
    firstTimestamp: é"\
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Event in version "v1" cannot be handled as a Event: parsing time "\xc3\xa9\"\\" as "2006-01-02T15:04:05Z07:00": cannot parse "\xc3\xa9\"\\"
        as "2006"'
      reason: BadRequest
      code: 400
