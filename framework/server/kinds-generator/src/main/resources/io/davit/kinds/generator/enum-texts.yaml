# What OpenAPI says of the values that a field may have, where the published model of Kubernetes 1.23 says nothing or something else: the fields,
# and by value the text, which not every value has. The texts are those of The Kubernetes Authors (see NOTICE).
- fields:
    - io.k8s.api.core.v1.AppArmorProfile.type
  texts:
    Localhost: indicates that a profile pre-loaded on the node should be used.
    RuntimeDefault: indicates that the container runtime's default AppArmor profile should be used.
    Unconfined: indicates that no AppArmor profile should be enforced.
- fields:
    - io.k8s.api.core.v1.AzureDiskVolumeSource.cachingMode
- fields:
    - io.k8s.api.core.v1.AzureDiskVolumeSource.kind
- fields:
    - io.k8s.api.core.v1.ContainerStatus.stopSignal
    - io.k8s.api.core.v1.Lifecycle.stopSignal
- fields:
    - io.k8s.api.core.v1.HostPathVolumeSource.type
  texts:
    '': For backwards compatible, leave it empty if unset
    BlockDevice: A block device must exist at the given path
    CharDevice: A character device must exist at the given path
    Directory: A directory must exist at the given path
    DirectoryOrCreate: If nothing exists at the given path, an empty directory will be created there as needed with file mode 0755, having the same group and ownership with Kubelet.
    File: A file must exist at the given path
    FileOrCreate: If nothing exists at the given path, an empty file will be created there as needed with file mode 0644, having the same group and ownership with Kubelet.
    Socket: A UNIX socket must exist at the given path
- fields:
    - io.k8s.api.core.v1.ModifyVolumeStatus.status
  texts:
    InProgress: InProgress indicates that the volume is being modified
    Infeasible: Infeasible indicates that the request has been rejected as invalid by the CSI driver. To resolve the error, a valid VolumeAttributesClass needs to be specified
    Pending: Pending indicates that the PersistentVolumeClaim cannot be modified due to unmet requirements, such as the specified VolumeAttributesClass not existing
- fields:
    - io.k8s.api.core.v1.PersistentVolumeClaimSpec.volumeMode
    - io.k8s.api.core.v1.PersistentVolumeSpec.volumeMode
  texts:
    Block: means the volume will not be formatted with a filesystem and will remain a raw block device.
    Filesystem: means the volume will be or is formatted with a filesystem.
- fields:
    - io.k8s.api.core.v1.PodSecurityContext.fsGroupChangePolicy
  texts:
    Always: indicates that volume's ownership and permissions should always be changed whenever volume is mounted inside a Pod. This the default behavior.
    OnRootMismatch: indicates that volume's ownership and permissions will be changed only when permission and ownership of root directory does not match with expected permissions on the volume. This can help shorten the time it takes to change ownership and permissions of a volume.
- fields:
    - io.k8s.api.core.v1.PodSecurityContext.supplementalGroupsPolicy
  texts:
    Merge: means that the container's provided SupplementalGroups and FsGroup (specified in SecurityContext) will be merged with the primary user's groups as defined in the container image (in /etc/group).
    Strict: means that the container's provided SupplementalGroups and FsGroup (specified in SecurityContext) will be used instead of any groups defined in the container image.
- fields:
    - io.k8s.api.core.v1.PodSpec.preemptionPolicy
    - io.k8s.api.scheduling.v1.PriorityClass.preemptionPolicy
  texts:
    Never: means that pod never preempts other pods with lower priority.
    PreemptLowerPriority: means that pod can preempt other pods with lower priority.
- fields:
    - io.k8s.api.core.v1.ScopedResourceSelectorRequirement.scopeName
  texts:
    BestEffort: Match all pod objects that have best effort quality of service
    CrossNamespacePodAffinity: Match all pod objects that have cross-namespace pod (anti)affinity mentioned.
    NotBestEffort: Match all pod objects that do not have best effort quality of service
    NotTerminating: Match all pod objects where spec.activeDeadlineSeconds is nil
    PriorityClass: Match all pod objects that have priority class mentioned
    Terminating: Match all pod objects where spec.activeDeadlineSeconds >=0
    VolumeAttributesClass: Match all pvc objects that have volume attributes class mentioned.
- fields:
    - io.k8s.api.core.v1.SecurityContext.procMount
  texts:
    Default: uses the container runtime defaults for readonly and masked paths for /proc. Most container runtimes mask certain paths in /proc to avoid accidental security exposure of special devices or information.
    Unmasked: bypasses the default masking behavior of the container runtime and ensures the newly created /proc the container stays in tact with no modifications.
- fields:
    - io.k8s.api.core.v1.ServiceSpec.externalTrafficPolicy
  texts:
    Cluster: routes traffic to all endpoints.
    Local: preserves the source IP of the traffic by routing only to endpoints on the same node as the traffic was received on (dropping the traffic if there are no local endpoints).
- fields:
    - io.k8s.api.core.v1.ServiceSpec.internalTrafficPolicy
  texts:
    Cluster: routes traffic to all endpoints.
    Local: routes traffic only to endpoints on the same node as the client pod (dropping the traffic if there are no local endpoints).
- fields:
    - io.k8s.api.core.v1.ServiceSpec.ipFamilyPolicy
  texts:
    PreferDualStack: indicates that this service prefers dual-stack when the cluster is configured for dual-stack. If the cluster is not configured for dual-stack the service will be assigned a single IPFamily. If the IPFamily is not set in service.spec.ipFamilies then the service will be assigned the default IPFamily configured on the cluster
    RequireDualStack: indicates that this service requires dual-stack. Using IPFamilyPolicyRequireDualStack on a single stack cluster will result in validation errors. The IPFamilies (and their order) assigned to this service is based on service.spec.ipFamilies. If service.spec.ipFamilies was not provided then it will be assigned according to how they are configured on the cluster. If service.spec.ipFamilies has only one entry then the alternative IPFamily will be added by apiserver
    SingleStack: indicates that this service is required to have a single IPFamily. The IPFamily assigned is based on the default IPFamily used by the cluster or as identified by service.spec.ipFamilies field
- fields:
    - io.k8s.api.core.v1.Toleration.operator
- fields:
    - io.k8s.api.core.v1.TopologySpreadConstraint.nodeAffinityPolicy
    - io.k8s.api.core.v1.TopologySpreadConstraint.nodeTaintsPolicy
  texts:
    Honor: means use this scheduling directive when calculating pod topology spread skew.
    Ignore: means ignore this scheduling directive when calculating pod topology spread skew.
- fields:
    - io.k8s.api.core.v1.VolumeMount.mountPropagation
  texts:
    Bidirectional: means that the volume in a container will receive new mounts from the host or other containers, and its own mounts will be propagated from the container to the host or other containers. Note that this mode is recursively applied to all mounts in the volume ("rshared" in Linux terminology).
    HostToContainer: means that the volume in a container will receive new mounts from the host or other containers, but filesystems mounted inside the container won't be propagated to the host or other containers. Note that this mode is recursively applied to all mounts in the volume ("rslave" in Linux terminology).
    None: means that the volume in a container will not receive new mounts from the host or other containers, and filesystems mounted inside the container won't be propagated to the host or other containers. Note that this mode corresponds to "private" in Linux terminology.
- fields:
    - io.k8s.api.admissionregistration.v1.MatchResources.matchPolicy
    - io.k8s.api.admissionregistration.v1.MutatingWebhook.matchPolicy
    - io.k8s.api.admissionregistration.v1.ValidatingWebhook.matchPolicy
  texts:
    Equivalent: means requests should be sent to the webhook if they modify a resource listed in rules via another API group or version.
    Exact: means requests should only be sent to the webhook if they exactly match a given rule.
- fields:
    - io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec.failurePolicy
    - io.k8s.api.admissionregistration.v1.MutatingWebhook.failurePolicy
    - io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec.failurePolicy
    - io.k8s.api.admissionregistration.v1.ValidatingWebhook.failurePolicy
  texts:
    Fail: means that an error calling the webhook causes the admission to fail.
    Ignore: means that an error calling the webhook is ignored.
- fields:
    - io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec.reinvocationPolicy
    - io.k8s.api.admissionregistration.v1.MutatingWebhook.reinvocationPolicy
  texts:
    IfNeeded: indicates that the mutation may be called at least one additional time as part of the admission evaluation if the object being admitted is modified by other admission plugins after the initial mutation call.
    Never: indicates that the mutation must not be called more than once in a single admission evaluation.
- fields:
    - io.k8s.api.admissionregistration.v1.MutatingWebhook.sideEffects
    - io.k8s.api.admissionregistration.v1.ValidatingWebhook.sideEffects
  texts:
    None: means that calling the webhook will have no side effects.
    NoneOnDryRun: means that calling the webhook will possibly have side effects, but if the request being reviewed has the dry-run attribute, the side effects will be suppressed.
    Some: means that calling the webhook will possibly have side effects. If a request with the dry-run attribute would trigger a call to this webhook, the request will instead fail.
    Unknown: means that no information is known about the side effects of calling the webhook. If a request with the dry-run attribute would trigger a call to this webhook, the request will instead fail.
- fields:
    - io.k8s.api.admissionregistration.v1.Mutation.patchType
  texts:
    ApplyConfiguration: ApplyConfiguration indicates that the mutation is using apply configuration to mutate the object.
    JSONPatch: JSONPatch indicates that the object is mutated through JSON Patch.
- fields:
    - io.k8s.api.admissionregistration.v1.NamedRuleWithOperations.scope
    - io.k8s.api.admissionregistration.v1.RuleWithOperations.scope
  texts:
    '*': means that all scopes are included.
    Cluster: means that scope is limited to cluster-scoped objects. Namespace objects are cluster-scoped.
    Namespaced: means that scope is limited to namespaced objects.
- fields:
    - io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule.reason
  texts:
    FieldValueDuplicate: is used to report collisions of values that must be unique (e.g. unique IDs).
    FieldValueForbidden: is used to report valid (as per formatting rules) values which would be accepted under some conditions, but which are not permitted by the current conditions (such as security policy).
    FieldValueInvalid: is used to report malformed values (e.g. failed regex match, too long, out of bounds).
    FieldValueRequired: is used to report required values that are not provided (e.g. empty strings, null values, or empty arrays).
- fields:
    - io.k8s.api.batch.v1.JobSpec.completionMode
  texts:
    Indexed: is a Job completion mode. In this mode, the Pods of a Job get an associated completion index from 0 to (.spec.completions - 1). The Job is considered complete when a Pod completes for each completion index.
    NonIndexed: is a Job completion mode. In this mode, the Job is considered complete when there have been .spec.completions successfully completed Pods. Pod completions are homologous to each other.
- fields:
    - io.k8s.api.batch.v1.JobSpec.podReplacementPolicy
  texts:
    Failed: means to wait until a previously created Pod is fully terminated (has phase Failed or Succeeded) before creating a replacement Pod.
    TerminatingOrFailed: means that we recreate pods when they are terminating (has a metadata.deletionTimestamp) or failed.
- fields:
    - io.k8s.api.batch.v1.PodFailurePolicyOnExitCodesRequirement.operator
- fields:
    - io.k8s.api.batch.v1.PodFailurePolicyRule.action
  texts:
    Count: This is an action which might be taken on a pod failure - the pod failure is handled in the default way - the counter towards .backoffLimit, represented by the job's .status.failed field, is incremented.
    FailIndex: This is an action which might be taken on a pod failure - mark the Job's index as failed to avoid restarts within this index. This action can only be used when backoffLimitPerIndex is set.
    FailJob: This is an action which might be taken on a pod failure - mark the pod's job as Failed and terminate all running pods.
    Ignore: This is an action which might be taken on a pod failure - the counter towards .backoffLimit, represented by the job's .status.failed field, is not incremented and a replacement pod is created.
- fields:
    - io.k8s.api.networking.v1.HTTPIngressPath.pathType
  texts:
    Exact: matches the URL path exactly and with case sensitivity.
    ImplementationSpecific: matching is up to the IngressClass. Implementations can treat this as a separate PathType or treat it identically to Prefix or Exact path types.
    Prefix: 'matches based on a URL path prefix split by ''/''. Matching is case sensitive and done on a path element by element basis. A path element refers to the list of labels in the path split by the ''/'' separator. A request is a match for path p if every p is an element-wise prefix of p of the request path. Note that if the last element of the path is a substring of the last element in request path, it is not a match (e.g. /foo/bar matches /foo/bar/baz, but does not match /foo/barbaz). If multiple matching paths exist in an Ingress spec, the longest matching path is given priority. Examples: - /foo/bar does not match requests to /foo/barbaz - /foo/bar matches request to /foo/bar and /foo/bar/baz - /foo and /foo/ both match requests to /foo and /foo/. If both paths are present in an Ingress spec, the longest matching path (/foo/) is given priority.'
- fields:
    - io.k8s.api.policy.v1.PodDisruptionBudgetSpec.unhealthyPodEvictionPolicy
  texts:
    AlwaysAllow: policy means that all running pods (status.phase="Running"), but not yet healthy are considered disrupted and can be evicted regardless of whether the criteria in a PDB is met. This means perspective running pods of a disrupted application might not get a chance to become healthy. Healthy pods will be subject to the PDB for eviction.
    IfHealthyBudget: policy means that running pods (status.phase="Running"), but not yet healthy can be evicted only if the guarded application is not disrupted (status.currentHealthy is at least equal to status.desiredHealthy). Healthy pods will be subject to the PDB for eviction.
- fields:
    - io.k8s.api.resource.v1.DeviceAllocationConfiguration.source
- fields:
    - io.k8s.api.resource.v1.DeviceSubRequest.allocationMode
    - io.k8s.api.resource.v1.ExactDeviceRequest.allocationMode
- fields:
    - io.k8s.api.resource.v1.DeviceTaint.effect
    - io.k8s.api.resource.v1.DeviceToleration.effect
  texts:
    NoExecute: Evict any already-running pods that do not tolerate the device taint.
    NoSchedule: Do not allow new pods to schedule which use a tainted device unless they tolerate the taint, but allow all pods submitted to Kubelet without going through the scheduler to start, and allow all already-running pods to continue running.
    None: No effect, the taint is purely informational.
- fields:
    - io.k8s.api.storage.v1.StorageClass.volumeBindingMode
  texts:
    Immediate: indicates that PersistentVolumeClaims should be immediately provisioned and bound. This is the default mode.
    WaitForFirstConsumer: indicates that PersistentVolumeClaims should not be provisioned and bound until the first Pod is created that references the PeristentVolumeClaim. The volume provisioning and binding will occur during Pod scheduing.
