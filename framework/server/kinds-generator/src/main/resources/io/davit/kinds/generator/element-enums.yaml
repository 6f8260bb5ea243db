# The values that elements of lists and maps of these types may have, where OpenAPI lists them.
io.k8s.api.core.v1.IPFamily: ['', IPv4, IPv6]
io.k8s.api.core.v1.PersistentVolumeAccessMode: [ReadOnlyMany, ReadWriteMany, ReadWriteOnce, ReadWriteOncePod]
io.k8s.api.core.v1.ResourceQuotaScope: [BestEffort, CrossNamespacePodAffinity, NotBestEffort, NotTerminating, PriorityClass, Terminating, VolumeAttributesClass]
io.k8s.api.networking.v1.PolicyType: [Egress, Ingress]
io.k8s.api.admissionregistration.v1.OperationType: ['*', CONNECT, CREATE, DELETE, UPDATE]
io.k8s.api.admissionregistration.v1.ValidationAction: [Audit, Deny, Warn]
io.k8s.api.certificates.v1.KeyUsage: [any, cert sign, client auth, code signing, content commitment, crl sign, data encipherment, decipher only, digital signature, email protection, encipher only, ipsec end system, ipsec tunnel, ipsec user, key agreement, key encipherment, microsoft sgc, netscape sgc, ocsp signing, s/mime, server auth, signing, timestamping]
io.k8s.api.core.v1.ClaimResourceStatus: [ControllerResizeInProgress, ControllerResizeInfeasible, NodeResizeInProgress, NodeResizeInfeasible, NodeResizePending]
