package io.davit.operator.runtime.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ResourceMetersTest {

    private static final String NOT_READY = "davit.operator.resource.not.ready.seconds";
    private static final String DELETING = "davit.operator.resource.deleting.seconds";
    private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final List<Problem> WAITING = List.of(new Problem(null, Severity.WAITING, "Progressing", "waits"));
    private static final List<Problem> STALLED = List.of(new Problem(null, Severity.STALLED, "Invalid", "is wrong"));

    record Status(List<Condition> conditions) {}

    @Group("example.com")
    @Version("v1")
    static final class Shop extends CustomResource<Void, Status> implements Namespaced {}

    private final MeterRegistry registry = new SimpleMeterRegistry();
    private final OperatorClock clock = new OperatorClock(Clock.fixed(START, ZoneOffset.UTC));
    private final AtomicBoolean leading = new AtomicBoolean(true);
    private final ResourceMeters meters =
            new ResourceMeters("shops", "Shop", new Telemetry(ObservationRegistry.NOOP, registry), clock, leading::get);

    @AfterEach
    void close() {
        meters.close();
        assertThat(registry.getMeters()).isEmpty();
    }

    @Test
    void takesTheAgeFromTheConditionSoThatItSurvivesARestart() {
        meters.record(notReadyFor("a", 3600), WAITING, false);
        meters.record(shop("b"), WAITING, false);
        clock.advance(MINUTE);

        assertThat(series(NOT_READY)).isEqualTo(Map.of("a", 3660.0, "b", 60.0));
    }

    @Test
    void doesNotNameAResourceThatRecoversQuickly() {
        meters.record(notReadyFor("a", 3600), WAITING, false);
        clock.advance(Duration.ofSeconds(20));

        assertThat(count("reconciling", "Progressing")).isOne();
        assertThat(series(NOT_READY)).isEmpty();
    }

    @Test
    void namesOnlyTheOldestInEachStateAndCountsAll() {
        IntStream.range(0, 100).forEach(age -> meters.record(notReadyFor("w" + age, 100 + age), WAITING, false));
        meters.record(shop("new"), STALLED, false);
        clock.advance(MINUTE);

        assertThat(count("reconciling", "Progressing")).isEqualTo(100);
        assertThat(series(NOT_READY)).hasSize(21).containsKeys("new", "w99", "w80");

        meters.record(shop("w99"), List.of(), false);
        meters.forget(new Key("default", "w98"));
        clock.advance(MINUTE);

        assertThat(series(NOT_READY)).hasSize(21).containsKeys("w79", "w78").doesNotContainKeys("w99", "w98");
        assertThat(count("ready", "Reconciled")).isOne();
    }

    @Test
    void namespacesTakeTurns() {
        IntStream.range(0, 100).forEach(age -> meters.record(notReadyFor("w" + age, 100 + age), WAITING, false));
        for (String name : List.of("a", "b")) {
            Shop recent = shop(name);
            recent.getMetadata().setNamespace("other");
            meters.record(recent, WAITING, false);
        }
        clock.advance(MINUTE);

        assertThat(series(NOT_READY)).hasSize(20).containsKeys("a", "b", "w99", "w82");
    }

    @Test
    void limitsTheNumberOfReasons() {
        IntStream.range(0, 80)
                .forEach(i -> meters.record(
                        shop("s" + i), List.of(new Problem(null, Severity.STALLED, "Reason" + i, "")), false));
        meters.record(shop("good"), List.of(), false);

        assertThat(count("stalled", "Other")).isEqualTo(30);
        assertThat(count("ready", "Reconciled")).isOne();
    }

    @Test
    void pauseDoesNotCountAsAnOutage() {
        meters.record(notReadyFor("a", 3600), WAITING, true);
        clock.advance(MINUTE);
        assertThat(series(NOT_READY)).isEmpty();

        meters.record(notReadyFor("a", 3600), WAITING, false);
        clock.advance(MINUTE);
        assertThat(series(NOT_READY)).isEqualTo(Map.of("a", 60.0));
    }

    @Test
    void deletionCountsFromItsTimestampEvenIfOnlyOtherFinalizersRemain() {
        Shop shop = shop("a");
        shop.getMetadata().setDeletionTimestamp(START.minusSeconds(600).toString());
        meters.record(shop, List.of(), false);
        clock.advance(MINUTE);

        assertThat(series(DELETING)).isEqualTo(Map.of("a", 660.0));
        assertThat(series(NOT_READY)).isEmpty();
        assertThat(count("reconciling", "Finalizing")).isOne();
    }

    @Test
    void recreatedResourceDoesNotInheritTheAge() {
        meters.record(shop("a"), WAITING, false);
        clock.advance(Duration.ofHours(1));
        Shop restored = notReadyFor("a", 3600);
        restored.getMetadata().setCreationTimestamp(clock.now().toString());
        meters.record(restored, WAITING, false);
        clock.advance(MINUTE);

        assertThat(series(NOT_READY)).isEqualTo(Map.of("a", 60.0));
    }

    @Test
    void replicaThatLosesTheLeaseReportsNothing() {
        meters.record(shop("a"), STALLED, false);
        clock.advance(MINUTE);
        assertThat(series(NOT_READY)).containsOnlyKeys("a");

        leading.set(false);
        clock.advance(MINUTE);

        assertThat(series(NOT_READY)).isEmpty();
        assertThat(count("stalled", "Invalid")).isZero();
    }

    @Test
    void momentOfReadinessInACrashLoopDoesNotResetTheAge() {
        List<Problem> crashing = List.of(new Problem(null, Severity.WAITING, "CrashLoopBackOff", "exits"));
        for (String name : List.of("brief", "lasting")) {
            meters.record(shop(name), crashing, false);
        }
        clock.advance(MINUTE);
        meters.record(shop("lasting"), List.of(), false);
        clock.advance(MINUTE);
        meters.record(shop("brief"), List.of(), false);
        for (String name : List.of("brief", "lasting")) {
            meters.record(shop(name), WAITING, false);
        }
        clock.advance(MINUTE);

        assertThat(series(NOT_READY)).isEqualTo(Map.of("brief", 180.0, "lasting", 60.0));
    }

    @Test
    void malformedTransitionTimeCountsFromNow() {
        Shop shop = notReadyFor("a", 0);
        shop.getStatus().conditions().getFirst().setLastTransitionTime("yesterday");
        meters.record(shop, WAITING, false);
        clock.advance(MINUTE);

        assertThat(series(NOT_READY)).isEqualTo(Map.of("a", 60.0));
    }

    private static Shop shop(String name) {
        Shop shop = new Shop();
        shop.setMetadata(new ObjectMetaBuilder()
                .withNamespace("default")
                .withName(name)
                .withCreationTimestamp("2026-01-01T00:00:00Z")
                .build());
        return shop;
    }

    private static Shop notReadyFor(String name, int seconds) {
        Shop shop = shop(name);
        shop.setStatus(new Status(List.of(new ConditionBuilder()
                .withType("Ready")
                .withStatus("False")
                .withLastTransitionTime(START.minusSeconds(seconds).toString())
                .build())));
        return shop;
    }

    private double count(String state, String reason) {
        return registry.get("davit.operator.resources")
                .tags("state", state, "reason", reason)
                .gauge()
                .value();
    }

    private Map<String, Double> series(String name) {
        return registry.find(name).gauges().stream()
                .collect(Collectors.toMap(gauge -> gauge.getId().getTag("resource_name"), Gauge::value));
    }
}
