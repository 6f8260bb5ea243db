package io.davit.hpa.autoscaler;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.crds.autoscaling.Autoscaler.TriggerStatus;
import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.decision.Metrics;
import io.davit.hpa.decision.Metrics.MissingException;
import io.davit.hpa.decision.Sample;
import io.davit.hpa.decision.Workload;
import io.davit.operator.runtime.api.KubernetesJson;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricIdentifier;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AutoscalerDecisionTest {

    private static final String QUEUE_TRIGGER_YAML =
            "triggers: [{name: queue, prometheus: {query: q}, target: {averageValue: 10}, activationThreshold: 2}]\n";
    private static final String OFFICE_HOURS_SCHEDULE_YAML =
            "schedules: [{start: '0 8 * * 1-5', end: '0 18 * * *', timeZone: Europe/Berlin, replicas: 3}]\n";

    private static final String SLOW_SCALE_DOWN =
            "behavior: {scaleDown: {stabilizationWindowSeconds: 900, policies: [{type: Pods, value: 1, periodSeconds: 120}]}}";

    static final Metrics STUB_METRICS_APIS = new Metrics() {
        @Override
        public Map<String, Sample> resourceMetric(
                String namespace, LabelSelector pods, String resource, @Nullable String container)
                throws MissingException {
            throw new MissingException("no metrics-server");
        }

        @Override
        public Map<String, Sample> podsMetric(String namespace, LabelSelector pods, MetricIdentifier metric)
                throws MissingException {
            throw new MissingException("no adapter");
        }

        @Override
        public Sample objectMetric(String namespace, CrossVersionObjectReference object, MetricIdentifier metric)
                throws MissingException {
            throw new MissingException("no adapter");
        }

        @Override
        public List<Sample> externalMetric(String namespace, MetricIdentifier metric) {
            return List.of(new Sample(30_000, Instant.EPOCH, Duration.ZERO));
        }
    };

    private Autoscaler.Spec spec = parseSpec(QUEUE_TRIGGER_YAML);
    private AutoscalerState state = AutoscalerState.NONE;
    private Instant now = Instant.parse("2026-03-01T12:00:00Z");
    private int replicas;
    private @Nullable Integer partitions;
    private @Nullable String activeReason;
    private List<Pod> pods = List.of();

    static Autoscaler.Spec parseSpec(String fields) {
        String yaml =
                "scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}\nmaxReplicas: 10\ncooldownPeriod: 10m\n"
                        + fields;
        return new KubernetesJson()
                .mapper()
                .convertValue(new KubernetesSerialization().unmarshal(yaml, Map.class), Autoscaler.Spec.class);
    }

    /** Evaluates once after the given time, with the state stored as in the status. A null value is a failure. */
    private int evaluateAfter(Duration time, @Nullable String value, @Nullable String gap) {
        now = now.plus(time);
        AutoscalerDecision decision = AutoscalerDecision.of(
                spec,
                new Workload("shop", replicas, replicas, new LabelSelector(), pods),
                new TriggerMetrics(
                        List.of(new TriggerStatus(
                                "queue",
                                value,
                                value == null ? "connection refused" : gap,
                                partitions,
                                activeReason,
                                null)),
                        STUB_METRICS_APIS,
                        now),
                state,
                HpaSettings.DEFAULT,
                now);
        state = decision.changesReplicas() ? decision.stateAfterScaling(spec, now) : decision.state();
        replicas = decision.replicas();
        return replicas;
    }

    private int evaluateAfter(int minutes, @Nullable String value) {
        return evaluateAfter(Duration.ofMinutes(minutes), value, null);
    }

    @Test
    void scalesFromZeroAndBackAfterCooldown() {
        assertThat(evaluateAfter(1, "2")).isZero();
        assertThat(evaluateAfter(1, "2.5")).isEqualTo(1);
        assertThat(evaluateAfter(1, "80")).as("four pods per step").isEqualTo(5);
        assertThat(evaluateAfter(1, "80")).isEqualTo(8);
        assertThat(evaluateAfter(1, "0")).as("the stabilization window").isEqualTo(8);
        assertThat(evaluateAfter(9, "0")).isEqualTo(1);
        assertThat(evaluateAfter(1, "0")).isZero();
    }

    @Test
    void restartsCooldownOnActivityOrMissingData() {
        replicas = 1;
        assertThat(evaluateAfter(1, "0")).isEqualTo(1);
        assertThat(evaluateAfter(10, "3")).isEqualTo(1);
        assertThat(evaluateAfter(1, "0")).isEqualTo(1);
        assertThat(evaluateAfter(10, null)).isEqualTo(1);
        assertThat(evaluateAfter(1, "0")).isEqualTo(1);
        assertThat(evaluateAfter(Duration.ofMinutes(10), "1", "a series is NaN"))
                .isEqualTo(1);
        assertThat(evaluateAfter(1, "0")).isEqualTo(1);
        assertThat(evaluateAfter(10, "0")).isZero();
    }

    @Test
    void fallbackOnlyScalesUp() {
        spec = parseSpec(QUEUE_TRIGGER_YAML + "fallback: {replicas: 3, after: 2m}");
        assertThat(evaluateAfter(1, null)).isZero();
        assertThat(evaluateAfter(1, null)).isZero();
        assertThat(evaluateAfter(1, null)).isEqualTo(3);
        assertThat(evaluateAfter(1, "60")).isEqualTo(6);
        assertThat(evaluateAfter(1, null)).isEqualTo(6);
        assertThat(evaluateAfter(60, null)).isEqualTo(6);
    }

    @Test
    void scalesUpButNotDownWhileAnotherMetricFails() {
        spec = parseSpec(QUEUE_TRIGGER_YAML
                + "metrics: [{type: Resource, resource: {name: cpu, target: {averageUtilization: 80}}}]");
        assertThat(evaluateAfter(1, "0")).isZero();
        assertThat(evaluateAfter(1, "30")).isEqualTo(3);
        assertThat(evaluateAfter(1, "0")).isEqualTo(3);
        assertThat(evaluateAfter(60, "0")).isEqualTo(3);
    }

    @Test
    void externalMetricsActivateAWorkload() {
        spec = parseSpec("metrics: [{type: External, external: {metric: {name: jobs}, target: {averageValue: 10}}}]");
        assertThat(evaluateAfter(1, "0")).isEqualTo(3);
    }

    @Test
    void keepsTheMinimumWhileMetricsFail() {
        spec = parseSpec(QUEUE_TRIGGER_YAML + "minReplicas: 2");
        assertThat(evaluateAfter(1, null)).isEqualTo(2);
    }

    @Test
    void followsAScheduleInItsTimeZoneAcrossDaylightSavingTime() {
        spec = parseSpec(OFFICE_HOURS_SCHEDULE_YAML);
        assertThat(evaluateAt("2026-03-27T06:59:59Z")).isZero();
        assertThat(evaluateAt("2026-03-27T07:00:00Z")).isEqualTo(3);
        assertThat(evaluateAt("2026-03-27T17:00:00Z")).as("the cooldown").isEqualTo(1);
        assertThat(evaluateAt("2026-03-28T12:00:00Z")).as("Saturday").isZero();
        assertThat(evaluateAt("2026-03-30T06:00:00Z")).isEqualTo(3);
    }

    private int evaluateAt(String time) {
        return evaluateAfter(Duration.between(now, Instant.parse(time)), "0", null);
    }

    @Test
    void metricsCanScaleAboveTheScheduledReplicas() {
        spec = parseSpec(QUEUE_TRIGGER_YAML + OFFICE_HOURS_SCHEDULE_YAML);
        assertThat(evaluateAt("2026-03-27T08:00:00Z")).isEqualTo(3);
        assertThat(evaluateAfter(1, "50")).isEqualTo(5);
        assertThat(evaluateAfter(10, "0")).isEqualTo(3);
    }

    @Test
    void honorsScaleDownBehaviorWhenQueueEmpties() {
        spec = parseSpec(QUEUE_TRIGGER_YAML + SLOW_SCALE_DOWN);
        assertThat(evaluateAfter(1, "30")).isEqualTo(3);
        assertThat(IntStream.of(1, 13, 2, 1, 1, 1, 1).map(minutes -> evaluateAfter(minutes, "1")))
                .containsExactly(3, 3, 2, 2, 1, 1, 0);
    }

    @Test
    void honorsScaleDownBehaviorWhenScheduleEnds() {
        spec = parseSpec(OFFICE_HOURS_SCHEDULE_YAML + SLOW_SCALE_DOWN);
        assertThat(evaluateAt("2026-03-27T16:59:00Z")).isEqualTo(3);
        assertThat(IntStream.of(1, 13, 2, 1, 1, 1, 1).map(minutes -> evaluateAfter(minutes, "0")))
                .containsExactly(3, 3, 2, 2, 1, 1, 0);
    }

    @Test
    void appliesStabilizationAndCooldownAfterAManualScaleFromZero() {
        for (String fields : List.of(QUEUE_TRIGGER_YAML, OFFICE_HOURS_SCHEDULE_YAML)) {
            spec = parseSpec(fields);
            assertThat(evaluateAfter(1, "0")).isZero();
            assertThat(evaluateAfter(60, "0")).isZero();
            replicas = 2;
            assertThat(IntStream.of(1, 4, 5, 1).map(minutes -> evaluateAfter(minutes, "0")))
                    .containsExactly(2, 2, 1, 0);
        }
    }

    @Test
    void comparesValuesBelowOneThousandthExactly() {
        spec = parseSpec("triggers: [{name: queue, target: {averageValue: 100u}, activationThreshold: '0.0002'}]");
        assertThat(evaluateAfter(1, "0.00019")).isZero();
        assertThat(evaluateAfter(1, "0.000277778")).isEqualTo(3);
    }

    @Test
    void recommendsNoMoreReplicasThanPartitions() {
        partitions = 3;
        assertThat(evaluateAfter(1, "1000")).isEqualTo(3);
        partitions = 4;
        assertThat(evaluateAfter(1, "1000")).isEqualTo(4);
    }

    @Test
    void doesNotScaleDownOverloadedUnreadyPods() {
        spec = parseSpec("triggers: [{name: queue, target: {value: 1}}]");
        pods = List.of(new PodBuilder()
                .withNewMetadata()
                .endMetadata()
                .withNewStatus()
                .withPhase("Running")
                .endStatus()
                .build());
        replicas = 5;
        assertThat(evaluateAfter(1, "2")).isEqualTo(5);
        assertThat(evaluateAfter(60, "2")).isEqualTo(5);
    }

    @Test
    void evaluatesEarlyWhenAScheduleOpens() {
        spec = parseSpec(OFFICE_HOURS_SCHEDULE_YAML + "pollingInterval: 10m");
        assertThat(AutoscalerSpecs.nextEvaluationTime(spec, Instant.parse("2026-03-27T06:45:10Z")))
                .isEqualTo("2026-03-27T06:55:10Z");
        assertThat(AutoscalerSpecs.nextEvaluationTime(spec, Instant.parse("2026-03-27T06:55:10Z")))
                .isEqualTo("2026-03-27T07:00:00Z");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            schedules: [{start: '0 8 * *', end: '0 9 * * *', timeZone: UTC, replicas: 1}]             | spec.schedules[0]: '0 8 * *' is not a cron expression
            schedules: [{start: '0 8 * * *', end: '0 9 * * *', timeZone: Mars, replicas: 1}]          | unknown time zone 'Mars'
            metrics: [{type: Resource, resource: {name: cpu, target: {averageUtilization: 80}}}]      | spec.minReplicas: 0 requires a trigger
            metrics: [{type: Pods, resource: {name: cpu}}]                                            | spec.metrics[0]: a metric of type Pods needs
            triggers: [{name: a, prometheus: {query: q}, target: {value: 0}}]                         | exactly one positive averageValue or value
            triggers: [{name: a, url: 'prometheus:9090', target: {value: 1}}]                         | spec.triggers[0].url: must be a URL
            triggers: [{name: a, headers: {Host: other}, target: {value: 1}}]                         | the header 'Host' cannot be set
            triggers: [{name: a, target: {value: 1}}, {name: a, target: {value: 1}}]                  | is also named a
            triggers: [{name: a, target: {value: '1e100'}}]                                           | the exponent of a quantity
            pollingInterval: 0s                                                                       | spec.pollingInterval: must be between 1s and 1h
            triggers: [{name: a, kafka: {bootstrapServers: [kafka]}, target: {averageValue: 1}}]      | kafka.bootstrapServers[0]: a broker's address
            behavior: {scaleUp: {policies: [{type: Pods}]}}                                           | spec.behavior.scaleUp.policies[0]: needs
            """)
    void reportsTheInvalidField(String fields, String error) {
        assertThat(AutoscalerValidation.validate(parseSpec(fields)))
                .singleElement()
                .asString()
                .contains(error);
    }

    @Test
    void aTriggerCanRequireAConsumerBelowItsActivationThreshold() {
        assertThat(evaluateAfter(1, "1")).isZero();

        activeReason = "the group has no offset";
        assertThat(evaluateAfter(1, "1")).isOne();
        assertThat(evaluateAfter(60, "1")).isOne();

        activeReason = null;
        assertThat(evaluateAfter(1, "1")).isOne();
        assertThat(evaluateAfter(60, "1")).isZero();
    }
}
