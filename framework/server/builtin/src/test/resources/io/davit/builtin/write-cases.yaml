# Writes and their outcome on kube-apiserver. Fields are named by JSON pointers; null means absent.
#   verb: create (default), update, or a subresource     stored: how the stored object differs from the group's, without validation
#   set: what the request changes                        errors, warnings (default: none), result: what is expected
- resource: /v1/pods
  object: {metadata: {name: a}, spec: {containers: [{name: a, image: a, resources: {requests: {cpu: "1"}}}]}}
  cases:
    takes an overlong image for no reference: {set: {/spec/containers/0/image: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx}, result: {/spec/containers/0/imagePullPolicy: IfNotPresent}}
    takes the QoS class from empty pod-level resources: {set: {/spec/resources: {}}, result: {/status/qosClass: BestEffort}}
    resizes with a QoS class stored earlier: {verb: resize, stored: {/spec/resources: {}}, set: {/spec/containers/0/resources/requests/cpu: "2"}}
    rejects an empty restart action:
      set: {/spec/containers/0/restartPolicy: Never, /spec/containers/0/restartPolicyRules: [{exitCodes: {operator: In}}]}
      errors: ["spec.containers[0].restartPolicyRules[0].action NotSupported"]
    reports a repeated IP once: {verb: status, set: {/status/podIPs: [{ip: 192.0.2.1}, {ip: 192.0.2.1}]}, errors: [status.podIPs Invalid]}
    keeps observedGeneration:
      verb: status
      stored: {/status/observedGeneration: 3, /status/conditions: [{type: A, observedGeneration: 1}, {type: A, observedGeneration: 2}]}
      set: {/status/observedGeneration: null, /status/conditions: [{type: B}, {type: A}, {type: A}]}
      result: {/status/observedGeneration: 3, /status/conditions: [{type: B}, {type: A, observedGeneration: 1}, {type: A, observedGeneration: 2}]}
    rejects a resize of another container: {verb: resize, set: {/spec/containers/0/name: b}, errors: ["spec.containers[0].name Forbidden"]}
    rejects a resize that adds a container: {verb: resize, set: {/spec/initContainers: [{name: b, image: b}]}, errors: [spec.initContainers Forbidden]}
    rejects empty ports of an ephemeral container:
      verb: ephemeralcontainers
      set: {/spec/ephemeralContainers: [{name: b, image: b, ports: []}]}
      errors: ["spec.ephemeralContainers[0].ports Forbidden"]
- resource: /v1/podtemplates
  object: {metadata: {name: a}, template: {spec: {containers: [{name: a, image: a}], volumes: [{name: a, projected: {sources: [{}]}}]}}}
  cases:
    warns on creation: {warnings: ['volume "a" (Projected) has no sources provided']}
    does not warn of an unchanged template: {verb: update}
- resource: /v1/services
  object:
    spec: {type: LoadBalancer, externalTrafficPolicy: Local, healthCheckNodePort: 30001, ports: [{port: 80, nodePort: 30000}],
           clusterIP: 10.0.0.9, clusterIPs: [10.0.0.9], ipFamilies: [IPv4]}
  cases:
    keeps node ports when allocation is disabled: {verb: update, set: {/spec/allocateLoadBalancerNodePorts: false}, result: {/spec/ports/0/nodePort: 30000}}
    drops them with the type:
      verb: update
      stored: {/spec/allocateLoadBalancerNodePorts: false}
      set: {/spec/type: ClusterIP}
      result: {/spec/ports/0/nodePort: null}
    keeps its health check port: {verb: update, set: {/spec/healthCheckNodePort: 30002}, errors: [spec.healthCheckNodePort Forbidden]}
    reports only an unknown type: {verb: update, set: {/spec/type: Other}, errors: [spec.type NotSupported]}
    warns of an external name: {set: {/spec/externalName: a}, warnings: ['spec.externalName is ignored when spec.type is not "ExternalName"']}
- resource: /v1/services
  object: {spec: {type: ExternalName, externalName: a}}
  cases:
    rejects an empty IP family policy: {set: {/spec/ipFamilyPolicy: ""}, errors: [spec.ipFamilyPolicy Forbidden]}
    drops a stored one: {verb: update, stored: {/spec/ipFamilyPolicy: ""}, result: {/spec/ipFamilyPolicy: null}}
- resource: /v1/nodes
  object: {status: {capacity: {cpu: "1"}}}
  cases:
    defaults empty allocatable resources: {verb: status, set: {/status/allocatable: {}}, result: {/status/allocatable: {cpu: "1"}}}
    drops the config status: {verb: status, set: {/status/config: {}}, result: {/status/config: null}}
    warns of an external ID: {set: {/spec/externalID: a}, warnings: ["spec.externalID: this field is deprecated, and is unused by Kubernetes"]}
- resource: /v1/persistentvolumes
  object: {spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], csi: {driver: a, volumeHandle: a}}}
  cases:
    takes empty attributes for none: {verb: update, set: {/spec/csi/volumeAttributes: {}}}
    takes empty options for none: {verb: update, stored: {/spec/csi: null, /spec/flexVolume: {driver: a}}, set: {/spec/flexVolume/options: {}}}
    rejects new attributes: {verb: update, set: {/spec/csi/volumeAttributes: {a: b}}, errors: [spec.persistentvolumesource Forbidden]}
    needs CSI for an attributes class: {set: &withoutCsi {/spec/csi: null, /spec/hostPath: {path: /a, type: ""}, /spec/volumeAttributesClassName: a}, errors: [spec.csi Required]}
    keeps a stored class without CSI: {verb: update, stored: *withoutCsi}
- resource: /v1/persistentvolumeclaims
  object: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeAttributesClassName: a}}
  cases:
    keeps its attributes class until bound: {verb: update, set: {/spec/volumeAttributesClassName: b}, errors: [spec Forbidden]}
    drops a class that is not applied: {verb: update, stored: {/status/phase: Bound}, set: {/spec/volumeAttributesClassName: null}}
    keeps an applied class:
      verb: update
      stored: {/status/phase: Bound, /status/currentVolumeAttributesClassName: a}
      set: {/spec/volumeAttributesClassName: null}
      errors: [spec.volumeAttributesClassName Forbidden]
    reports a bad resource name at the map: {verb: status, set: {/status/allocatedResources: {a/!: "1"}}, errors: [status.allocatedResources Invalid]}
- resource: storage.k8s.io/v1/storageclasses
  object: {provisioner: a}
  cases:
    accepts an empty reclaim policy: {set: {/reclaimPolicy: ""}}
    rejects an empty binding mode: {set: {/volumeBindingMode: ""}, errors: [volumeBindingMode NotSupported]}
- resource: storage.k8s.io/v1/volumeattachments
  object: {spec: {attacher: a, nodeName: a, source: {persistentVolumeName: a}}}
  cases:
    rejects a negative error code: {verb: status, set: {/status/attachError/errorCode: -1}, errors: [status.attachError.errorCode Invalid]}
    keeps a stored one: {verb: status, stored: {/status/attachError/errorCode: -1}}
    reports a changed attacher as immutable only: {verb: update, set: {/spec/attacher: "!"}, errors: [spec Invalid]}
    accepts an inline file system: {set: {/spec/source: {inlineVolumeSpec: {accessModes: [ReadWriteOnce], volumeMode: Filesystem, csi: {driver: a, volumeHandle: a}}}}}
- resource: storage.k8s.io/v1/volumeattributesclasses
  object: {driverName: a, parameters: {a: b}}
  cases:
    validates an update: {verb: update, set: {/driverName: ""}, errors: [driverName Required, driverName Forbidden]}
- resource: apps/v1/statefulsets
  object:
    metadata: {name: a}
    spec:
      selector: {matchLabels: {a: b}}
      template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}
      volumeClaimTemplates: [{metadata: {name: a}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
  cases:
    sets the kind of a claim template: {set: &otherKind {/spec/volumeClaimTemplates/0/kind: Other}, result: {/spec/volumeClaimTemplates/0/kind: PersistentVolumeClaim}}
    ignores a change of it: {verb: update, set: *otherKind}
    keeps a stored one: {verb: update, stored: *otherKind}
- resource: autoscaling/v2/horizontalpodautoscalers
  object:
    spec:
      scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}
      maxReplicas: 3
      metrics: [{type: ContainerResource, containerResource: {name: cpu, container: a, target: {type: Utilization, averageUtilization: 50}}}]
  cases:
    validates the names of a container metric:
      set: &badNames {/spec/metrics/0/containerResource/name: other, /spec/metrics/0/containerResource/container: A}
      errors: ["spec.metrics[0].containerResource.name Invalid", "spec.metrics[0].containerResource.container Invalid"]
    keeps stored ones: {verb: update, stored: *badNames, set: {/spec/maxReplicas: 4}}
- resource: events.k8s.io/v1/events
  object: {metadata: {namespace: default}}
  cases:
    tells an empty related object from none: {verb: update, set: {/related: {}}, errors: [related Invalid]}
- resource: networking.k8s.io/v1/ipaddresses
  object: {spec: {parentRef: {resource: as, name: a}}}
  cases:
    validates a changed parent: {verb: update, set: {/spec/parentRef/name: null}, errors: [spec.parentRef.name Required, spec.parentRef Invalid]}
- resource: discovery.k8s.io/v1/endpointslices
  object: {addressType: IPv4, ports: [{port: 80}]}
  cases:
    rejects an empty protocol: {set: {/ports/0/protocol: ""}, errors: ["ports[0].protocol NotSupported"]}
- resource: flowcontrol.apiserver.k8s.io/v1/prioritylevelconfigurations
  object: {metadata: {name: a}, spec: {type: Limited, limited: {limitResponse: {type: Queue, queuing: {handSize: 1}}}}}
  cases:
    limits its queues: {set: &manyQueues {/spec/limited/limitResponse/queuing/queues: 10000001}, errors: [spec.limited.limitResponse.queuing.queues Invalid]}
    keeps stored ones: {verb: update, stored: *manyQueues}
    compares the hand size with a negative number of queues:
      set: {/spec/limited/limitResponse/queuing/queues: -1}
      errors: [spec.limited.limitResponse.queuing.queues Invalid, spec.limited.limitResponse.queuing.handSize Invalid]
- resource: apiregistration.k8s.io/v1/apiservices
  object: {spec: {group: a.example.org, version: v1, groupPriorityMinimum: 5, versionPriority: 5}}
  cases:
    leaves a missing name to the validation of metadata: {}
- resource: resource.k8s.io/v1/resourceslices
  object: {spec: {driver: a, nodeName: a, pool: {name: a, resourceSliceCount: 1}, devices: [{name: a}]}}
  cases:
    takes an empty capacity for none: {verb: update, set: {/spec/devices/0/capacity: {}}, result: {/metadata/generation: 1}}
- resource: resource.k8s.io/v1/resourceclaims
  object: {spec: {devices: {requests: [{name: a, exactly: {deviceClassName: a}}]}}}
  cases:
    accepts an allocation:
      verb: status
      set: &allocated
        /status/allocation/devices/results: [{request: a, driver: a, pool: a, device: a, tolerations: [{key: a}]}]
        /status/reservedFor: [{resource: pods, name: a, uid: a}]
        /status/devices: [{driver: a, pool: a, device: a, networkData: {ips: [192.0.2.5/24]}}]
      result: {/status/allocation/devices/results/0/tolerations/0/operator: Equal}
    validates an allocation:
      verb: status
      set: {/status/allocation: {nodeSelector: {}, devices: {results: [{request: b, device: A, shareID: a, bindingConditions: [a]}], config: [{}]}}}
      errors:
      - status.allocation.devices.results[0].request Invalid
      - status.allocation.devices.results[0].driver Required
      - status.allocation.devices.results[0].pool Required
      - status.allocation.devices.results[0].device Invalid
      - status.allocation.devices.results[0].shareID Invalid
      - status.allocation.devices.results[0].bindingFailureConditions Invalid
      - status.allocation.devices.config[0].source Required
      - status.allocation.devices.config[0].opaque Required
      - status.allocation.nodeSelector.nodeSelectorTerms Required
    keeps its allocation: {verb: status, stored: *allocated, set: {/status/allocation/devices/results/0/tolerations: null}, errors: [status.allocation Invalid]}
    validates consumers:
      verb: status
      stored: *allocated
      set: {/status/reservedFor: [{resource: pods, name: a, uid: a}, {resource: pods, uid: a}]}
      errors: ["status.reservedFor[1].name Required", "status.reservedFor[1] Duplicate"]
    gets no consumer while it is deleted:
      verb: status
      stored: {<<: *allocated, /metadata/deletionTimestamp: "2020-01-01T00:00:00Z"}
      set: {/status/reservedFor/0/uid: b}
      errors: [status.reservedFor Forbidden]
    validates the status of a device:
      verb: status
      stored: *allocated
      set: {/status/devices/0/device: b, /status/devices/0/data: a, /status/devices/0/networkData/ips: [192.0.2.5]}
      errors: ["status.devices[0] Invalid", "status.devices[0].data Invalid", "status.devices[0].networkData.ips[0] Invalid"]
    drops the status of a deallocated device: {verb: status, stored: *allocated, set: {/status/allocation: null, /status/reservedFor: null}, result: {/status/devices: []}}
    keeps an invalid stored status:
      verb: status
      stored: {/status/allocation/devices/results: [{tolerations: [{}]}], /status/reservedFor: [{uid: a}], /status/devices: [{device: B}]}
      set: {/status/reservedFor: [{uid: a}, {resource: pods, name: b, uid: b}]}
