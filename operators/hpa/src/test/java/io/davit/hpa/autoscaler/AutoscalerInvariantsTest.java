package io.davit.hpa.autoscaler;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.crds.autoscaling.Autoscaler.TriggerStatus;
import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.decision.Workload;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the guarantees in the guide for a random spec during a year of random loads, outages, manual scaling and
 * crashes. The status is stored as rarely as the operator may store it. {@code -Ddavit.years=200} runs more seeds.
 */
class AutoscalerInvariantsTest {

    /** Their clocks change at 02:00, at midnight, by half an hour, or never. */
    private static final List<String> ZONES =
            List.of("Europe/Berlin", "America/New_York", "America/Santiago", "Australia/Lord_Howe", "Asia/Kathmandu");

    private static final int MAX_REPLICAS = 10;
    private static final int TARGET_AVERAGE_VALUE = 10;
    private static final int ACTIVATION_THRESHOLD = 2;
    private static final int FALLBACK_REPLICAS = 3;
    private static final int FALLBACK_AFTER_SECONDS = 45;
    private static final int COOLDOWN_SECONDS = 600;
    private static final int POLICY_PERIOD_SECONDS = 60;

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("davit.years", ZONES.size()));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("slow")
    void invariantsHoldAcrossADaylightSavingChange(int seed) {
        assertThat(new Scenario(seed).run(35)).as("scale-downs").isGreaterThan(10);
    }

    @Tag("e2e")
    @ParameterizedTest
    @MethodSource("seeds")
    void invariantsHoldForAYear(int seed) {
        assertThat(new Scenario(seed).run(366)).as("scale-downs").isGreaterThan(100);
    }

    /** One evaluation. The workload needed {@code needed} replicas, and had at least {@code fewest}. */
    private record Observation(Instant at, int needed, int fewest, boolean isIdle) {}

    private static final class Scenario {

        private final Random random;
        private final ZoneId zone;
        private final LocalTime opens;
        private final LocalTime closes;
        private final int scheduled;
        private final int min;
        private final int window;
        private final int podsPerPeriod;
        private final boolean hasTrigger;
        private final boolean hasBehavior;
        private final Autoscaler.Spec spec;
        private final Deque<Observation> observations = new ArrayDeque<>();

        private Autoscaler.Status stored = AutoscalerStatuses.NONE;
        private Autoscaler.Status inMemory = AutoscalerStatuses.NONE;
        private Instant now;
        private @Nullable Instant failingSince;
        private int replicas;
        private int load;
        private boolean isDown;
        private boolean isPartial;
        private int idleSteps;
        private int scaleDowns;

        Scenario(int seed) {
            random = new Random(seed * 0x9E3779B97F4A7C15L);
            zone = ZoneId.of(ZONES.get(seed % ZONES.size()));
            now = LocalDate.of(2026 + seed % 3, 3, 7).atStartOfDay(zone).toInstant();
            LocalTime night = LocalTime.of(2, 15).minusMinutes(30L * (seed < 2 ? 0 : random.nextInt(7)));
            LocalTime day = LocalTime.of(random.nextInt(8, 18), 0);
            opens = seed % 2 == 0 ? night : day;
            closes = seed % 2 == 0 ? day : night;
            scheduled = random.nextInt(3, 13);
            min = Math.max(0, random.nextInt(-4, 3));
            hasTrigger = seed % 7 != 3;
            hasBehavior = seed % 3 != 1;
            window = hasBehavior ? 300 * random.nextInt(4) : 300;
            podsPerPeriod = hasBehavior ? random.nextInt(1, 4) : MAX_REPLICAS;
            spec = AutoscalerDecisionTest.parseSpec(String.join(
                    "\n",
                    "minReplicas: " + min,
                    "fallback: {replicas: %d, after: %ds}".formatted(FALLBACK_REPLICAS, FALLBACK_AFTER_SECONDS),
                    "schedules: [{start: '%s', end: '%s', timeZone: %s, replicas: %d}]"
                            .formatted(cron(opens), cron(closes), zone, scheduled),
                    hasTrigger
                            ? "triggers: [{name: queue, target: {averageValue: %d}, activationThreshold: %d}]"
                                    .formatted(TARGET_AVERAGE_VALUE, ACTIVATION_THRESHOLD)
                            : "",
                    hasBehavior
                            ? "behavior: {scaleDown: {stabilizationWindowSeconds: %d, policies: [{type: Pods, value: %d, periodSeconds: %d}]}}"
                                    .formatted(window, podsPerPeriod, POLICY_PERIOD_SECONDS)
                            : ""));
        }

        private static String cron(LocalTime time) {
            return time.getMinute() + " " + time.getHour() + " * * *";
        }

        /** Bursts of frequent evaluations alternate with long gaps, but not while the clocks change. */
        int run(int days) {
            Instant end = now.plus(Duration.ofDays(days));
            for (int step = 0; now.isBefore(end); step++) {
                ZoneOffsetTransition change = zone.getRules().nextTransition(now.minusSeconds(7200));
                boolean isDense = step % 200 < 130
                        || (change != null && change.getInstant().isBefore(now.plusSeconds(14_400)));
                now = now.plusSeconds(15L * random.nextInt(1, isDense ? 5 : 960));
                step();
            }
            return scaleDowns;
        }

        private void step() {
            if (hasTrigger && random.nextInt(load > ACTIVATION_THRESHOLD || isDown ? 5 : 60) == 0) {
                load = random.nextInt(random.nextInt(4) == 0 ? ACTIVATION_THRESHOLD + 1 : 130);
                isDown = random.nextInt(8) == 0;
                isPartial = random.nextInt(8) == 0;
            }
            boolean isManual = random.nextInt(150) == 0 && Objects.equals(inMemory.currentReplicas(), replicas);
            int before = isManual ? random.nextInt(MAX_REPLICAS + 1) : replicas;
            List<TriggerStatus> values = List.of(new TriggerStatus(
                    "queue", isDown ? null : Integer.toString(load), isDown || isPartial ? "failed" : null));
            AutoscalerDecision decision = AutoscalerDecision.of(
                    spec,
                    new Workload("shop", before, before, new LabelSelector(), List.of()),
                    new TriggerMetrics(values, AutoscalerDecisionTest.STUB_METRICS_APIS, now),
                    AutoscalerState.of(inMemory, now),
                    HpaSettings.DEFAULT,
                    now);
            checkInvariants(before, decision.replicas());
            replicas = decision.replicas();
            // The recorded load affects no decision, and would take most of the time.
            Autoscaler.Status withoutLoad =
                    new Autoscaler.Status(null, null, inMemory.lastScaleTime(), null, null, null, null, null);
            inMemory = AutoscalerStatuses.afterDecision(
                    spec, withoutLoad, decision, decision.changesReplicas(), values, now);
            storeOrCrash();
        }

        private void storeOrCrash() {
            int fault = random.nextInt(150);
            if (fault == 0) {
                // The operator dies between scaling and storing, so nobody knows what it measured.
                observations.add(
                        new Observation(now, 0, observations.removeLast().fewest(), true));
                failingSince = null;
            } else if (AutoscalerStatuses.needsImmediateWrite(spec, stored, inMemory)) {
                stored = inMemory;
            }
            if (fault < 3) {
                inMemory = stored;
                idleSteps = 0;
            }
        }

        private void checkInvariants(int before, int after) {
            boolean isOpen = isOpen();
            boolean fails = isDown || isPartial;
            boolean isActive = isOpen || (!isDown && load > ACTIVATION_THRESHOLD);
            boolean isWoken = before > replicas;
            failingSince = fails ? Objects.requireNonNullElse(failingSince, now) : null;
            boolean isFallback =
                    failingSince != null && !now.isBefore(failingSince.plusSeconds(FALLBACK_AFTER_SECONDS));
            int floor = Math.max(
                    Math.max(min, isFallback ? FALLBACK_REPLICAS : 0), isOpen ? Math.min(MAX_REPLICAS, scheduled) : 0);
            int measured =
                    fails || load <= ACTIVATION_THRESHOLD ? 0 : Math.ceilDiv(load, TARGET_AVERAGE_VALUE * 11 / 10);
            boolean isIdle = !isActive && !fails && !isWoken;
            observations.removeIf(each -> each.at().isBefore(now.minusSeconds(3600)));
            observations.add(new Observation(
                    now,
                    Math.max(Math.max(measured, isWoken && window > 0 ? before : 0), hasBehavior ? floor : 0),
                    before,
                    isIdle));

            require(
                    AutoscalerSpecs.activeSchedule(spec, now).isPresent() == isOpen,
                    "a schedule follows the wall clock");
            require(after >= floor && after <= MAX_REPLICAS, "the bounds, the schedule and the fallback hold");
            require(!isActive || after > 0, "an active workload runs");
            require(before >= Math.min(MAX_REPLICAS, measured) || after > before, "a shortage causes a scale-up");
            if (after < before) {
                scaleDowns++;
                require(!fails, "missing data causes no scale-down");
                require(
                        observationsWithin(window).allMatch(each -> after >= each.needed()),
                        "the stabilization window holds");
                require(
                        observationsWithin(POLICY_PERIOD_SECONDS)
                                .anyMatch(each -> after >= each.fewest() - podsPerPeriod),
                        "the policy holds");
                require(
                        after > 0 || observationsWithin(COOLDOWN_SECONDS).allMatch(Observation::isIdle),
                        "the cooldown holds");
            }
            idleSteps = isIdle ? idleSteps + 1 : 0;
            require(
                    idleSteps * 15 <= Math.max(window, COOLDOWN_SECONDS) + (MAX_REPLICAS + 1) * POLICY_PERIOD_SECONDS
                            || after == min,
                    "an idle workload reaches its minimum");
        }

        private Stream<Observation> observationsWithin(int seconds) {
            return observations.stream()
                    .filter(each -> each.at().equals(now) || each.at().isAfter(now.minusSeconds(seconds)));
        }

        /** Calculates the window from its dates, without cron. */
        private boolean isOpen() {
            LocalDate today = LocalDate.ofInstant(now, zone);
            return Stream.of(today.minusDays(1), today)
                    .anyMatch(day -> !now.isBefore(resolve(day.atTime(opens)).toInstant())
                            && now.isBefore(resolve(day.plusDays(closes.isBefore(opens) ? 1 : 0)
                                            .atTime(closes))
                                    .withLaterOffsetAtOverlap()
                                    .toInstant()));
        }

        private ZonedDateTime resolve(LocalDateTime time) {
            ZoneOffsetTransition change = zone.getRules().getTransition(time);
            return change != null && change.isGap() ? change.getInstant().atZone(zone) : time.atZone(zone);
        }

        private void require(boolean holds, String invariant) {
            if (!holds) {
                throw new AssertionError("Expected that %s at %s%n%s%n%s%n%s"
                        .formatted(
                                invariant,
                                now.atZone(zone),
                                spec,
                                AutoscalerState.of(inMemory, now),
                                observationsWithin(900).toList()));
            }
        }
    }
}
