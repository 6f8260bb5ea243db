# What the built-in node and the provisioner of its volumes do with each field, by type.
#
#   applied:  They apply the field. It has no fields of its own.
#   nested:   They apply the field as the entry of its type says.
#   values:   They apply the field only with these values.
#   harmless: They need not read the field, because the control plane applies it or it has no effect on a Linux node.
#   refused:  The object stays Pending if the field is set, as it does for a field that is not listed at all.
#
# SupportedFieldsTest compares this file with the OpenAPI.

PodSpec:
  applied: [activeDeadlineSeconds, enableServiceLinks, hostIPC, hostNetwork, hostPID, hostname, hostnameOverride, nodeName,
    nodeSelector, priority, runtimeClassName, serviceAccountName, setHostnameAsFQDN, shareProcessNamespace, subdomain,
    terminationGracePeriodSeconds]
  nested:
    containers: Container
    dnsConfig: PodDNSConfig
    ephemeralContainers: EphemeralContainer
    hostAliases: HostAlias
    imagePullSecrets: LocalObjectReference
    initContainers: Container
    os: PodOS
    readinessGates: PodReadinessGate
    resources: ResourceRequirements # see also UnsupportedFeatures
    securityContext: PodSecurityContext
    volumes: Volume
  values:
    dnsPolicy: [ClusterFirst, ClusterFirstWithHostNet, Default, None]
    hostUsers: ["true"]
    restartPolicy: [Always, Never, OnFailure]
  harmless: [affinity, automountServiceAccountToken, overhead, preemptionPolicy, priorityClassName, schedulerName,
    schedulingGates, schedulingGroup, serviceAccount, tolerations, topologySpreadConstraints]
  refused: [resourceClaims]
PodDNSConfig:
  applied: [nameservers, searches]
  nested: {options: PodDNSConfigOption}
PodDNSConfigOption:
  applied: [name, value]
HostAlias:
  applied: [hostnames, ip]
LocalObjectReference:
  applied: [name]
PodOS:
  applied: [name]
PodReadinessGate:
  applied: [conditionType]

# Containers

Container:
  applied: [args, command, image, name, restartPolicy, stdin, stdinOnce, terminationMessagePath, tty, workingDir]
  nested:
    env: EnvVar
    envFrom: EnvFromSource
    lifecycle: Lifecycle
    livenessProbe: Probe
    ports: ContainerPort
    readinessProbe: Probe
    resizePolicy: ContainerResizePolicy
    resources: ResourceRequirements
    securityContext: SecurityContext
    startupProbe: Probe
    volumeMounts: VolumeMount
  values:
    imagePullPolicy: [Always, IfNotPresent, Never]
    terminationMessagePolicy: [FallbackToLogsOnError, File]
  refused: [restartPolicyRules, volumeDevices]
EphemeralContainer:
  applied: [args, command, image, name, stdin, stdinOnce, targetContainerName, terminationMessagePath, tty, workingDir]
  nested: {env: EnvVar, envFrom: EnvFromSource, securityContext: SecurityContext, volumeMounts: VolumeMount}
  values:
    imagePullPolicy: [Always, IfNotPresent, Never]
    terminationMessagePolicy: [FallbackToLogsOnError, File]
  refused: [lifecycle, livenessProbe, ports, readinessProbe, resizePolicy, resources, restartPolicy, restartPolicyRules,
    startupProbe, volumeDevices]
ContainerPort:
  applied: [containerPort, hostIP, hostPort, name]
  values: {protocol: [SCTP, TCP, UDP]}
ContainerResizePolicy:
  applied: [resourceName]
  values: {restartPolicy: [NotRequired, RestartContainer]}
ResourceRequirements:
  applied: [limits, requests]
  refused: [claims]
VolumeMount:
  applied: [mountPath, name, readOnly, subPath, subPathExpr]
  values:
    mountPropagation: [Bidirectional, HostToContainer, None]
    recursiveReadOnly: [Disabled, IfPossible]

# Environment

EnvVar:
  applied: [name, value]
  nested: {valueFrom: EnvVarSource}
EnvVarSource:
  nested:
    configMapKeyRef: ConfigMapKeySelector
    fieldRef: ObjectFieldSelector
    resourceFieldRef: ResourceFieldSelector
    secretKeyRef: SecretKeySelector
  refused: [fileKeyRef]
ConfigMapKeySelector:
  applied: [key, name, optional]
SecretKeySelector:
  applied: [key, name, optional]
ObjectFieldSelector:
  applied: [fieldPath]
  harmless: [apiVersion]
ResourceFieldSelector:
  applied: [containerName, divisor, resource]
EnvFromSource:
  applied: [prefix]
  nested: {configMapRef: ConfigMapEnvSource, secretRef: SecretEnvSource}
ConfigMapEnvSource:
  applied: [name, optional]
SecretEnvSource:
  applied: [name, optional]

# Probes and hooks

Probe:
  applied: [failureThreshold, initialDelaySeconds, periodSeconds, successThreshold, terminationGracePeriodSeconds,
    timeoutSeconds]
  nested: {exec: ExecAction, grpc: GRPCAction, httpGet: HTTPGetAction, tcpSocket: TCPSocketAction}
Lifecycle:
  nested: {postStart: LifecycleHandler, preStop: LifecycleHandler}
  refused: [stopSignal]
LifecycleHandler:
  nested: {exec: ExecAction, httpGet: HTTPGetAction, sleep: SleepAction}
  harmless: [tcpSocket] # deprecated, and a kubelet opens no connection either
ExecAction:
  applied: [command]
GRPCAction:
  applied: [port, service]
HTTPGetAction:
  applied: [host, path, port]
  nested: {httpHeaders: HTTPHeader}
  values: {scheme: [HTTP, HTTPS]}
HTTPHeader:
  applied: [name, value]
SleepAction:
  applied: [seconds]
TCPSocketAction:
  applied: [host, port]

# Security contexts

PodSecurityContext:
  applied: [fsGroup, runAsGroup, runAsNonRoot, runAsUser, supplementalGroups]
  nested: {appArmorProfile: AppArmorProfile, seLinuxOptions: SELinuxOptions, seccompProfile: SeccompProfile, sysctls: Sysctl}
  values:
    fsGroupChangePolicy: [Always, OnRootMismatch]
    supplementalGroupsPolicy: [Merge, Strict] # see also UnsupportedFeatures
  harmless: [seLinuxChangePolicy, windowsOptions]
SecurityContext:
  applied: [allowPrivilegeEscalation, privileged, readOnlyRootFilesystem, runAsGroup, runAsNonRoot, runAsUser]
  nested:
    appArmorProfile: AppArmorProfile
    capabilities: Capabilities
    seLinuxOptions: SELinuxOptions
    seccompProfile: SeccompProfile
  values: {procMount: [Default]}
  harmless: [windowsOptions]
AppArmorProfile:
  applied: [localhostProfile]
  values: {type: [Localhost, RuntimeDefault, Unconfined]}
SeccompProfile:
  applied: [localhostProfile]
  values: {type: [Localhost, RuntimeDefault, Unconfined]}
Capabilities:
  applied: [add, drop]
SELinuxOptions:
  applied: [level, role, type, user]
Sysctl:
  applied: [name, value]

# The volumes of a pod

Volume:
  applied: [name]
  nested:
    configMap: ConfigMapVolumeSource
    downwardAPI: DownwardAPIVolumeSource
    emptyDir: EmptyDirVolumeSource
    ephemeral: EphemeralVolumeSource
    hostPath: HostPathVolumeSource
    persistentVolumeClaim: PersistentVolumeClaimVolumeSource
    projected: ProjectedVolumeSource
    secret: SecretVolumeSource
  refused: [awsElasticBlockStore, azureDisk, azureFile, cephfs, cinder, csi, fc, flexVolume, flocker, gcePersistentDisk,
    gitRepo, glusterfs, image, iscsi, nfs, photonPersistentDisk, portworxVolume, quobyte, rbd, scaleIO, storageos,
    vsphereVolume]
ConfigMapVolumeSource:
  applied: [defaultMode, name, optional]
  nested: {items: KeyToPath}
SecretVolumeSource:
  applied: [defaultMode, optional, secretName]
  nested: {items: KeyToPath}
KeyToPath:
  applied: [key, mode, path]
DownwardAPIVolumeSource:
  applied: [defaultMode]
  nested: {items: DownwardAPIVolumeFile}
DownwardAPIVolumeFile:
  applied: [mode, path]
  nested: {fieldRef: ObjectFieldSelector, resourceFieldRef: ResourceFieldSelector}
EmptyDirVolumeSource:
  applied: [sizeLimit]
  values: {medium: [Memory]}
EphemeralVolumeSource:
  harmless: [volumeClaimTemplate] # becomes a PVC
HostPathVolumeSource:
  applied: [path]
  values: {type: [BlockDevice, CharDevice, Directory, DirectoryOrCreate, File, FileOrCreate, Socket]}
PersistentVolumeClaimVolumeSource:
  applied: [claimName, readOnly]
ProjectedVolumeSource:
  applied: [defaultMode]
  nested: {sources: VolumeProjection}
VolumeProjection:
  nested:
    configMap: ConfigMapProjection
    downwardAPI: DownwardAPIProjection
    secret: SecretProjection
    serviceAccountToken: ServiceAccountTokenProjection
  refused: [clusterTrustBundle, podCertificate]
ConfigMapProjection:
  applied: [name, optional]
  nested: {items: KeyToPath}
SecretProjection:
  applied: [name, optional]
  nested: {items: KeyToPath}
DownwardAPIProjection:
  nested: {items: DownwardAPIVolumeFile}
ServiceAccountTokenProjection:
  applied: [audience, expirationSeconds, path]

# What the node mounts

PersistentVolumeSpec:
  applied: [accessModes]
  nested: {hostPath: HostPathVolumeSource, local: LocalVolumeSource}
  values: {volumeMode: [Filesystem]}
  # PvcRules checks claimRef and nodeAffinity.
  harmless: [capacity, claimRef, nodeAffinity, persistentVolumeReclaimPolicy, storageClassName]
  refused: [awsElasticBlockStore, azureDisk, azureFile, cephfs, cinder, csi, fc, flexVolume, flocker, gcePersistentDisk,
    glusterfs, iscsi, mountOptions, nfs, photonPersistentDisk, portworxVolume, quobyte, rbd, scaleIO, storageos,
    volumeAttributesClassName, vsphereVolume]
LocalVolumeSource:
  applied: [path]
  harmless: [fsType] # only for a block device, which the node does not mount

# What the provisioner reads

PersistentVolumeClaimSpec:
  applied: [accessModes, storageClassName, volumeName]
  nested: {resources: VolumeResourceRequirements}
  values: {volumeMode: [Filesystem]}
  refused: [dataSource, dataSourceRef, selector, volumeAttributesClassName]
VolumeResourceRequirements:
  applied: [requests]
  harmless: [limits] # bounds the capacity of the PV, which is exactly the request
StorageClass:
  applied: [provisioner]
  values:
    reclaimPolicy: [Delete, Retain]
    volumeBindingMode: [Immediate, WaitForFirstConsumer] # see also LocalVolumeProvisioner
  harmless: [allowVolumeExpansion, allowedTopologies, apiVersion, kind, metadata]
  refused: [mountOptions, parameters]
