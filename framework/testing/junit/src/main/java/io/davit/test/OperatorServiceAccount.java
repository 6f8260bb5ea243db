package io.davit.test;

import io.davit.generator.rbac.Permission;
import io.davit.generator.rbac.PermissionScope;
import io.davit.generator.rbac.RbacGenerator;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBuilder;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleRef;
import io.fabric8.kubernetes.api.model.rbac.Subject;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;

/**
 * The service account that the operators of a test class run as, with the roles that their chart would give it.
 *
 * <p>It lives outside of the test's namespace, as a chart's may: when that namespace is deleted, the operators still have finalizers to handle.
 *
 * <p>An operator that had all permissions in its tests would fail only after its installation, because the chart's
 * rules come from method signatures, which do not show what a bean does with its own client.
 */
final class OperatorServiceAccount implements DisposableBean {

    /** The namespace of the service account. */
    private static final String SERVICE_ACCOUNT_NAMESPACE = "default";

    /** The account's role while tests record the permissions that it needs. */
    private static final String UNRESTRICTED_ROLE = "cluster-admin";

    private static final String RBAC_GROUP = "rbac.authorization.k8s.io";

    private static final Duration RBAC_PROPAGATION_TIMEOUT = Duration.ofSeconds(30);
    private static final int POLL_INTERVAL_MILLIS = 20;

    private final KubernetesClient adminClient;
    private final String name;
    private final List<Permission> permissions;
    private final boolean unrestricted;
    private final List<HasMetadata> createdObjects = new ArrayList<>();
    private @Nullable HasMetadata clusterWideBinding;

    /**
     * Creates nothing in the cluster yet.
     *
     * @param name the name of the account and of the only namespace that the operators watch
     * @param unrestricted whether the account gets all permissions
     */
    OperatorServiceAccount(
            KubernetesClient adminClient, String name, Collection<Permission> permissions, boolean unrestricted) {
        this.adminClient = adminClient;
        this.name = name;
        // The test's namespace is both the watched one and the operator's own.
        this.permissions = RbacGenerator.merge(permissions.stream()
                .map(each -> each.scope() == PermissionScope.OWN ? each.withScope(PermissionScope.WATCHED) : each)
                .toList());
        this.unrestricted = unrestricted;
    }

    /** Returns the user name of the service account with this name. */
    static String username(String name) {
        return "system:serviceaccount:" + SERVICE_ACCOUNT_NAMESPACE + ":" + name;
    }

    /**
     * Creates the account and its cluster-wide permissions.
     *
     * @return the account's client configuration, or the administrator's if the operators need no permissions and so
     *     have no chart
     */
    Config createAndGetConfig(SharedCluster cluster) {
        Config config =
                new ConfigBuilder(cluster.adminConfig()).withNamespace(name).build();
        if (permissions.isEmpty()) {
            return config;
        }
        create(new ServiceAccountBuilder()
                .withMetadata(metadata(name))
                .editMetadata()
                .withNamespace(SERVICE_ACCOUNT_NAMESPACE)
                .endMetadata()
                .build());
        if (unrestricted) {
            create(clusterRoleBinding(name + "-everything", UNRESTRICTED_ROLE));
        } else if (hasPermissionsIn(PermissionScope.CLUSTER)) {
            String role = name + "-cluster";
            create(clusterRole(role, PermissionScope.CLUSTER));
            create(clusterRoleBinding(role, role));
        }
        return withTokenOnly(cluster.issueToken(SERVICE_ACCOUNT_NAMESPACE, name), config);
    }

    /**
     * Drops the administrator's credentials, because the API server ignores the token if there is a client certificate.
     */
    private static Config withTokenOnly(String token, Config config) {
        return new ConfigBuilder(Config.empty())
                .withMasterUrl(config.getMasterUrl())
                .withNamespace(config.getNamespace())
                .withCaCertData(config.getCaCertData())
                .withCaCertFile(config.getCaCertFile())
                .withTrustCerts(config.isTrustCerts())
                .withDisableHostnameVerification(config.isDisableHostnameVerification())
                .withHttpProxy(config.getHttpProxy())
                .withHttpsProxy(config.getHttpsProxy())
                .withNoProxy(config.getNoProxy())
                .withConnectionTimeout(config.getConnectionTimeout())
                .withRequestTimeout(config.getRequestTimeout())
                .withOauthToken(token)
                .build();
    }

    /** Grants the permissions in the watched namespace, once it exists. */
    void grantInNamespace() {
        if (hasPermissionsIn(PermissionScope.WATCHED)) {
            create(clusterRole(name, PermissionScope.WATCHED));
            adminClient
                    .resource(new RoleBindingBuilder()
                            .withMetadata(metadata(name))
                            .editMetadata()
                            .withNamespace(name)
                            .endMetadata()
                            .withRoleRef(roleRef(name))
                            .withSubjects(subject())
                            .build())
                    .create();
        }
        Stream.of(PermissionScope.values())
                .flatMap(scope -> permissions.stream()
                        .filter(permission -> permission.scope() == scope)
                        .limit(1))
                .forEach(permission -> awaitPermission(permission, name));
    }

    /** Grants the permissions in all namespaces of an embedded cluster, which applies them at once. */
    void grantInAllNamespaces() {
        create(clusterRole(name, PermissionScope.WATCHED));
        grantClusterWide();
    }

    /** Grants the permissions in one more watched namespace. A RoleBinding in it would not last through its deletion. */
    void grantInOtherNamespace(String namespace) {
        String binding = name + "-in-" + namespace;
        if (createdObjects.stream()
                .anyMatch(each -> binding.equals(each.getMetadata().getName()))) {
            return;
        }
        permissions.stream()
                .filter(each -> each.scope() == PermissionScope.WATCHED)
                .findFirst()
                .ifPresent(permission -> {
                    create(clusterRoleBinding(binding, name));
                    awaitPermission(permission, namespace);
                });
    }

    /** Some clusters apply a new role with a delay, and deny the first requests. */
    private void awaitPermission(Permission permission, String namespace) {
        long end = System.nanoTime() + RBAC_PROPAGATION_TIMEOUT.toNanos();
        while (!isGranted(permission, namespace)) {
            if (System.nanoTime() > end) {
                throw new IllegalStateException("the cluster did not apply the role of the service account %s/%s in %s"
                        .formatted(SERVICE_ACCOUNT_NAMESPACE, name, RBAC_PROPAGATION_TIMEOUT));
            }
            try {
                Thread.sleep(POLL_INTERVAL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while waiting for a service account's permissions", e);
            }
        }
    }

    private boolean isGranted(Permission permission, String namespace) {
        String[] resource = permission.resource().split("/", 2);
        return adminClient
                .authorization()
                .v1()
                .subjectAccessReview()
                .create(new SubjectAccessReviewBuilder()
                        .withNewSpec()
                        .withUser(username(name))
                        .withNewResourceAttributes()
                        .withNamespace(namespace)
                        .withVerb(permission.verbs().getFirst())
                        .withGroup(permission.group())
                        .withResource(resource[0])
                        .withSubresource(resource.length > 1 ? resource[1] : null)
                        .withName(
                                permission.names().isEmpty()
                                        ? null
                                        : permission.names().getFirst())
                        .endResourceAttributes()
                        .endSpec()
                        .build())
                .getStatus()
                .getAllowed();
    }

    /** Grants the permissions in all namespaces, so that they outlive the watched namespace and its RoleBinding. */
    void grantClusterWide() {
        if (hasPermissionsIn(PermissionScope.WATCHED) && clusterWideBinding == null) {
            HasMetadata binding = clusterRoleBinding(name, name);
            create(binding);
            clusterWideBinding = binding;
        }
    }

    /** Restricts the permissions to the watched namespace again. */
    void revokeClusterWide() {
        HasMetadata binding = clusterWideBinding;
        if (binding != null) {
            adminClient.resource(binding).delete();
            createdObjects.remove(binding);
            clusterWideBinding = null;
        }
    }

    private boolean hasPermissionsIn(PermissionScope scope) {
        return permissions.stream().anyMatch(permission -> permission.scope() == scope);
    }

    private HasMetadata clusterRole(String role, PermissionScope scope) {
        return new ClusterRoleBuilder()
                .withMetadata(metadata(role))
                .withRules(permissions.stream()
                        .filter(permission -> permission.scope() == scope)
                        .map(permission -> new PolicyRuleBuilder()
                                .withApiGroups(permission.group())
                                .withResources(permission.resource())
                                .withResourceNames(permission.names())
                                .withVerbs(permission.verbs())
                                .build())
                        .toList())
                .build();
    }

    private HasMetadata clusterRoleBinding(String binding, String role) {
        return new ClusterRoleBindingBuilder()
                .withMetadata(metadata(binding))
                .withRoleRef(roleRef(role))
                .withSubjects(subject())
                .build();
    }

    private Subject subject() {
        return new Subject(null, "ServiceAccount", name, SERVICE_ACCOUNT_NAMESPACE);
    }

    private static RoleRef roleRef(String role) {
        return new RoleRef(RBAC_GROUP, "ClusterRole", role);
    }

    private static ObjectMeta metadata(String name) {
        return new ObjectMetaBuilder()
                .withName(name)
                .addToLabels("app.kubernetes.io/managed-by", "davit-test")
                .build();
    }

    private void create(HasMetadata object) {
        adminClient.resource(object).create();
        createdObjects.add(object);
    }

    /** Called after the operators have stopped. */
    @Override
    public void destroy() {
        createdObjects.reversed().forEach(object -> adminClient.resource(object).delete());
        createdObjects.clear();
    }
}
