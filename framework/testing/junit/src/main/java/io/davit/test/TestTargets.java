package io.davit.test;

import io.davit.generator.rbac.Permission;
import io.davit.generator.rbac.RbacGenerator;
import io.davit.operator.Operator;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.apply.Location;
import io.davit.operator.runtime.boot.TargetProperties;
import io.davit.operator.runtime.boot.TargetSource;
import io.davit.operator.runtime.reconcile.placement.Target;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/** The targets of a test class, which replace those in the application's properties. */
record TestTargets(List<EmbeddedTarget> all) implements TargetSource, AutoCloseable {

    static final TestTargets NONE = new TestTargets(List.of());

    private static final String INSTALLATION = "test";

    /** @param names empty for those in the properties */
    static TestTargets start(List<String> names, ConfigurableListableBeanFactory beans) {
        List<OperatorPlan> plans = plansWithTargets(beans);
        if (plans.isEmpty()) {
            return NONE;
        }
        List<Permission> permissions =
                RbacGenerator.generateForTargets(OperatorKinds.of(beans).beanClasses());
        Collection<Class<?>> kinds = plans.stream()
                .flatMap(TestTargets::typedKindsInTargets)
                .distinct()
                .toList();
        Map<String, TargetProperties.Cluster> configured =
                beans.getBean(TargetProperties.class).targets();
        List<EmbeddedTarget> started = new ArrayList<>();
        for (String name : new TreeSet<>(names.isEmpty() ? configured.keySet() : names)) {
            TargetProperties.Cluster settings = configured.get(name);
            EmbeddedTarget target = new EmbeddedTarget(
                    new Location.InTarget(
                            name, INSTALLATION, Set.of(), settings == null ? "" : settings.namespacePrefix()),
                    permissions,
                    kinds,
                    beans.getBean(KubernetesJson.class));
            started.add(target);
            if (settings != null) {
                settings.namespaces().forEach(target::createNamespace);
            }
        }
        return new TestTargets(List.copyOf(started));
    }

    static List<OperatorPlan> plansWithTargets(ConfigurableListableBeanFactory beans) {
        return OperatorKinds.of(beans).beanClasses().stream()
                .filter(type -> type.isAnnotationPresent(Operator.class))
                .map(OperatorPlan::of)
                .filter(OperatorPlan::hasTargets)
                .toList();
    }

    private static Stream<Class<?>> typedKindsInTargets(OperatorPlan plan) {
        return plan.steps().stream()
                .filter(Step::isInTarget)
                .<Class<?>>flatMap(step -> step.kinds().stream())
                .filter(kind -> !GenericKubernetesResource.class.isAssignableFrom(kind));
    }

    @Override
    public List<Target> targets(Function<Config, KubernetesClient> clients) {
        return all.stream().map(EmbeddedTarget::toTarget).toList();
    }

    EmbeddedTarget require(String name) {
        return all.stream()
                .filter(target -> target.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "the test has no target '%s'; run an operator with a @TargetCluster method, and add @OperatorTest(targets = \"%1$s\")"
                                .formatted(name)));
    }

    /** Creates the counterparts of a namespace, as the targets' administrators would. */
    void createNamespacesFor(String home) {
        all.forEach(target -> target.createNamespace(target.namespaceFor(home)));
    }

    void discardNamespacesFor(String home) {
        all.forEach(target -> target.cluster().discardNamespace(target.namespaceFor(home)));
    }

    void endOutages() {
        all.forEach(target -> target.setAvailable(true));
    }

    /** Returns whether the targets' own controllers are idle. */
    boolean isIdle() {
        return all.stream().allMatch(target -> target.cluster().isIdle());
    }

    /** Returns a message for each request denied since the last call. */
    Stream<String> describeDeniedRequests() {
        return all.stream().flatMap(EmbeddedTarget::describeDeniedRequests);
    }

    @Override
    public void close() {
        all.forEach(EmbeddedTarget::close);
    }
}
