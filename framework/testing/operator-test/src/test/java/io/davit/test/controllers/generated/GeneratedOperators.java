package io.davit.test.controllers.generated;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Check;
import io.davit.operator.Operator;
import io.davit.operator.RbacRule;
import io.davit.operator.plan.InvalidOperatorException;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.boot.OperatorAutoConfiguration;
import io.davit.operator.runtime.reconcile.Pacing;
import io.davit.test.fault.ExplorationBudget;
import io.davit.test.lifecycle.Coverage;
import io.davit.test.lifecycle.Explorer;
import io.davit.test.lifecycle.Scenario;
import io.davit.test.lifecycle.Shrinker;
import io.davit.test.lifecycle.SimulatedTarget;
import io.davit.test.lifecycle.Style;
import io.davit.test.lifecycle.Testbed;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.util.function.SingletonSupplier;

/**
 * Runs generated operators through generated lifecycles, with the production runtime, API server and controllers. A
 * seed determines both the operator and the events.
 */
final class GeneratedOperators implements AutoCloseable {
    /** Consecutive seeds share an operator, and with it the fresh installations that they are compared with. */
    private static final int SEEDS_PER_OPERATOR = 16;

    /** Each of the first operators has only the three parts of a tour, and a fleet. */
    private static final int SEEDS_PER_TOUR = 4;

    private static final int TOUR_SEEDS = SEEDS_PER_TOUR * BlueprintGenerator.CYCLE;

    /** The first seeds with a target, one for each of its outages and for each course of a move. */
    static final String TARGET_SEEDS = "65-68";

    /** The seeds that every change runs. */
    static final String SEEDS = "1-" + TOUR_SEEDS + "," + TARGET_SEEDS;

    /** From this seed up to the fleets, every operator has a target. Between the tours and it, every fourth has one. */
    private static final int FIRST_TARGET_SEED = 90_000;

    /** From this seed on, every lifecycle is that of a fleet. */
    private static final int FIRST_FLEET_SEED = 1_000_000;

    private static final String RUNTIME_LOGGER = "io.davit.operator";
    private static final ObjectMapper MAPPER = new ObjectMapper();

    /** Makes the test install the CRD, and grant what any generated operator may need. */
    @Operator
    @RbacRule(apiGroups = "*", resources = "*", verbs = "*")
    static class Placeholder {

        @Check
        void check(Sample sample) {}
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration(OperatorAutoConfiguration.class)
    @Import(Placeholder.class)
    static class Application {

        @Bean
        Bodies bodies() {
            return new Bodies();
        }
    }

    private final Testbed testbed;
    private final Bodies bodies;
    private final LoggingSystem logging;

    private final OperatorCompiler compiler = new OperatorCompiler();
    private final Coverage coverage = new Coverage();
    private @Nullable Subject current;

    private Scenario.Rollouts rollouts = Scenario.Rollouts.UNPACED;
    private boolean sharded;

    private record Subject(Blueprint blueprint, Explorer explorer) {}

    private record Failure(Subject subject, Explorer.Failure failure) {}

    GeneratedOperators(Testbed testbed, ApplicationContext context) {
        this.testbed = testbed;
        this.bodies = context.getBean(Bodies.class);
        this.logging = context.getBean(LoggingSystem.class);
        // The injected faults would fill the log. To see them, set logging.level.io.davit.operator.runtime.
        logging.setLogLevel(RUNTIME_LOGGER, LogLevel.ERROR);
        Stream.of(Form.values()).forEach(form -> coverage.expect("Form " + form));
    }

    Coverage coverage() {
        return coverage;
    }

    /** Returns the report of a failure. */
    Optional<String> run(long seed, Supplier<ExplorationBudget> shrinking) {
        long operator = seed <= TOUR_SEEDS
                ? (seed - 1) / SEEDS_PER_TOUR
                : BlueprintGenerator.CYCLE + (seed - 1) / SEEDS_PER_OPERATOR;
        boolean hasTarget =
                seed > TOUR_SEEDS && seed < FIRST_FLEET_SEED && (operator % 4 == 0 || seed >= FIRST_TARGET_SEED);
        Blueprint atHome = BlueprintGenerator.generate(operator);
        Blueprint blueprint = hasTarget ? TargetGenerator.withTarget(atHome, operator) : atHome;
        blueprint.methods().forEach(method -> coverage.count("Form " + method.form()));
        Subject subject = current != null && current.blueprint().equals(blueprint) ? current : load(blueprint);
        boolean fleet = !hasTarget && (seed % SEEDS_PER_TOUR == 0 || seed >= FIRST_FLEET_SEED);
        current = subject;
        rollouts = hasTarget || (!fleet && seed % 2 != 0)
                ? Scenario.Rollouts.UNPACED
                : seed % 3 == 0 ? Scenario.Rollouts.UNNAMED : Scenario.Rollouts.NAMED;
        sharded = seed % 5 == 0;
        return subject.explorer()
                .run(seed, fleet ? Style.FLEET : seed <= TOUR_SEEDS ? Style.TOUR : Style.RANDOM)
                .map(failure -> shrink(new Failure(subject, failure), shrinking.get()))
                .map(it -> it.failure() + "\nOperator:\n"
                        + it.subject().blueprint().toJava());
    }

    @Override
    public void close() throws IOException {
        logging.setLogLevel(RUNTIME_LOGGER, null);
        Bodies.install(Bodies.Release.FIRST);
        compiler.close();
    }

    private Failure shrink(Failure failure, ExplorationBudget budget) {
        Failure shorter = withFewerEvents(failure, budget);
        Failure smaller = Shrinker.shrink(
                shorter,
                each -> each.subject().blueprint().simpler(),
                blueprint -> reproduce(blueprint, shorter.failure()),
                budget);
        return withFewerEvents(smaller, budget);
    }

    private static Failure withFewerEvents(Failure failure, ExplorationBudget budget) {
        return new Failure(failure.subject(), failure.subject().explorer().shrink(failure.failure(), budget));
    }

    private Optional<Failure> reproduce(Blueprint blueprint, Explorer.Failure failure) {
        try {
            Subject subject = load(blueprint);
            return subject.explorer().reproduce(failure).map(again -> new Failure(subject, again));
        } catch (InvalidOperatorException e) {
            return Optional.empty();
        }
    }

    private Subject load(Blueprint blueprint) {
        Class<?> type = compiler.compile(blueprint);
        int size = blueprint.replicas();
        Scenario scenario = new Scenario(
                OperatorPlan.of(type),
                given(blueprint),
                List.of(spec(size, "1", true), spec(1, "1", false), spec(size, "2", true), spec(size - 1, "2", true)),
                blueprint.mistakes(),
                List.of(new Scenario.Disturbance(
                        "the system is degraded", () -> bodies.setDegraded(true), () -> bodies.setDegraded(false))),
                List.of("Bodies.systems"),
                releases(blueprint),
                () -> rollouts,
                bodies.systems(),
                true);
        Supplier<OperatorPlan> later =
                SingletonSupplier.of(() -> OperatorPlan.of(compiler.compile(blueprint.withLaterComponents())));
        Supplier<OperatorPlan> installed = () ->
                rollouts == Scenario.Rollouts.UNPACED && !Bodies.releaseName().equals(Bodies.Release.FIRST.name())
                        ? later.get()
                        : scenario.plan();
        Testbed withoutSpring = testbed.running(() -> new Testbed.Program(
                installed,
                platform -> bodies.newOperator(installed.get().type(), platform),
                () -> new Pacing(
                        1,
                        rollouts != Scenario.Rollouts.UNPACED,
                        Pacing.DEFAULT.minReadyTime(),
                        Pacing.DEFAULT.progressDeadline(),
                        rollouts == Scenario.Rollouts.NAMED ? Bodies.releaseName() : "same"),
                sharded));
        return new Subject(blueprint, new Explorer(withoutSpring, scenario, coverage));
    }

    private static List<ObjectNode> given(Blueprint blueprint) {
        ObjectNode secret =
                manifest("v1", "Secret", Bodies.GIVEN_SECRET, "stringData", Map.of("value", "given-password"));

        List<ObjectNode> given = new ArrayList<>(List.of(secret));
        for (SimulatedTarget target : SimulatedTarget.values()) {
            ObjectNode inTarget = secret.deepCopy();
            inTarget.withObjectProperty("metadata").put("namespace", target.prefix() + Testbed.NAMESPACE);
            blueprint.findTargetMethod().ifPresent(any -> given.add(inTarget));
        }
        if (blueprint.methods().stream().anyMatch(method -> method.form() == Form.FEED)) {
            given.add(manifest("v1", "ConfigMap", Scenario.BUSY_CONFIG_MAP, "data", Map.of("items", "0")));
        }
        return given;
    }

    private static List<Scenario.Release> releases(Blueprint blueprint) {
        Stream<Bodies.Release> bad = blueprint.mistakes().stream()
                .flatMap(mistake -> mistake.findValuesAsText("badImage").stream())
                .limit(2)
                .map(method -> new Bodies.Release("bad-" + method, method));
        return Stream.concat(Stream.of(Bodies.Release.FIRST, new Bodies.Release("2", "")), bad)
                .map(release -> new Scenario.Release(
                        release.name(), !release.badImage().isEmpty(), () -> Bodies.install(release)))
                .toList();
    }

    private static ObjectNode spec(int replicas, String version, boolean extra) {
        ObjectNode spec = MAPPER.createObjectNode()
                .put("replicas", replicas)
                .put("version", version)
                .put("extra", extra);
        return manifest(HasMetadata.getApiVersion(Sample.class), "Sample", Bodies.RESOURCE_NAME, "spec", spec);
    }

    private static ObjectNode manifest(String apiVersion, String kind, String name, String field, Object content) {
        return MAPPER.valueToTree(
                Map.of("apiVersion", apiVersion, "kind", kind, "metadata", Map.of("name", name), field, content));
    }
}
