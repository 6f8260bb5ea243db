package io.davit.hpa.autoscaler;

import static io.davit.hpa.autoscaler.SimulatedPods.CAPACITY;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.crds.autoscaling.Autoscaler.TriggerStatus;
import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.decision.Workload;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Checks the guide's guarantees for generated specs whose metrics depend on the pods that earlier decisions created. The
 * pods start slowly, crash and exceed quotas, the metrics fail, and the operator restarts. {@link AutoscalerInvariantsTest}
 * covers schedules and policies. {@code -Ddavit.loops=1500} runs more seeds.
 */
class ClosedLoopTest {

    private static final int PERIOD_SECONDS = 15;
    private static final int MAX_REPLICAS = 10;
    private static final int FALLBACK_REPLICAS = 4;
    private static final int COOLDOWN_SECONDS = 600;

    private enum Source {
        QUEUE("triggers: [{name: load, target: {averageValue: 100}}]"),
        LATENCY("triggers: [{name: load, target: {value: 100}}]"),
        CPU("metrics: [{type: Resource, resource: {name: cpu, target: {averageValue: 100m}}}]");

        final String yaml;

        Source(String yaml) {
            this.yaml = yaml;
        }
    }

    private enum Rule {
        BOUNDS_HOLD,
        ACTIVE_WORKLOAD_RUNS,
        FALLBACK_APPLIES,
        MISSING_DATA_CAUSES_NO_SCALE_DOWN,
        STARTING_PODS_CAUSE_NO_SCALE_UP,
        WINDOW_REMEMBERS_OVERLOAD,
        COOLDOWN_IS_OBSERVED,
        BLOCKING_POD_IS_NAMED,
        STEADY_LOAD_IS_MET
    }

    @Test
    void guaranteesHold() {
        Set<Rule> checked = EnumSet.noneOf(Rule.class);

        IntStream.range(0, Integer.getInteger("davit.loops", 24)).forEach(seed -> new Loop(seed, checked).run());

        assertThat(checked).containsExactly(Rule.values());
    }

    private static final class Loop {

        private final int seed;
        private final Set<Rule> checked;
        private final Random random;
        private final Source source;
        private final int windowSeconds;
        private final int startupSeconds;
        private final Autoscaler.Spec spec;
        private final SimulatedPods pods = new SimulatedPods();

        /** For each reading, the replicas that it found overloaded, or zero. */
        private final List<Integer> overloads = new ArrayList<>();

        private Autoscaler.Status stored = AutoscalerStatuses.NONE;
        private Autoscaler.Status inMemory = stored;
        private Instant now = Instant.parse("2026-03-01T00:00:00Z");
        private Instant lastEvaluation = Instant.EPOCH;
        private int replicas;
        private int idleReadings;
        private int failedReadings;

        Loop(int seed, Set<Rule> checked) {
            this.seed = seed;
            this.checked = checked;
            random = new Random(seed * 0x9E3779B97F4A7C15L);
            source = Source.values()[seed % 3];
            windowSeconds = 150 * random.nextInt(4);
            startupSeconds = PERIOD_SECONDS * random.nextInt(12);
            replicas = Math.max(source == Source.CPU ? 1 : 0, random.nextInt(-3, 3));
            spec = AutoscalerDecisionTest.parseSpec(String.join(
                    "\n",
                    source.yaml,
                    "minReplicas: " + replicas,
                    "safeMode: " + (seed % 2 == 0),
                    "fallback: {replicas: %d, after: 15s}".formatted(FALLBACK_REPLICAS),
                    windowSeconds == 300
                            ? ""
                            : "behavior: {scaleDown: {stabilizationWindowSeconds: %d}}".formatted(windowSeconds)));
        }

        void run() {
            for (int event = 0; event < 30; event++) {
                disturb();
                evaluate(random.nextInt(1, 25));
                pods.areMetricsDown = false;
                pods.isFirstUnmeasured = false;
                pods.quota = MAX_REPLICAS;
            }
            evaluate(120);
            int needed = Math.clamp(Math.ceilDiv(pods.load, CAPACITY), spec.minReplicas(), MAX_REPLICAS);
            require(Rule.STEADY_LOAD_IS_MET, Math.abs(replicas - needed) <= (pods.load == 0 ? 0 : 1));
        }

        private void disturb() {
            if (random.nextBoolean()) {
                pods.load = Math.max(0, random.nextInt(-400, 800));
            }
            switch (random.nextInt(8)) {
                case 0 -> pods.crash(random.nextInt(1, MAX_REPLICAS), PERIOD_SECONDS * random.nextInt(40));
                case 1 -> pods.quota = random.nextInt(1, 4);
                case 2 -> pods.areMetricsDown = true;
                case 3 -> pods.isFirstUnmeasured = source == Source.CPU;
                case 4 -> {
                    interrupt(random.nextInt(900));
                    inMemory = stored;
                    lastEvaluation = Instant.EPOCH;
                }
                case 5 -> interrupt(random.nextInt(90, 900));
                default -> {}
            }
        }

        private void interrupt(int seconds) {
            now = now.plusSeconds(seconds);
            idleReadings = 0;
        }

        private void evaluate(int times) {
            for (int i = 0; i < times; i++) {
                now = now.plusSeconds(PERIOD_SECONDS);
                pods.advance(now, replicas, startupSeconds);
                int value = source == Source.QUEUE ? pods.load : pods.loadPerPod();
                List<TriggerStatus> triggers = List.of(
                        pods.areMetricsDown
                                ? new TriggerStatus("load", null, "down")
                                : new TriggerStatus("load", Integer.toString(value), null));
                AutoscalerDecision decision = AutoscalerDecision.of(
                        spec,
                        new Workload("shop", replicas, replicas, new LabelSelector(), pods.pods()),
                        new TriggerMetrics(triggers, pods, now),
                        AutoscalerState.of(inMemory, now).resume(spec, lastEvaluation, now),
                        HpaSettings.DEFAULT,
                        now);
                observe(value);
                check(decision, value);
                replicas = decision.replicas();
                lastEvaluation = now;
                inMemory = AutoscalerStatuses.afterDecision(
                        spec, AutoscalerStatuses.NONE, decision, decision.changesReplicas(), triggers, now);
                if (AutoscalerStatuses.needsImmediateWrite(spec, stored, inMemory)) {
                    stored = inMemory;
                }
            }
        }

        private void observe(int value) {
            idleReadings = !pods.areMetricsDown && value == 0 ? idleReadings + 1 : 0;
            failedReadings =
                    pods.areMetricsDown && (source != Source.CPU || pods.readyFor(60) > 0) ? failedReadings + 1 : 0;
            if (!pods.areMetricsDown) {
                int target = source == Source.QUEUE ? CAPACITY * replicas : CAPACITY;
                overloads.add(value > target && !pods.isFirstUnmeasured ? replicas : 0);
            }
        }

        private void check(AutoscalerDecision decision, int value) {
            int after = decision.replicas();
            boolean lacksData = pods.areMetricsDown || pods.isFirstUnmeasured;
            require(Rule.BOUNDS_HOLD, after >= spec.minReplicas() && after <= MAX_REPLICAS);
            if (lacksData) {
                require(Rule.MISSING_DATA_CAUSES_NO_SCALE_DOWN, after >= replicas);
            } else if (value > 0) {
                require(Rule.ACTIVE_WORKLOAD_RUNS, after > 0);
            }
            if (failedReadings > 1) {
                require(Rule.FALLBACK_APPLIES, after >= FALLBACK_REPLICAS);
            }
            if (after > replicas && !lacksData) {
                int serving = Math.max(1, pods.readyFor(spec.safeMode() ? 60 : 0));
                int demand = source == Source.QUEUE ? value : value * serving;
                require(Rule.STARTING_PODS_CAUSE_NO_SCALE_UP, after <= demand / CAPACITY + 1);
            }
            if (after < replicas) {
                require(
                        Rule.WINDOW_REMEMBERS_OVERLOAD,
                        overloads.reversed().stream()
                                .limit(Math.max(1, windowSeconds / PERIOD_SECONDS))
                                .allMatch(overloaded -> after >= overloaded));
            }
            if (after == 0 && replicas > 0) {
                require(Rule.COOLDOWN_IS_OBSERVED, idleReadings * PERIOD_SECONDS > COOLDOWN_SECONDS);
            }
            if (pods.isFirstUnmeasured
                    && value == 0
                    && replicas > spec.minReplicas()
                    && pods.readyFor(90) == replicas) {
                String pod = pods.pods().getFirst().getMetadata().getName();
                require(
                        Rule.BLOCKING_POD_IS_NAMED,
                        ("pod " + pod + " has no metrics").equals(decision.scaleDownBlocker()));
            }
        }

        private void require(Rule rule, boolean holds) {
            checked.add(rule);
            if (!holds) {
                throw new AssertionError("Seed %d breaks %s at %s, with the load %d and %d of %d pods ready%n%s%n%s"
                        .formatted(
                                seed,
                                rule,
                                now,
                                pods.load,
                                pods.readyFor(0),
                                replicas,
                                AutoscalerState.of(inMemory, now),
                                spec));
            }
        }
    }
}
