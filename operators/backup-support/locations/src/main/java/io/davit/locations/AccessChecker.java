package io.davit.locations;

import io.fabric8.kubernetes.api.model.authentication.SelfSubjectReview;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceAttributes;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceAttributesBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import org.jspecify.annotations.Nullable;

/**
 * Checks the permissions of an operator's service account. The operator has few by default: an administrator grants the
 * others with a role binding, where and when they are needed.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/authorization/#checking-api-access">access
 *     reviews</a>
 */
public final class AccessChecker {

    /** The built-in ClusterRole that allows managing pods, including {@code pods/exec}. */
    public static final String EDIT_ROLE = "edit";

    /** The built-in ClusterRole that has all permissions. */
    public static final String CLUSTER_ADMIN_ROLE = "cluster-admin";

    private static final String WILDCARD = "*";
    private static final String SERVICE_ACCOUNT_PREFIX = "system:serviceaccount:";

    private final KubernetesClient client;

    public AccessChecker(KubernetesClient client) {
        this.client = client;
    }

    /**
     * @param namespace null for cluster scope
     */
    public boolean hasAllPermissions(@Nullable String namespace) {
        return isAllowed(new ResourceAttributesBuilder()
                .withNamespace(namespace)
                .withVerb(WILDCARD)
                .withGroup(WILDCARD)
                .withResource(WILDCARD)
                .build());
    }

    public boolean isAllowed(ResourceAttributes request) {
        return client.authorization()
                .v1()
                .selfSubjectAccessReview()
                .create(new SelfSubjectAccessReviewBuilder()
                        .withNewSpec()
                        .withResourceAttributes(request)
                        .endSpec()
                        .build())
                .getStatus()
                .getAllowed();
    }

    /** Checks that the operator may run commands in the pods of a namespace. */
    public void requireExecPermission(String namespace) {
        if (isNamespaceMissing(namespace)) {
            throw new BackupException("NamespaceNotFound", "namespace " + namespace + " does not exist");
        }
        if (!isAllowed(new ResourceAttributesBuilder()
                .withNamespace(namespace)
                .withVerb("create")
                .withGroup("")
                .withResource("pods")
                .withSubresource("exec")
                .build())) {
            throw forbiddenException("run commands in pods of namespace " + namespace, EDIT_ROLE, namespace);
        }
    }

    /**
     * Returns a retryable exception that explains how to grant a missing permission.
     *
     * @param description completes "the operator may not", such as "write to namespace shop"
     * @param role a ClusterRole that grants the permission
     * @param namespace null for cluster scope
     */
    public BackupException forbiddenException(String description, String role, @Nullable String namespace) {
        String user = currentUser();
        String[] account = user.startsWith(SERVICE_ACCOUNT_PREFIX)
                ? user.substring(SERVICE_ACCOUNT_PREFIX.length()).split(":", 2)
                : new String[0];
        String subjectOption =
                account.length == 2 ? "--serviceaccount=" + account[0] + ":" + account[1] : "--user=" + user;
        // A namespace that is created for the sake of a RoleBinding would lack its labels, such as those of Pod
        // Security.
        boolean clusterWide = namespace == null || isNamespaceMissing(namespace);
        return new BackupException(
                "NotAllowed",
                "%s may not %s. To allow it: kubectl create %s davit-%s --clusterrole=%s %s%s"
                        .formatted(
                                user,
                                description,
                                clusterWide ? "clusterrolebinding" : "rolebinding",
                                role,
                                role,
                                subjectOption,
                                clusterWide ? "" : " -n " + namespace));
    }

    /** Returns whether the namespace does not exist; false if the operator is not allowed to check. */
    private boolean isNamespaceMissing(String namespace) {
        return isAllowed(new ResourceAttributesBuilder()
                        .withVerb("get")
                        .withGroup("")
                        .withResource("namespaces")
                        .withName(namespace)
                        .build())
                && client.namespaces().withName(namespace).get() == null;
    }

    private String currentUser() {
        try {
            return client.authentication()
                    .v1()
                    .selfSubjectReviews()
                    .create(new SelfSubjectReview())
                    .getStatus()
                    .getUserInfo()
                    .getUsername();
        } catch (KubernetesClientException e) {
            return "this account"; // Clusters before 1.28 do not serve SelfSubjectReviews.
        }
    }
}
