# Differences from kube-apiserver 1.34 that do not fail the comparison. A pattern is searched for in a line of its output.
# Davit follows 1.36. `golden` names a case in framework/testing/conformance that has the recorded response of 1.36;
# `source` names the place in kubernetes/kubernetes that changed after 1.34.

- pattern: '^causes .*: lacks \S*(\.driver|\.attacher|drivers\[\d+\]\.name):Invalid'
  golden: validation/persistent-volume.yaml
  why: An empty driver name is reported as required, and no longer also as invalid.
- pattern: '^causes RuntimeClass .* scheduling\.tolerations(\.tolerations)?\[\d+\]\.\w+:'
  golden: validation/small-kinds.yaml
  why: The field path no longer repeats "tolerations".
- pattern: '^causes Resource(Claim|ClaimTemplate|Slice) .*\(twice\): .*:Duplicate'
  source: validateSet in pkg/apis/resource/validation/validation.go
  why: A duplicate is reported at the list item, not at its key.
- pattern: '^causes ResourceClaim .*(firstAvailable \(item\)|matchAttribute \(empty\))'
  source: validateDeviceRequest and validateQualifiedName, in the same file
- pattern: '^causes ResourceSlice .*(attributes\[a\]:(Required|Invalid)|lacks \S*counterSet:Invalid)'
  source: validateDeviceAttribute and validateDeviceCounterConsumption, in the same file
- pattern: '^\w+ ResourceSlice .*(only one of `sharedCounters` or `devices`|sharedCounters \(item\): adds spec:Invalid)'
  source: validateResourceSliceSpec, in the same file
- pattern: '^causes ResourceClaim update '
  source: ValidateResourceClaimUpdate, in the same file
  why: An update is checked only for immutability.
- pattern: '^stores ResourceSlice .*: lacks spec\.devices=null'
  source: ResourceSliceSpec.Devices in staging/src/k8s.io/api/resource/v1/types.go
  why: The field is omitted when it is empty.
- pattern: '^causes ResourceSlice .*\.(attributes|capacity) \(bad key\)'
  golden: validation/device-rules.yaml
  why: An invalid key is reported at the map.
- pattern: '^\w+ CSIDriver .*serviceAccountTokenInSecrets'
  golden: protobuf/csidriver-storage.k8s.io-v1-2.yaml
  why: The field is new.
- pattern: '^warns CustomResourceDefinition .*unrecognized format'
  golden: crd/validate-formats.yaml
- pattern: '^causes HorizontalPodAutoscaler .*spec\.maxReplicas:Required'
  golden: validation/horizontal-pod-autoscaler.yaml
- pattern: '^causes PriorityLevelConfiguration .*type:(NotSupported|Required)'
  golden: validation/flow-control.yaml
- pattern: '^causes StorageClass update .* (parameters|provisioner|reclaimPolicy):(Forbidden|Invalid)'
  golden: validation/storage-classes-and-drivers.yaml
  why: A change of an immutable field is invalid, no longer forbidden.
- pattern: '^causes RuntimeClass .* handler:(Required|Invalid)'
  golden: validation/small-kinds.yaml
- pattern: '^accepts StorageClass reapply parameters '
  golden: validation/storage-classes-and-drivers.yaml
  why: Immutability is checked with ValidateImmutableField, for which an empty map equals none.
- pattern: '^message impersonation User=eve:'
  golden: kubectl/forbidden.yaml
  why: With constrained impersonation, the denial is about the request and no longer about the user.

# Deliberate differences.

- pattern: '^rejects Pod binding metadata\.(labels|annotations) \(bad key\)'
  why: kube-apiserver copies the invalid key to the pod.
- pattern: '^stores DeviceClass reapply spec\.selectors .*generation'
  why: kube-apiserver advances the generation although nothing changes.

# Not aligned yet. Both servers accept these requests, or both reject them.

- pattern: '^causes PersistentVolume update .*key \((dropped|empty|null)\): adds nodeAffinity:Invalid'
- pattern: '^causes PersistentVolumeClaim update spec\.dataSource\.apiGroup \(empty\): lacks spec:Invalid'
- pattern: '^causes Pod resize .*resources\.claims \(item\): adds spec:Forbidden'
- pattern: '^causes Node .*lacks spec\.podCIDRs:InternalError'
- pattern: '^message claim_status changed allocation: .* status\.allocation: Invalid value: .*field is immutable'
- pattern: '^stores \w+WebhookConfiguration reapply .*caBundle \(empty\): .*generation'
