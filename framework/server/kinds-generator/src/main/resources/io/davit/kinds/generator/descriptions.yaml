# Where the published libraries lost lines of a description, or tell something else than the API does.
# gaps: by definition, or definition and field, which white space stands before a word, or after the last; words count from 0.
gaps:
  io.k8s.api.admissionregistration.v1.MatchResources.namespaceSelector: {49: "\n\n", 93: "\n\n", 140: "\n\n", 148: "\n\n"}
  io.k8s.api.admissionregistration.v1.MutatingWebhook.namespaceSelector: {47: "\n\n", 91: "\n\n", 138: "\n\n", 146: "\n\n"}
  io.k8s.api.admissionregistration.v1.Mutation.patchType: {13: "\n"}
  io.k8s.api.admissionregistration.v1.NamedRuleWithOperations.scope: {58: "\n"}
  io.k8s.api.admissionregistration.v1.ParamRef.selector: {23: "\n\n", 42: "\n\n"}
  io.k8s.api.admissionregistration.v1.RuleWithOperations.scope: {58: "\n"}
  io.k8s.api.admissionregistration.v1.ValidatingWebhook.namespaceSelector: {47: "\n\n", 91: "\n\n", 138: "\n\n", 146: "\n\n"}
  io.k8s.api.admissionregistration.v1.Validation.expression: {34: "\n\n", 126: "\n  ", 137: "\n", 160: "\n  ", 162: "\n", 176: "\n  ", 178: "\n\n", 199: "\n\n", 259: "\n\t  ", 271: "\n\t  ", 277: "\n", 278: "\n  ", 289: "\n  ", 300: "\n  ", 311: "\n\n", 342: "\n  ", 362: "\n    ", 372: "\n  ", 394: "\n    ", 413: "\n    ", 421: "\n"}
  io.k8s.api.admissionregistration.v1.WebhookClientConfig.service: {17: "\n\n"}
  io.k8s.api.autoscaling.v2.HPAScalingRules.tolerance: {50: "\n\n", 87: "\n\n"}
  io.k8s.api.batch.v1.JobStatus.terminating: {16: "\n\n"}
  io.k8s.api.batch.v1.JobStatus.uncountedTerminatedPods: {21: "\n\n", 49: "\n\n", 78: "\n\n"}
  io.k8s.api.core.v1.ConfigMapEnvSource: {10: "\n\n"}
  io.k8s.api.core.v1.EphemeralVolumeSource.volumeClaimTemplate: {78: "\n\n", 164: "\n\n", 184: "\n\n"}
  io.k8s.api.core.v1.PersistentVolumeClaimStatus.allocatedResourceStatuses: {22: "\n\t", 25: "\n\t\t", 33: "\n\t", 44: "\n", 66: "\n\n", 74: "\n\t", 76: "\n\t\t", 87: "\n\t", 89: "\n\t\t", 102: "\n\t", 104: "\n\t\t", 118: "\n\t\t", 124: "\n\t", 126: "\n\t\t", 134: "\n\t", 136: "\n\t\t", 152: "\n\t\t", 153: "\n", 172: "\n\t", 176: "\n     ", 180: "\n     ", 184: "\n     ", 188: "\n     ", 192: "\n", 211: "\n\n"}
  io.k8s.api.core.v1.PersistentVolumeClaimStatus.allocatedResources: {22: "\n\t", 25: "\n\t\t", 33: "\n\t", 44: "\n", 66: "\n\n", 141: "\n\n"}
  io.k8s.api.core.v1.PodCertificateProjection.userAnnotations: {23: "\n\n", 39: "\n\n", 74: "\n\n"}
  io.k8s.api.core.v1.PodSecurityContext.seLinuxChangePolicy: {40: "\n\n", 76: "\n\n", 159: "\n\n", 192: "\n\n", 211: "\n\n"}
  io.k8s.api.core.v1.PodSpec.os: {20: "\n\n", 35: "\n\n"}
  io.k8s.api.core.v1.PodSpec.resources: {35: "\n\n", 55: "\n\n"}
  io.k8s.api.core.v1.Volume.ephemeral: {39: "\n\n", 102: "\n\n", 123: "\n\n", 151: "\n\n"}
  io.k8s.api.core.v1.Volume.image: {32: "\n\n", 101: "\n\n"}
  io.k8s.api.core.v1.VolumeProjection.clusterTrustBundle: {16: "\n\n", 23: "\n\n", 42: "\n\n"}
  io.k8s.api.core.v1.VolumeProjection.podCertificate: {22: "\n\n", 79: "\n\n", 98: "\n\n", 119: "\n\n", 163: "\n\n", 231: "\n\n"}
  io.k8s.api.networking.v1.NetworkPolicyPeer.namespaceSelector: {21: "\n\n"}
  io.k8s.api.networking.v1.NetworkPolicyPeer.podSelector: {23: "\n\n"}
  io.k8s.api.resource.v1.CELDeviceSelector.expression: {43: "\n\n", 56: "\n ", 68: "\n ", 77: "\n   ", 85: "\n   ", 93: "\n ", 102: "\n ", 111: "\n   ", 117: "\n\n", 148: "\n\n    ", 149: "\n    ", 150: "\n    ", 151: "\n    ", 152: "\n\n", 195: "\n\n", 229: "\n\n", 264: "\n\n", 277: "\n\n", 303: "\n\n    ", 308: "\n\n", 350: "\n\n    ", 351: "\n\n"}
  io.k8s.api.resource.v1.CapacityRequestPolicy.validRange: {10: "\n\n", 27: "\n\n", 49: "\n\n"}
  io.k8s.api.resource.v1.CapacityRequestPolicyRange.max: {11: "\n\n"}
  io.k8s.api.resource.v1.CapacityRequestPolicyRange.min: {10: "\n\n"}
  io.k8s.api.resource.v1.CapacityRequestPolicyRange.step: {12: "\n\n"}
  io.k8s.api.resource.v1.CapacityRequirements.requests: {18: "\n\n", 52: "\n\n", 96: "\n\n", 121: "\n  ", 127: "\n", 143: "\n\n"}
  io.k8s.api.resource.v1.CounterSet.counters: {26: "\n\n"}
  io.k8s.api.resource.v1.Device.attributes: {20: "\n\n"}
  io.k8s.api.resource.v1.Device.capacity: {20: "\n\n"}
  io.k8s.api.resource.v1.Device.nodeSelector: {9: "\n\n", 14: "\n\n"}
  io.k8s.api.resource.v1.DeviceAllocationConfiguration.source: {28: "\n"}
  io.k8s.api.resource.v1.DeviceCapacity.requestPolicy: {19: "\n\n", 33: "\n\n"}
  io.k8s.api.resource.v1.DeviceCapacity.value: {11: "\n\n"}
  io.k8s.api.resource.v1.DeviceClass.spec: {11: "\n\n", 49: "\n\n"}
  io.k8s.api.resource.v1.DeviceClassSpec.extendedResourceName: {94: "\n\n"}
  io.k8s.api.resource.v1.DeviceCounterConsumption.counters: {11: "\n\n"}
  io.k8s.api.resource.v1.DeviceRequest.exactly: {19: "\n\n"}
  io.k8s.api.resource.v1.DeviceRequestAllocationResult.consumedCapacity: {49: "\n\n", 62: "\n\n"}
  io.k8s.api.resource.v1.DeviceSubRequest.allocationMode: {117: "\n"}
  io.k8s.api.resource.v1.DeviceSubRequest.capacity: {7: "\n\n", 43: "\n\n"}
  io.k8s.api.resource.v1.DeviceTaint.effect: {53: "\n"}
  io.k8s.api.resource.v1.DeviceToleration.effect: {21: "\n"}
  io.k8s.api.resource.v1.DeviceToleration.operator: {36: "\n"}
  io.k8s.api.resource.v1.ExactDeviceRequest.allocationMode: {131: "\n"}
  io.k8s.api.resource.v1.ExactDeviceRequest.capacity: {7: "\n\n", 43: "\n\n"}
  io.k8s.api.resource.v1.NodeAllocatableResourceMapping.allocationMultiplier: {127: "\n\n"}
  io.k8s.api.resource.v1.ResourceClaimTemplate.spec: {8: "\n\n"}
  io.k8s.api.resource.v1.ResourceSlice.spec: {7: "\n\n"}
  io.k8s.api.resource.v1.ResourceSliceSpec.nodeSelector: {22: "\n\n", 27: "\n\n"}
  io.k8s.api.storage.v1.CSIStorageCapacity.capacity: {24: "\n\n"}
  io.k8s.api.storage.v1.CSIStorageCapacity.maximumVolumeSize: {24: "\n\n"}
  io.k8s.api.storage.v1.CSIStorageCapacity.metadata: {54: "\n\n", 57: "\n\n"}
  io.k8s.api.storage.v1.VolumeAttributesClass.parameters: {68: "\n\n"}
  io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps.x-kubernetes-int-or-string: {36: "\n\n", 38: "\n   ", 41: "\n   ", 44: "\n", 46: "\n   ", 48: "\n     ", 51: "\n     ", 54: "\n   "}
  io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps.x-kubernetes-list-map-keys: {19: "\n\n", 56: "\n\n"}
  io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps.x-kubernetes-list-type: {23: "\n\n", 36: "\n     ", 46: "\n     ", 57: "\n", 59: "\n     ", 73: "\n     ", 85: "\n     ", 89: "\n", 91: "\n     ", 104: "\n     ", 116: "\n     ", 128: "\n"}
  io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps.x-kubernetes-map-type: {25: "\n\n", 27: "\n     ", 39: "\n     ", 52: "\n     ", 58: "\n", 71: "\n     "}
  io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookClientConfig.service: {17: "\n\n"}
  io.k8s.apimachinery.pkg.apis.meta.v1.FieldsV1: {16: "\n\n", 127: "\n\n"}
  io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta.shardInfo: {54: "\n\n"}
  io.k8s.apimachinery.pkg.apis.meta.v1.ListOptions.continue: {178: "\n\n"}
  io.k8s.apimachinery.pkg.apis.meta.v1.ListOptions.limit: {135: "\n\n"}
  io.k8s.apimachinery.pkg.apis.meta.v1.ListOptions.resourceVersion: {18: "\n\n"}
  io.k8s.apimachinery.pkg.apis.meta.v1.ListOptions.resourceVersionMatch: {28: "\n\n"}
  io.k8s.apimachinery.pkg.apis.meta.v1.ListOptions.sendInitialEvents: {83: "\n\n", 190: "\n\n"}
  io.k8s.apimachinery.pkg.apis.meta.v1.ListOptions.shardSelector: {31: "\n\n  ", 41: "\n\n", 61: "\n\n", 100: "\n\n", 135: "\n\n"}
# The whole text; those of The Kubernetes Authors (see NOTICE).
texts:
  io.k8s.api.autoscaling.v1.HorizontalPodAutoscaler.metadata: 'Standard object metadata. More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata'
  io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerSpec.scaleTargetRef: reference to scaled resource; horizontal pod autoscaler will learn the current resource consumption and will set the desired number of pods by using its Scale subresource.
  io.k8s.api.autoscaling.v1.Scale.metadata: 'Standard object metadata; More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata.'
  io.k8s.api.autoscaling.v2.MetricStatus.containerResource: container resource refers to a resource metric (such as those specified in requests and limits) known to Kubernetes describing a single container in each pod in the current scale target (e.g. CPU or memory). Such metrics are built in to Kubernetes, and have special scaling options on top of those available to normal per-pod metrics using the "pods" source.
  io.k8s.api.autoscaling.v2.ObjectMetricStatus.describedObject: DescribedObject specifies the descriptions of a object,such as kind,name apiVersion
  io.k8s.api.core.v1.PersistentVolumeClaimSpec.dataSource: 'dataSource field can be used to specify either: * An existing VolumeSnapshot object (snapshot.storage.k8s.io/VolumeSnapshot) * An existing PVC (PersistentVolumeClaim) If the provisioner or an external controller can support the specified data source, it will create a new volume based on the contents of the specified data source. When the AnyVolumeDataSource feature gate is enabled, dataSource contents will be copied to dataSourceRef, and dataSourceRef contents will be copied to dataSource when dataSourceRef.namespace is not specified. If the namespace is specified, then dataSourceRef will not be copied to dataSource.'
  io.k8s.api.core.v1.PersistentVolumeClaimSpec.dataSourceRef: "dataSourceRef specifies the object from which to populate the volume with data, if a non-empty volume is desired. This may be any object from a non-empty API group (non core object) or a PersistentVolumeClaim object. When this field is specified, volume binding will only succeed if the type of the specified object matches some installed volume populator or dynamic provisioner. This field will replace the functionality of the dataSource field and as such if both fields are non-empty, they must have the same value. For backwards compatibility, when namespace isn't specified in dataSourceRef, both fields (dataSource and dataSourceRef) will be set to the same value automatically if one of them is empty and the other is non-empty. When namespace is specified in dataSourceRef, dataSource isn't set to the same value and must be empty. There are three important differences between dataSource and dataSourceRef: * While dataSource only allows two specific types of objects, dataSourceRef\n  allows any non-core object, as well as PersistentVolumeClaim objects.\n* While dataSource ignores disallowed values (dropping them), dataSourceRef\n  preserves all values, and generates an error if a disallowed value is\n  specified.\n* While dataSource only allows local objects, dataSourceRef allows objects\n  in any namespaces.\n(Beta) Using this field requires the AnyVolumeDataSource feature gate to be enabled. (Alpha) Using the namespace field of dataSourceRef requires the CrossNamespaceVolumeDataSource feature gate to be enabled."
  io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps.additionalItems: ""
  io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps.additionalProperties: ""
  io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps.example: ""
  io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps.items: ""
  io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIService.metadata: 'Standard object''s metadata. More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata'
  io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIService.spec: Spec contains information for locating and communicating with a server
  io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIService.status: Status contains derived information about an API server
  io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceList.metadata: 'Standard list metadata More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata'
  io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec.service: Service is a reference to the service for this API server.  It must communicate on port 443. If the Service is nil, that means the handling for the API groupversion is handled locally on this server. The call will simply delegate to the normal handler chain to be fulfilled.
