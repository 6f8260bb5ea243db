package io.davit.test;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Operator;
import io.davit.operator.plan.OperatorPlan;
import io.davit.test.lifecycle.Coverage;
import io.davit.test.lifecycle.Exploration;
import io.davit.test.lifecycle.Explorer;
import io.davit.test.lifecycle.Scenario;
import io.davit.test.lifecycle.Style;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Explores random lifecycles of a resource. A method of an {@link OperatorTest} receives it as a parameter.
 *
 * <pre>{@code
 * @Test
 * void survivesItsLifecycles(Lifecycles lifecycles) {
 *     lifecycles.specs("small.yaml", "large.yaml").exploreFor(Duration.ofMinutes(1));
 * }
 * }</pre>
 *
 * <p>In a lifecycle, the owner edits and reverts the resource, also during a call of one of the operator's methods.
 * Methods fail, wait or hang, pods fail, the operator crashes, and the resource is restored from a backup. After every write,
 * no PVC or Secret that the spec asks for may be deleted, no second member may be taken down, and {@code Ready} must
 * not be true falsely. When the faults stop, the resource must reach the state of a fresh installation of its spec.
 *
 * <p>Manifests are inline YAML or the names of files, as for {@link TestCluster#apply(String)}.
 *
 * <p>The system property {@code davit.lifecycles.seeds} selects the seeds, as in {@code 7,20-29,1000-}. {@code
 * davit.lifecycles.time} overrides the time of {@link #exploreFor}, {@code davit.lifecycles.max-failures} goes on after
 * a failure, and {@code davit.lifecycles.shrink-time} limits the time for shrinking each failure.
 * {@code davit.lifecycles.journals} names a directory that gets a file for each seed, with every write and call.
 *
 * <p>The comparison covers only the resource's namespace. It leaves out the PVCs of StatefulSets and objects with
 * {@code keep = true}. A lifecycle need not converge after crashes have used up the attempts of a task.
 */
public final class Lifecycles {

    private final Class<?> testClass;
    private final ConfigurableApplicationContext application;
    private final KubernetesSerialization serialization = new KubernetesSerialization();
    private final List<ObjectNode> given = new ArrayList<>();
    private final List<ObjectNode> specs = new ArrayList<>();
    private final List<ObjectNode> mistakes = new ArrayList<>();
    private final List<Scenario.Disturbance> disturbances = new ArrayList<>();
    private final List<String> ignored = new ArrayList<>();
    private final Map<String, Predicate<ClusterSnapshot>> invariants = new LinkedHashMap<>();

    Lifecycles(Class<?> testClass, ConfigurableApplicationContext application) {
        this.testClass = testClass;
        this.application = application;
    }

    /** Adds valid manifests of one namespaced resource, which differ in their {@code spec}. */
    public Lifecycles specs(String... manifests) {
        specs.addAll(read(manifests));
        return this;
    }

    /** Adds objects that exist before the resource, such as a Secret that it references. */
    public Lifecycles given(String... manifests) {
        given.addAll(read(manifests));
        return this;
    }

    /**
     * Adds an edit that keeps any of the specs from becoming ready, until the owner reverts it.
     *
     * @param fields the fields that it sets, such as <code>spec: {image: registry.invalid/db}</code>
     */
    public Lifecycles mistake(String fields) {
        // Without the marker, fabric8 takes YAML in flow style for JSON.
        if (!(serialization.unmarshal("---\n" + fields, Object.class) instanceof Map<?, ?> patch)
                || !patch.keySet().equals(Set.of("spec"))) {
            throw new IllegalArgumentException(
                    "the mistake '%s' must set only fields of the spec, as in 'spec: {image: \"\"}'".formatted(fields));
        }
        mistakes.add(serialization.convertValue(patch, ObjectNode.class));
        return this;
    }

    /** Adds trouble in a fake external system, such as a primary that stops responding, and the way to end it. */
    public Lifecycles disturbance(String description, Runnable begin, Runnable end) {
        disturbances.add(new Scenario.Disturbance(description, begin, end));
        return this;
    }

    /**
     * Adds an {@linkplain TestCluster#addInvariant invariant}. It must hold from the time when the resource is first
     * ready until it is deleted.
     */
    public Lifecycles invariant(String description, Predicate<ClusterSnapshot> condition) {
        invariants.put(description, condition);
        return this;
    }

    /**
     * Names what may differ from a fresh installation: paths such as {@code status.primary}, kinds, and fields of fakes
     * such as {@code FakeVault.sessions}.
     */
    public Lifecycles ignore(String... names) {
        ignored.addAll(List.of(names));
        return this;
    }

    /**
     * Runs the lifecycles of the seeds 1, 2, 3 and so on, until one ends after this time.
     *
     * @throws AssertionError for the first one that fails, with its seed and the events that the failure needs
     */
    public void exploreFor(Duration time) {
        Scenario scenario = new Scenario(findPlan(), given, specs, mistakes, disturbances, ignored);
        try (LifecycleTestbed testbed = new LifecycleTestbed(testClass, application, invariants)) {
            Explorer explorer = new Explorer(testbed, scenario, new Coverage());
            Exploration.run(
                    time,
                    Exploration.ALL_SEEDS,
                    (seed, shrinking) -> explorer.run(seed, Style.RANDOM)
                            .map(failure ->
                                    explorer.shrink(failure, shrinking.get()).toString()));
        }
    }

    private OperatorPlan findPlan() {
        List<String> names = specs.stream()
                .map(spec -> spec.path("kind").asText() + " "
                        + spec.at("/metadata/name").asText())
                .distinct()
                .toList();
        if (names.size() != 1) {
            throw new IllegalArgumentException("specs(…) must have manifests of one resource, but has " + names);
        }
        String kind = specs.getFirst().path("kind").asText();
        List<OperatorPlan> plans = application.getBeansWithAnnotation(Operator.class).values().stream()
                .map(bean -> OperatorPlan.of(
                        ClassUtils.getUserClass(bean), application.getEnvironment()::resolveRequiredPlaceholders))
                .toList();
        if (plans.size() != 1
                || !HasMetadata.getKind(plans.getFirst().resource()).equals(kind)) {
            throw new IllegalArgumentException(
                    "Lifecycles need one @Operator, for %s, but the test runs %s: select it with @OperatorTest(….class)"
                            .formatted(
                                    kind,
                                    plans.stream()
                                            .map(plan -> plan.type().getSimpleName())
                                            .toList()));
        }
        if (!plans.getFirst().namespaced()) {
            throw new IllegalArgumentException("Lifecycles need a namespaced resource, which " + kind + " is not");
        }
        return plans.getFirst();
    }

    private List<ObjectNode> read(String... manifests) {
        List<ObjectNode> objects = Stream.of(manifests)
                .flatMap(each -> ManifestReader.read(each, testClass, serialization).stream())
                .map(object -> serialization.convertValue(object, ObjectNode.class))
                .toList();
        objects.forEach(object -> object.withObjectProperty("metadata").remove("namespace"));
        return objects;
    }
}
