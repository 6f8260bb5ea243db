package io.davit.admin.audit;

/** The resources that the audit lists. Secrets and ConfigMaps are never read. */
enum AuditedResource {
    NODES("v1", "nodes", "Node"),
    NAMESPACES("v1", "namespaces", "Namespace"),
    PODS("v1", "pods", "Pod"),
    QUOTAS("v1", "resourcequotas", "ResourceQuota"),
    LIMIT_RANGES("v1", "limitranges", "LimitRange"),
    CLAIMS("v1", "persistentvolumeclaims", "PersistentVolumeClaim"),
    VOLUMES("v1", "persistentvolumes", "PersistentVolume"),
    DEPLOYMENTS("apps/v1", "deployments", "Deployment"),
    REPLICA_SETS("apps/v1", "replicasets", "ReplicaSet"),
    STATEFUL_SETS("apps/v1", "statefulsets", "StatefulSet"),
    DAEMON_SETS("apps/v1", "daemonsets", "DaemonSet"),
    JOBS("batch/v1", "jobs", "Job"),
    CRON_JOBS("batch/v1", "cronjobs", "CronJob"),
    AUTOSCALERS("autoscaling/v2", "horizontalpodautoscalers", "HorizontalPodAutoscaler"),
    DISRUPTION_BUDGETS("policy/v1", "poddisruptionbudgets", "PodDisruptionBudget"),
    LEASES("coordination.k8s.io/v1", "leases", "Lease"),
    PRIORITY_CLASSES("scheduling.k8s.io/v1", "priorityclasses", "PriorityClass"),
    STORAGE_CLASSES("storage.k8s.io/v1", "storageclasses", "StorageClass"),
    NETWORK_POLICIES("networking.k8s.io/v1", "networkpolicies", "NetworkPolicy"),
    INGRESSES("networking.k8s.io/v1", "ingresses", "Ingress"),
    INGRESS_CLASSES("networking.k8s.io/v1", "ingressclasses", "IngressClass"),
    ROLES("rbac.authorization.k8s.io/v1", "roles", "Role"),
    ROLE_BINDINGS("rbac.authorization.k8s.io/v1", "rolebindings", "RoleBinding"),
    CLUSTER_ROLES("rbac.authorization.k8s.io/v1", "clusterroles", "ClusterRole"),
    CLUSTER_ROLE_BINDINGS("rbac.authorization.k8s.io/v1", "clusterrolebindings", "ClusterRoleBinding"),
    WEBHOOKS("admissionregistration.k8s.io/v1", "validatingwebhookconfigurations", "ValidatingWebhookConfiguration"),

    // Older clusters, and clusters without the add-on, do not serve the following.
    SERVICE_CIDRS("networking.k8s.io/v1", "servicecidrs", "ServiceCIDR", true),
    POLICIES("admissionregistration.k8s.io/v1", "validatingadmissionpolicies", "ValidatingAdmissionPolicy", true),
    POLICY_BINDINGS(
            "admissionregistration.k8s.io/v1",
            "validatingadmissionpolicybindings",
            "ValidatingAdmissionPolicyBinding",
            true),
    PROMETHEUS_RULES("monitoring.coreos.com/v1", "prometheusrules", "PrometheusRule", true),
    BACKUPS("davit.io/v1", "backups", "Backup", true),
    RESTORES("davit.io/v1", "restores", "Restore", true),
    ETCD_SCHEDULES("davit.io/v1", "etcdsnapshotschedules", "EtcdSnapshotSchedule", true),
    VELERO_SCHEDULES("velero.io/v1", "schedules", "Schedule", true),
    VELERO_RESTORES("velero.io/v1", "restores", "Restore", true);

    private final String apiVersion;
    private final String plural;
    private final String kind;
    private final boolean optional;

    AuditedResource(String apiVersion, String plural, String kind) {
        this(apiVersion, plural, kind, false);
    }

    AuditedResource(String apiVersion, String plural, String kind, boolean optional) {
        this.apiVersion = apiVersion;
        this.plural = plural;
        this.kind = kind;
        this.optional = optional;
    }

    String listPath() {
        return (apiVersion.contains("/") ? "/apis/" : "/api/") + apiVersion + "/" + plural;
    }

    String kind() {
        return kind;
    }

    /** Returns whether a 404 response is treated as an empty list. */
    boolean isOptional() {
        return optional;
    }

    /** Returns the qualified name for kubectl, such as {@code deployments.apps}. */
    String qualifiedName() {
        int slash = apiVersion.indexOf('/');
        return slash < 0 ? plural : plural + "." + apiVersion.substring(0, slash);
    }
}
