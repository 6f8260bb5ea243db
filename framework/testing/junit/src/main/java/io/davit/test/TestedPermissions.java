package io.davit.test;

import io.davit.generator.build.RunningOperatorPermissions;
import io.davit.generator.rbac.Permission;
import io.davit.generator.rbac.PermissionAdvisor;
import io.davit.generator.rbac.PermissionScope;
import io.davit.generator.rbac.RecordedPermissions;
import io.davit.operator.Operator;
import io.davit.operator.RbacRule;
import io.davit.rbac.Action;
import io.davit.rbac.Rule;
import io.davit.rbac.usage.HeldRule;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/** The permissions of a test class's operators, and how requests used them. */
final class TestedPermissions {

    private static final Logger LOG = LoggerFactory.getLogger(TestedPermissions.class);

    /** The API server checks these during admission; no request has them as its verb. */
    private static final Set<String> ADMISSION_CHECKED_VERBS =
            Set.of("bind", "escalate", "impersonate", "approve", "sign", "attest");

    private static final String WEBHOOK_CONFIGURATION_CLASS = "io.davit.webhook.boot.WebhookAutoConfiguration";

    /** Outside a pod, the application itself creates the objects that its chart would provide. */
    private static final List<Permission> WEBHOOK_REGISTRATION_PERMISSIONS = List.of(
            registrationPermission(
                    "admissionregistration.k8s.io",
                    "mutatingwebhookconfigurations",
                    "get",
                    "create",
                    "patch",
                    "delete"),
            registrationPermission(
                    "admissionregistration.k8s.io",
                    "validatingwebhookconfigurations",
                    "get",
                    "create",
                    "patch",
                    "delete"),
            registrationPermission("apiextensions.k8s.io", "customresourcedefinitions", "get", "patch"),
            registrationPermission("coordination.k8s.io", "leases", "create"));

    private final String namespace;
    private final List<Class<?>> classes;
    private final List<Permission> declaredPermissions;
    private final List<Permission> grantedPermissions;
    private final Map<HeldRule, Permission> permissionsByRule = new HashMap<>();
    private final ServiceAccountRequestLog requestLog;
    private volatile boolean observesClientSideOnly;

    private TestedPermissions(String namespace, List<Class<?>> classes, RecordedPermissions permissions) {
        this.namespace = namespace;
        this.classes = classes;
        this.declaredPermissions = RunningOperatorPermissions.collect(classes);
        this.grantedPermissions = permissions.applyTo(declaredPermissions);
        grantedPermissions.forEach(permission -> permissionsByRule.put(toHeldRule(permission), permission));
        this.requestLog = new ServiceAccountRequestLog(
                namespace,
                serviceAccountPermissions().stream().map(this::toHeldRule).toList());
    }

    /**
     * Computes the permissions of an application.
     *
     * @param watchedNamespace the only namespace that the operators watch
     * @param permissions the permissions recorded by earlier tests, which the chart follows
     */
    static TestedPermissions of(
            ConfigurableListableBeanFactory beans, String watchedNamespace, RecordedPermissions permissions) {
        List<Class<?>> classes = new ArrayList<>();
        for (String name : beans.getBeanDefinitionNames()) {
            Class<?> type = beans.getType(name, false);
            if (type != null && needsPermissions(ClassUtils.getUserClass(type))) {
                classes.add(ClassUtils.getUserClass(type));
            }
        }
        return new TestedPermissions(watchedNamespace, classes, permissions);
    }

    private static boolean needsPermissions(Class<?> type) {
        return type.isAnnotationPresent(Operator.class)
                || type.getAnnotationsByType(RbacRule.class).length > 0
                || Reconciler.class.isAssignableFrom(type);
    }

    private HeldRule toHeldRule(Permission permission) {
        return new HeldRule(
                new Rule(
                        permission.verbs(),
                        List.of(permission.group()),
                        List.of(permission.resource()),
                        permission.names(),
                        List.of()),
                permission.scope() == PermissionScope.CLUSTER ? "" : namespace,
                String.join("; ", permission.reasons()));
    }

    /** Returns the permissions that the chart would grant, unmerged. */
    List<Permission> grantedPermissions() {
        return grantedPermissions;
    }

    /** Returns the granted permissions plus those that the chart's templates add for webhooks. */
    List<Permission> serviceAccountPermissions() {
        return grantedPermissions.isEmpty()
                        || !ClassUtils.isPresent(WEBHOOK_CONFIGURATION_CLASS, TestedPermissions.class.getClassLoader())
                ? grantedPermissions
                : Stream.concat(grantedPermissions.stream(), WEBHOOK_REGISTRATION_PERMISSIONS.stream())
                        .toList();
    }

    private static Permission registrationPermission(String group, String resource, String... verbs) {
        return new Permission(PermissionScope.CLUSTER, group, resource, List.of(), List.of(verbs), Set.of("webhooks"));
    }

    /** Returns the permissions that the classes declare, unmerged. */
    List<Permission> declaredPermissions() {
        return declaredPermissions;
    }

    ServiceAccountRequestLog requestLog() {
        return requestLog;
    }

    /**
     * Returns the interceptor that observes the operators' requests.
     *
     * @param test the test class, whose own requests are recognized too
     * @param base the path prefix of the API server's URL
     * @param recordsDecisions whether this is the only source of authorization results
     */
    Interceptor createRequestInterceptor(Class<?> test, String base, boolean recordsDecisions) {
        observesClientSideOnly = recordsDecisions;
        Set<CodeSource> applicationCodeSources = Stream.concat(Stream.of(test), classes.stream())
                .flatMap(type -> codeSource(type).stream())
                .collect(Collectors.toSet());
        return new RequestRecordingInterceptor(
                requestLog,
                base,
                type -> codeSource(type)
                        .filter(applicationCodeSources::contains)
                        .isPresent(),
                recordsDecisions);
    }

    private static Optional<CodeSource> codeSource(Class<?> type) {
        return Optional.ofNullable(type.getProtectionDomain().getCodeSource());
    }

    /** Returns a message for each request denied since the last call, with the rule that would allow it. */
    List<String> describeDeniedRequests() {
        requestLog.recordEscalations(() -> SharedCluster.get().client());
        return DeniedRequests.describe(requestLog, () -> PermissionAdvisor.forClasses(classes), namespace);
    }

    /** Returns the granted permissions that no request has used. */
    List<Permission> unusedPermissions() {
        Map<Boolean, List<Permission>> byUnknown = requestLog.unusedPermissions().stream()
                .flatMap(each -> Stream.ofNullable(permissionsByRule.get(each.held()))
                        .map(permission -> permission.retainVerbs(each.verbs())))
                .collect(Collectors.partitioningBy(
                        permission -> observesClientSideOnly && isCheckedInAdmission(permission)));
        List<Permission> unknown = byUnknown.getOrDefault(true, List.of());
        if (!unknown.isEmpty()) {
            LOG.info(
                    "This cluster does not report whether these permissions were needed, so they count as used: {}",
                    unknown.stream().map(PermissionReport::describe).toList());
        }
        return byUnknown.getOrDefault(false, List.of());
    }

    private static boolean isCheckedInAdmission(Permission permission) {
        return permission.resource().endsWith("/finalizers")
                || !Collections.disjoint(permission.verbs(), ADMISSION_CHECKED_VERBS);
    }

    /** Returns the permissions that requests needed but were not granted. */
    List<Permission> ungrantedPermissions() {
        return requestLog.ungrantedActions().stream().map(this::toPermission).toList();
    }

    private Permission toPermission(Action.OnResource action) {
        PermissionAdvisor.Caller by = requestLog.callerOf(action);
        String name = DeniedRequests.resourceNameOf(action);
        return new Permission(
                action.namespace().equals(namespace) ? PermissionScope.WATCHED : PermissionScope.CLUSTER,
                action.group(),
                action.subresource().isEmpty() ? action.resource() : action.resource() + "/" + action.subresource(),
                name.isEmpty() ? List.of() : List.of(name),
                List.of(action.verb()),
                Set.of(by == null ? "requests of tests" : by.qualifiedMethod()));
    }
}
