# Valid objects, of which mutations.py changes one field at a time. `is` has the apiVersion and the kind.
# `subresources` has a request body for each: an object of another kind, or fields to replace in the stored object.
- {is: v1 ConfigMap, data: {a: b}, binaryData: {c: YQ==}, metadata: {labels: {a: b}, annotations: {a: b}, finalizers: [example.org/a],
   ownerReferences: [{apiVersion: example.org/v1, kind: Owner, name: a, uid: a, controller: true}]}}
- {is: v1 Secret, type: kubernetes.io/tls, immutable: true, data: {tls.crt: YQ==, tls.key: YQ==}}
- {is: v1 Secret, type: kubernetes.io/dockerconfigjson, stringData: {.dockerconfigjson: "{}"}}
- {is: v1 Namespace, spec: {finalizers: [kubernetes]}, status: {phase: Active}, subresources: {finalize: {spec: {finalizers: [example.org/a]}}}}
- {is: v1 ServiceAccount, secrets: [{name: a}], imagePullSecrets: [{name: a}],
   subresources: {token: {is: authentication.k8s.io/v1 TokenRequest, spec: {audiences: [a], expirationSeconds: 600}}}}
- is: v1 Pod
  spec:
    containers:
    - name: a
      image: nginx:1
      ports: [{name: http, containerPort: 80, hostPort: 80}]
      env:
      - {name: A, value: a}
      - {name: B, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
      - {name: C, valueFrom: {resourceFieldRef: {resource: limits.cpu, divisor: 1m}}}
      - {name: D, valueFrom: {secretKeyRef: {name: a, key: a}}}
      envFrom: [{prefix: A, configMapRef: {name: a}}]
      resources: {requests: {cpu: 100m}, limits: {cpu: "1", memory: 1Gi, example.org/gpu: "1", hugepages-2Mi: 4Mi}, claims: [{name: a}]}
      resizePolicy: [{resourceName: cpu, restartPolicy: NotRequired}]
      livenessProbe: {httpGet: {port: http, httpHeaders: [{name: A, value: a}]}}
      readinessProbe: {tcpSocket: {port: 80}}
      startupProbe: {grpc: {port: 80}}
      lifecycle: {postStart: {exec: {command: [a]}}, preStop: {sleep: {seconds: 1}}}
      securityContext: {allowPrivilegeEscalation: false, capabilities: {add: [NET_ADMIN]}, seccompProfile: {type: Localhost, localhostProfile: a}}
    initContainers: [{name: b, image: busybox, restartPolicy: Always}]
    resourceClaims: [{name: a, resourceClaimName: a}]
    schedulerName: nobody
  status:
    phase: Running
    podIP: 192.0.2.1
    podIPs: [{ip: 192.0.2.1}]
    hostIP: 192.0.2.2
    hostIPs: [{ip: 192.0.2.2}]
    conditions: &conditions [{type: Ready, status: "True", reason: Fine, message: a, lastTransitionTime: "2020-01-01T00:00:00Z"}]
    containerStatuses: [{name: a, image: a, imageID: a, ready: true, restartCount: 1, state: {running: {}}}]
- is: v1 Pod
  spec:
    containers: &containers [{name: a, image: nginx}]
    schedulingGates: [{name: a}]
    readinessGates: [{conditionType: a}]
    nodeSelector: {a: b}
    os: {name: linux}
    resources: {limits: {cpu: "1"}}
    tolerations: [{key: a, operator: Equal, value: b, effect: NoExecute, tolerationSeconds: 5}]
    hostAliases: [{ip: 192.0.2.1, hostnames: [a]}]
    dnsPolicy: None
    dnsConfig: {nameservers: [192.0.2.1], searches: [a], options: [{name: ndots}]}
    securityContext: {sysctls: [{name: kernel.shm_rmid_forced, value: "1"}], appArmorProfile: {type: RuntimeDefault}, supplementalGroups: [1]}
    topologySpreadConstraints: [{maxSkew: 1, topologyKey: a, whenUnsatisfiable: DoNotSchedule, labelSelector: &selector {matchLabels: {a: b}}}]
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution: &nodes {nodeSelectorTerms: [{matchExpressions: &in [{key: a, operator: In, values: [b]}]}]}
        preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {matchFields: [{key: metadata.name, operator: In, values: [a]}]}}]
      podAntiAffinity:
        preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: {topologyKey: a, labelSelector: {matchExpressions: *in}}}]
- is: v1 Pod
  spec: {schedulerName: nobody, containers: [&sized {name: a, image: nginx, resources: {requests: {cpu: 100m, memory: 1Gi}, limits: {cpu: "1"}}}]}
  subresources:
    binding: {is: v1 Binding, target: {apiVersion: v1, kind: Node, name: a}}
    eviction: {is: policy/v1 Eviction, deleteOptions: {gracePeriodSeconds: 5}}
    ephemeralcontainers: {spec: {ephemeralContainers: [{name: b, image: busybox, targetContainerName: a}]}}
    resize: {spec: {containers: [{<<: *sized, resources: {requests: {cpu: 200m, memory: 1Gi}, limits: {cpu: "2"}}}]}}
- is: v1 PodTemplate
  template:
    spec:
      containers: [{name: a, image: nginx, volumeMounts: [{name: a, mountPath: /a, subPath: a}], volumeDevices: [{name: e, devicePath: /e}]}]
      volumes:
      - {name: a, emptyDir: {sizeLimit: 1Gi}}
      - {name: b, configMap: {name: a, items: [{key: a, path: a, mode: 256}]}}
      - {name: c, secret: {secretName: a}}
      - {name: d, hostPath: {path: /a}}
      - {name: e, persistentVolumeClaim: {claimName: a}}
      - {name: f, projected: {sources: [{serviceAccountToken: {path: a}}, {downwardAPI: {items: [{path: b, fieldRef: {fieldPath: metadata.name}}]}}]}}
      - {name: g, ephemeral: {volumeClaimTemplate: {spec: &claim {accessModes: [ReadWriteOnce], storageClassName: a, resources: {requests: {storage: 1Gi}}}}}}
      - {name: h, csi: {driver: a.example.org}}
      - {name: i, nfs: {server: a, path: /a}}
      - {name: j, iscsi: {targetPortal: a, iqn: "iqn.2020-01.org.example:a", lun: 1}}
- {is: v1 ReplicationController, spec: {replicas: 0, template: &pod {metadata: {labels: {a: b}}, spec: {containers: *containers}}}, status: {replicas: 1},
   subresources: &scale {scale: {is: autoscaling/v1 Scale, spec: {replicas: 2}}}}
- {is: v1 Service, spec: {selector: {a: b}, ports: [{name: a, port: 80, targetPort: http}], sessionAffinity: ClientIP, sessionAffinityConfig: {clientIP: {timeoutSeconds: 5}}}}
- {is: v1 Service, spec: {type: LoadBalancer, loadBalancerClass: example.org/a, externalTrafficPolicy: Local, ports: [{port: 80}], loadBalancerSourceRanges: [192.0.2.0/24]},
   status: {conditions: *conditions, loadBalancer: {ingress: [{ip: 192.0.2.1, ports: [{port: 80, protocol: TCP}]}]}}}
- {is: v1 Service, spec: {type: ExternalName, externalName: example.org}}
- {is: v1 Service, spec: {clusterIP: None}}
- {is: v1 Endpoints, subsets: [{addresses: [{ip: 192.0.2.1}], ports: [{name: a, port: 80}]}]}
- {is: v1 Event, involvedObject: &about {kind: Pod, name: a, namespace: differ}, reason: A, type: Normal}
- {is: events.k8s.io/v1 Event, regarding: *about, eventTime: &now "2020-01-01T00:00:00.000000Z", reason: A, action: A, type: Normal,
   reportingController: example.org/a, reportingInstance: a, series: {count: 2, lastObservedTime: *now}}
- {is: v1 LimitRange, spec: {limits: [{type: Container, min: {cpu: 1m}, max: {cpu: "4"}, default: {cpu: "2"}, maxLimitRequestRatio: {cpu: "5"}},
   {type: PersistentVolumeClaim, max: {storage: 9Gi}}]}}
- {is: v1 ResourceQuota, spec: {hard: {pods: "5"}, scopes: [Terminating], scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [a]}]}},
   status: {hard: {pods: "5"}, used: {pods: "0"}}}
- {is: v1 Node, spec: {podCIDR: 192.0.2.0/24, podCIDRs: [192.0.2.0/24], providerID: a, taints: [{key: a, value: b, effect: NoSchedule}]},
   status: {capacity: {cpu: "1", pods: "1"}, addresses: [{type: Hostname, address: a}], conditions: *conditions}}
- {is: v1 PersistentVolume, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], csi: {driver: a.example.org, volumeHandle: a, nodeStageSecretRef: {name: a, namespace: a}}}}
- {is: v1 PersistentVolume, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], local: {path: /a}, nodeAffinity: {required: *nodes}}}
- {is: v1 PersistentVolumeClaim, spec: {<<: *claim, selector: *selector, dataSource: {kind: PersistentVolumeClaim, name: a}},
   status: {phase: Bound, capacity: {storage: 1Gi}, allocatedResources: {storage: 1Gi}, allocatedResourceStatuses: {storage: NodeResizePending}}}
- {is: apps/v1 Deployment, spec: {replicas: 0, selector: *selector, template: *pod, strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 10%, maxUnavailable: 0}}},
   status: {replicas: 1, collisionCount: 1}, subresources: *scale}
- {is: apps/v1 ReplicaSet, spec: {replicas: 0, selector: {matchExpressions: *in}, template: *pod}, status: {replicas: 1}}
- {is: apps/v1 DaemonSet, spec: {selector: *selector, template: *pod, updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}}, status: {numberReady: 1}}
- {is: apps/v1 StatefulSet, status: {replicas: 1}, subresources: *scale, spec: {replicas: 0, serviceName: a, selector: *selector, template: *pod, ordinals: {start: 1},
   updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 1}}, persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}, volumeClaimTemplates: [{metadata: {name: a}, spec: *claim}]}}
- {is: apps/v1 ControllerRevision, revision: 1, data: {a: b}}
- is: batch/v1 Job
  spec:
    template: &once {spec: {restartPolicy: Never, containers: *containers}}
    managedBy: example.org/a
    completionMode: Indexed
    completions: 4
    backoffLimitPerIndex: 1
    successPolicy: {rules: [{succeededIndexes: 0-1, succeededCount: 1}]}
    podFailurePolicy: {rules: [{action: FailIndex, onExitCodes: {containerName: a, operator: In, values: [1]}}, {action: Ignore, onPodConditions: [{type: A, status: "True"}]}]}
  status: {active: 1, succeeded: 1, completedIndexes: "0", startTime: "2020-01-01T00:00:00Z", uncountedTerminatedPods: {failed: [a]}}
- {is: batch/v1 CronJob, spec: {schedule: 0 0 1 1 *, timeZone: Europe/Berlin, jobTemplate: {spec: {template: *once}}}, status: {}}
- {is: autoscaling/v1 HorizontalPodAutoscaler, spec: {scaleTargetRef: &target {apiVersion: apps/v1, kind: Deployment, name: a}, maxReplicas: 3}}
- is: autoscaling/v2 HorizontalPodAutoscaler
  spec:
    scaleTargetRef: *target
    maxReplicas: 3
    behavior: {scaleUp: {policies: [{type: Pods, value: 1, periodSeconds: 15}]}}
    metrics:
    - {type: ContainerResource, containerResource: {name: cpu, container: a, target: {type: Utilization, averageUtilization: 50}}}
    - {type: Object, object: {describedObject: *target, metric: {name: a}, target: {type: Value, value: "1"}}}
    - {type: External, external: {metric: {name: a, selector: *selector}, target: {type: AverageValue, averageValue: "1"}}}
  status: {desiredReplicas: 1}
- {is: policy/v1 PodDisruptionBudget, spec: {minAvailable: 50%, selector: *selector}, status: {conditions: *conditions}}
- {is: networking.k8s.io/v1 Ingress, spec: {ingressClassName: a, tls: [{hosts: [example.org], secretName: a}], defaultBackend: {resource: {kind: A, name: a}},
   rules: [{host: example.org, http: {paths: [{path: /a, pathType: Prefix, backend: {service: {name: a, port: {number: 80}}}}]}}]}, status: {loadBalancer: {ingress: [{ip: 192.0.2.1}]}}}
- {is: networking.k8s.io/v1 IngressClass, spec: {controller: example.org/a, parameters: {kind: A, name: a, scope: Namespace, namespace: a}}}
- {is: networking.k8s.io/v1 NetworkPolicy, spec: {podSelector: *selector, ingress: [{from: [{namespaceSelector: *selector}], ports: [{port: 80, endPort: 90}]}],
   egress: [{to: [{ipBlock: {cidr: 192.0.2.0/24, except: [192.0.2.0/28]}}]}]}}
- {is: networking.k8s.io/v1 ServiceCIDR, spec: {cidrs: [192.0.2.0/24]}}
- {is: networking.k8s.io/v1 IPAddress, metadata: {name: 198.51.100.1}, spec: {parentRef: {group: example.org, resource: as, name: a}}}
- {is: discovery.k8s.io/v1 EndpointSlice, addressType: IPv4, ports: [{name: a, port: 80}], endpoints: [{addresses: [192.0.2.1], hints: {forZones: [{name: a}]}}]}
- {is: rbac.authorization.k8s.io/v1 Role, rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
- {is: rbac.authorization.k8s.io/v1 ClusterRole, rules: [{nonResourceURLs: [/a], verbs: [get]}], aggregationRule: {clusterRoleSelectors: [*selector]}}
- {is: rbac.authorization.k8s.io/v1 RoleBinding, roleRef: {kind: Role, name: a}, subjects: [{kind: User, name: a}]}
- {is: rbac.authorization.k8s.io/v1 ClusterRoleBinding, roleRef: {kind: ClusterRole, name: a}, subjects: [{kind: ServiceAccount, name: a, namespace: a}]}
- {is: coordination.k8s.io/v1 Lease, spec: {holderIdentity: a, leaseDurationSeconds: 5, renewTime: *now}}
- {is: scheduling.k8s.io/v1 PriorityClass, value: 5}
- {is: node.k8s.io/v1 RuntimeClass, handler: a, overhead: {podFixed: {cpu: 1m}}, scheduling: {nodeSelector: {a: b}, tolerations: [{key: a, operator: Exists}]}}
- {is: certificates.k8s.io/v1 CertificateSigningRequest, spec: {signerName: example.org/a, usages: [client auth], expirationSeconds: 600,
   request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHTE1EOENBUUF3RERFS01BZ0dBMVVFQXd3QllUQXFNQVVHQXl0bGNBTWhBT2s0VVVjS1R1ZTFTK0R6ajJMTQo2VVliUDVqNytHOTdRZm1ETTJQVGlVWGJvQUF3QlFZREsyVndBMEVBcExjVHZlSXp4MUJHM1o3eWpsZms0Smt0ClJvR3dQQy9JSkFxa1VsaHFvVjZHYW40N3JoMFpScVhlSTBxcGNZQy9SZUdoV3B1NC81cndMTTd1b3Fic0R3PT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==}, status: {conditions: [{type: A, status: "True", lastUpdateTime: "2020-01-01T00:00:00Z"}]},
   subresources: {approval: {status: {conditions: [{type: Approved, status: "True", lastUpdateTime: "2020-01-01T00:00:00Z"}]}}}}
- {is: storage.k8s.io/v1 StorageClass, provisioner: example.org/a, parameters: {a: b}, allowedTopologies: [{matchLabelExpressions: [{key: a, values: [b]}]}]}
- {is: storage.k8s.io/v1 CSIDriver, spec: {tokenRequests: [{audience: a, expirationSeconds: 600}], volumeLifecycleModes: [Persistent]}}
- {is: storage.k8s.io/v1 CSINode, spec: {drivers: [{name: a.example.org, nodeID: a, topologyKeys: [a], allocatable: {count: 1}}]}}
- {is: storage.k8s.io/v1 CSIStorageCapacity, storageClassName: a, capacity: 1Gi, nodeTopology: *selector}
- {is: storage.k8s.io/v1 VolumeAttachment, spec: {attacher: a, nodeName: a, source: {persistentVolumeName: a}}, status: {attached: true, attachError: {message: a}}}
- {is: storage.k8s.io/v1 VolumeAttributesClass, driverName: a, parameters: {a: b}}
- {is: resource.k8s.io/v1 DeviceClass, spec: {selectors: [{cel: {expression: "true"}}], config: [{opaque: {driver: a.example.org, parameters: {a: b}}}]}}
- {is: resource.k8s.io/v1 ResourceClaim, spec: {devices: {requests: [{name: a, exactly: {deviceClassName: a}}], constraints: [{requests: [a], matchAttribute: example.org/a}]}},
   status: {allocation: {devices: {results: [{request: a, driver: a.example.org, pool: a, device: a}]}}, reservedFor: [{resource: as, name: a, uid: a}],
   devices: [{driver: a.example.org, pool: a, device: a, conditions: *conditions, data: {a: b}, networkData: {ips: [192.0.2.5/24]}}]}}
- {is: resource.k8s.io/v1 ResourceClaimTemplate, spec: {spec: {devices: {requests: [{name: a, firstAvailable: [{name: a, deviceClassName: a}]}]}}}}
- {is: resource.k8s.io/v1 ResourceSlice, spec: {driver: a.example.org, nodeName: a, pool: {name: a, generation: 1, resourceSliceCount: 1},
   devices: [{name: a, attributes: {a: {version: 1.0.0}}, capacity: {b: {value: 1Gi}}}]}}
- {is: flowcontrol.apiserver.k8s.io/v1 FlowSchema, spec: {priorityLevelConfiguration: {name: a}, distinguisherMethod: {type: ByUser}, rules: [{subjects: [{kind: User, user: {name: a}}],
   resourceRules: [{verbs: [get], apiGroups: [a], resources: [as], namespaces: [a]}], nonResourceRules: [{verbs: [get], nonResourceURLs: [/a]}]}]}}
- {is: flowcontrol.apiserver.k8s.io/v1 PriorityLevelConfiguration, spec: {type: Limited, limited: {limitResponse: {type: Queue, queuing: {queues: 16}}}}}
- {is: admissionregistration.k8s.io/v1 ValidatingWebhookConfiguration, webhooks: [&hook {name: a.example.org, sideEffects: None, admissionReviewVersions: [v1],
   clientConfig: {service: {name: a, namespace: a}}, rules: &rules [{apiGroups: [none.example.org], apiVersions: [v1], resources: [as], operations: [CREATE]}]}]}
- {is: admissionregistration.k8s.io/v1 MutatingWebhookConfiguration, webhooks: [{<<: *hook, objectSelector: *selector, matchConditions: [{name: a, expression: "true"}]}]}
- {is: admissionregistration.k8s.io/v1 ValidatingAdmissionPolicy, spec: {matchConstraints: {resourceRules: *rules}, paramKind: {apiVersion: v1, kind: ConfigMap},
   variables: [{name: a, expression: "1"}], validations: [{expression: "true"}], auditAnnotations: [{key: a, valueExpression: "'a'"}]}}
- {is: admissionregistration.k8s.io/v1 ValidatingAdmissionPolicyBinding, spec: {policyName: a, validationActions: [Deny], paramRef: {name: a, parameterNotFoundAction: Deny}}}
- {is: apiregistration.k8s.io/v1 APIService, metadata: {name: v1.differ.example.org}, spec: {group: differ.example.org, version: v1, groupPriorityMinimum: 5, versionPriority: 5}}
- is: apiextensions.k8s.io/v1 CustomResourceDefinition
  metadata: {name: things.differ.example.com}
  spec:
    group: differ.example.com
    scope: Namespaced
    names: {plural: things, kind: Thing, shortNames: [th]}
    versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}, scale: {specReplicasPath: .spec.a, statusReplicasPath: .status.a}}
      additionalPrinterColumns: [{name: A, type: string, jsonPath: .a}]
      selectableFields: [{jsonPath: .a}]
      schema: {openAPIV3Schema: {type: object, properties: {a: {type: string, default: a, x-kubernetes-validations: [{rule: "true"}]}}}}
- {is: authorization.k8s.io/v1 SubjectAccessReview, metadata: {name: ""}, spec: {user: a, resourceAttributes: {verb: get, resource: pods, labelSelector: {requirements: *in}}}}
- {is: authorization.k8s.io/v1 LocalSubjectAccessReview, metadata: {name: ""}, spec: {groups: [a], resourceAttributes: {namespace: differ, verb: get}}}
- {is: authorization.k8s.io/v1 SelfSubjectAccessReview, metadata: {name: ""}, spec: {nonResourceAttributes: {verb: get, path: /a}}}
- {is: authentication.k8s.io/v1 TokenReview, metadata: {name: ""}, spec: {token: a, audiences: [a]}}
