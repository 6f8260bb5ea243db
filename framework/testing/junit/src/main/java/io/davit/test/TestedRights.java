package io.davit.test;

import io.davit.generator.build.RunningRights;
import io.davit.generator.rbac.FoundRights;
import io.davit.generator.rbac.Remedy;
import io.davit.generator.rbac.Right;
import io.davit.generator.rbac.Scope;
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
final class TestedRights {

    private static final Logger LOG = LoggerFactory.getLogger(TestedRights.class);

    /** The API server checks these during admission; no request has them as its verb. */
    private static final Set<String> CHECKED_IN_ADMISSION =
            Set.of("bind", "escalate", "impersonate", "approve", "sign", "attest");

    private static final String WEBHOOKS = "io.davit.webhook.boot.WebhookAutoConfiguration";

    /** Outside a pod, the application itself creates the objects that its chart would provide. */
    private static final List<Right> REGISTRATION = List.of(
            registering(
                    "admissionregistration.k8s.io",
                    "mutatingwebhookconfigurations",
                    "get",
                    "create",
                    "patch",
                    "delete"),
            registering(
                    "admissionregistration.k8s.io",
                    "validatingwebhookconfigurations",
                    "get",
                    "create",
                    "patch",
                    "delete"),
            registering("apiextensions.k8s.io", "customresourcedefinitions", "get", "patch"),
            registering("coordination.k8s.io", "leases", "create"));

    private final String namespace;
    private final List<Class<?>> classes;
    private final List<Right> told;
    private final List<Right> granted;
    private final Map<HeldRule, Right> held = new HashMap<>();
    private final AccountRequests requests;
    private volatile boolean seesOnlyRequests;

    private TestedRights(String namespace, List<Class<?>> classes, FoundRights found) {
        this.namespace = namespace;
        this.classes = classes;
        this.told = RunningRights.of(classes);
        this.granted = found.applyTo(told);
        granted.forEach(right -> held.put(held(right), right));
        this.requests = new AccountRequests(
                namespace, forAccount().stream().map(this::held).toList());
    }

    /**
     * Computes the permissions of an application.
     *
     * @param watched the only namespace that the operators watch
     * @param found the permissions recorded by earlier tests, which the chart follows
     */
    static TestedRights of(ConfigurableListableBeanFactory beans, String watched, FoundRights found) {
        List<Class<?>> classes = new ArrayList<>();
        for (String name : beans.getBeanDefinitionNames()) {
            Class<?> type = beans.getType(name, false);
            if (type != null && needsRights(ClassUtils.getUserClass(type))) {
                classes.add(ClassUtils.getUserClass(type));
            }
        }
        return new TestedRights(watched, classes, found);
    }

    private static boolean needsRights(Class<?> type) {
        return type.isAnnotationPresent(Operator.class)
                || type.getAnnotationsByType(RbacRule.class).length > 0
                || Reconciler.class.isAssignableFrom(type);
    }

    private HeldRule held(Right right) {
        return new HeldRule(
                new Rule(right.verbs(), List.of(right.group()), List.of(right.resource()), right.names(), List.of()),
                right.scope() == Scope.WATCHED ? namespace : "",
                String.join("; ", right.reasons()));
    }

    /** Returns the permissions that the chart would grant, unmerged. */
    List<Right> granted() {
        return granted;
    }

    /** Returns the granted permissions plus those that the chart's templates add for webhooks. */
    List<Right> forAccount() {
        return granted.isEmpty() || !ClassUtils.isPresent(WEBHOOKS, TestedRights.class.getClassLoader())
                ? granted
                : Stream.concat(granted.stream(), REGISTRATION.stream()).toList();
    }

    private static Right registering(String group, String resource, String... verbs) {
        return new Right(Scope.CLUSTER, group, resource, List.of(), List.of(verbs), Set.of("webhooks"));
    }

    /** Returns the permissions that the classes declare, unmerged. */
    List<Right> told() {
        return told;
    }

    AccountRequests requests() {
        return requests;
    }

    /**
     * Returns the interceptor that observes the operators' requests.
     *
     * @param test the test class, whose own requests are recognized too
     * @param base the path prefix of the API server's URL
     * @param decides whether this is the only source of authorization results
     */
    Interceptor observer(Class<?> test, String base, boolean decides) {
        seesOnlyRequests = decides;
        Set<CodeSource> homes = Stream.concat(Stream.of(test), classes.stream())
                .flatMap(type -> home(type).stream())
                .collect(Collectors.toSet());
        return new ObservedRequests(
                requests, base, type -> home(type).filter(homes::contains).isPresent(), decides);
    }

    private static Optional<CodeSource> home(Class<?> type) {
        return Optional.ofNullable(type.getProtectionDomain().getCodeSource());
    }

    /** Returns a message for each request denied since the last call, with the rule that would allow it. */
    List<String> refusals() {
        return Refusals.describe(requests, () -> Remedy.in(classes), namespace);
    }

    /** Returns the granted permissions that no request has used. */
    List<Right> unused() {
        Map<Boolean, List<Right>> byUnknown = requests.unused().stream()
                .flatMap(each -> Stream.ofNullable(held.get(each.held())).map(right -> right.only(each.verbs())))
                .collect(Collectors.partitioningBy(right -> seesOnlyRequests && isCheckedInAdmission(right)));
        List<Right> unknown = byUnknown.getOrDefault(true, List.of());
        if (!unknown.isEmpty()) {
            LOG.info(
                    "This cluster does not report whether these permissions were needed, so they count as used: {}",
                    unknown.stream().map(RightsReport::describe).toList());
        }
        return byUnknown.getOrDefault(false, List.of());
    }

    private static boolean isCheckedInAdmission(Right right) {
        return right.resource().endsWith("/finalizers") || !Collections.disjoint(right.verbs(), CHECKED_IN_ADMISSION);
    }

    /** Returns the permissions that requests needed but were not granted. */
    List<Right> beyond() {
        return requests.beyond().stream().map(this::right).toList();
    }

    private Right right(Action.OnResource action) {
        Remedy.Caller by = requests.callerOf(action);
        String name = Refusals.onlyFor(action);
        return new Right(
                action.namespace().equals(namespace) ? Scope.WATCHED : Scope.CLUSTER,
                action.group(),
                action.subresource().isEmpty() ? action.resource() : action.resource() + "/" + action.subresource(),
                name.isEmpty() ? List.of() : List.of(name),
                List.of(action.verb()),
                Set.of(by == null ? "requests of tests" : by.code()));
    }
}
