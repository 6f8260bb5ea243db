package io.davit.test.controllers.generated;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Check;
import io.davit.operator.Operator;
import io.davit.operator.RbacRule;
import io.davit.operator.plan.InvalidOperatorException;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.boot.OperatorAutoConfiguration;
import io.davit.operator.runtime.reconcile.rollout.Pacing;
import io.davit.test.OperatorTest;
import io.davit.test.fault.ExplorationBudget;
import io.davit.test.lifecycle.Coverage;
import io.davit.test.lifecycle.Exploration;
import io.davit.test.lifecycle.Explorer;
import io.davit.test.lifecycle.Scenario;
import io.davit.test.lifecycle.Shrinker;
import io.davit.test.lifecycle.Testbed;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/**
 * Runs generated operators through generated lifecycles, with the production runtime, API server and controllers. A
 * seed determines both the operator and the events.
 */
@Tag("slow")
@OperatorTest
class GeneratedOperatorsTest {

    /** Consecutive seeds share an operator, and with it the fresh installations that they are compared with. */
    private static final int SEEDS_PER_OPERATOR = 4;

    static final int SEEDS = SEEDS_PER_OPERATOR * BlueprintGenerator.CYCLE;

    private static final Duration TIME = Duration.ofHours(1);
    private static final Logger LOG = LoggerFactory.getLogger(GeneratedOperatorsTest.class);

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

    @Autowired
    Bodies bodies;

    @Autowired
    LoggingSystem logging;

    private final OperatorCompiler compiler = new OperatorCompiler();
    private final Coverage coverage = new Coverage();
    private @Nullable Subject current;

    private boolean pacedRollouts;
    private boolean sharded;

    private record Subject(Blueprint blueprint, Explorer explorer) {}

    private record Failure(Subject subject, Explorer.Failure failure) {}

    /** The injected faults would fill the log. To see them, set {@code logging.level.io.davit.operator.runtime}. */
    @BeforeEach
    void silenceTheRuntime() {
        logging.setLogLevel(RUNTIME_LOGGER, LogLevel.ERROR);
    }

    @AfterEach
    void close() throws IOException {
        logging.setLogLevel(RUNTIME_LOGGER, null);

        Bodies.install(Bodies.Release.FIRST);
        compiler.close();
        LOG.info("What has occurred: {}", coverage);
    }

    @Test
    void keepTheirPromisesInEveryLifecycle(Testbed testbed) {
        Stream.of(Form.values()).forEach(form -> coverage.expect("Form " + form));
        Exploration.run(TIME, SEEDS, (seed, shrinking) -> {
            Blueprint blueprint = BlueprintGenerator.generate((seed - 1) / SEEDS_PER_OPERATOR);
            blueprint.methods().forEach(method -> coverage.count("Form " + method.form()));
            Subject subject =
                    current != null && current.blueprint().equals(blueprint) ? current : load(testbed, blueprint);
            current = subject;
            pacedRollouts = seed % 3 != 0;
            sharded = seed % 5 == 0;
            return subject.explorer()
                    .run(seed)
                    .map(failure -> shrink(testbed, new Failure(subject, failure), shrinking.get()))
                    .map(it -> it.failure() + "\nOperator:\n"
                            + it.subject().blueprint().toJava());
        });
        if (!Exploration.isCustomized()) {
            assertThat(coverage.missing()).as("what has never occurred").isEmpty();
        }
    }

    private Failure shrink(Testbed testbed, Failure failure, ExplorationBudget budget) {
        Failure shorter = withFewerEvents(failure, budget);
        Failure smaller = Shrinker.shrink(
                shorter,
                each -> each.subject().blueprint().simpler(),
                blueprint -> reproduce(testbed, blueprint, shorter.failure()),
                budget);
        return withFewerEvents(smaller, budget);
    }

    private static Failure withFewerEvents(Failure failure, ExplorationBudget budget) {
        return new Failure(failure.subject(), failure.subject().explorer().shrink(failure.failure(), budget));
    }

    private Optional<Failure> reproduce(Testbed testbed, Blueprint blueprint, Explorer.Failure failure) {
        try {
            Subject subject = load(testbed, blueprint);
            return subject.explorer().reproduce(failure).map(again -> new Failure(subject, again));
        } catch (InvalidOperatorException e) {
            return Optional.empty();
        }
    }

    private Subject load(Testbed testbed, Blueprint blueprint) {
        Class<?> type = compiler.compile(blueprint);
        int size = blueprint.replicas();
        Scenario scenario = new Scenario(
                OperatorPlan.of(type),
                List.of(manifest("v1", "Secret", Bodies.GIVEN_SECRET, "stringData", Map.of("value", "given"))),
                List.of(
                        spec(size, "1", true),
                        spec(size - 1, "1", false),
                        spec(size, "2", true),
                        spec(size - 1, "2", true)),
                blueprint.mistakes(),
                List.of(new Scenario.Disturbance(
                        "the system is degraded", () -> bodies.setDegraded(true), () -> bodies.setDegraded(false))),
                List.of(),
                releases(blueprint),
                true);
        Testbed withoutSpring = testbed.running(() -> new Testbed.Program(
                scenario.plan(),
                platform -> bodies.newOperator(type, platform),
                new Pacing(1, pacedRollouts, Pacing.DEFAULT.minReadyTime(), Pacing.DEFAULT.progressDeadline()),
                sharded));
        return new Subject(blueprint, new Explorer(withoutSpring, scenario, coverage));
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
