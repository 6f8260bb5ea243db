package io.davit.operator.runtime.monitoring;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.monitoring.ResourceHealth.State;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The gauges that name the resources of one controller that have been not ready, or in deletion, for longest. */
final class OldestResources {

    /** Applies separately to stalled, reconciling and deleted resources, so that none of them hides the others. */
    static final int MAX_SERIES = 20;

    /** Most resources are not ready for a moment. A series for each would fill Prometheus's index. */
    static final Duration MIN_DURATION = Duration.ofSeconds(30);

    private final Ages notReady;
    private final Ages deleting;

    OldestResources(String controller, String kind, Telemetry telemetry, InstantSource clock) {
        Tags tags = telemetry.tags().and("controller", controller, "kind", kind);
        this.notReady = new Ages(
                clock,
                MultiGauge.builder("davit.operator.resource.not.ready.seconds")
                        .description("For how long a resource has not been ready, for up to 20 in each state")
                        .tags(tags)
                        .register(telemetry.meters()));
        this.deleting = new Ages(
                clock,
                MultiGauge.builder("davit.operator.resource.deleting.seconds")
                        .description("Time since the deletion of a resource was requested, for up to 20")
                        .tags(tags)
                        .register(telemetry.meters()));
    }

    /** Replaces the series. */
    void publish(Map<Key, Outage> outages, Instant now) {
        Map<Tags, Instant> starts = new HashMap<>();
        for (State state : List.of(State.STALLED, State.RECONCILING)) {
            starts.putAll(oldest(
                    outages,
                    now,
                    outage -> outage.state() == state
                            && !outage.isDeletion()
                            && !outage.notReady().paused()));
        }
        notReady.replace(starts);
        deleting.replace(oldest(outages, now, Outage::isDeletion));
    }

    /** Namespaces take turns: each has its oldest resource named before any has its second. */
    private static Map<Tags, Instant> oldest(Map<Key, Outage> outages, Instant now, Predicate<Outage> filter) {
        Instant noticedBy = now.minus(MIN_DURATION);
        List<Map.Entry<Key, Outage>> oldestFirst = outages.entrySet().stream()
                .filter(entry -> !entry.getValue().noticedAt().isAfter(noticedBy) && filter.test(entry.getValue()))
                .sorted(Comparator.comparing((Map.Entry<Key, Outage> entry) ->
                                entry.getValue().start())
                        .thenComparing(entry -> entry.getKey().toString()))
                .toList();
        Map<String, Integer> countByNamespace = new HashMap<>();
        Map<Key, Integer> turns = new HashMap<>();
        for (Map.Entry<Key, Outage> entry : oldestFirst) {
            String namespace = Objects.toString(entry.getKey().namespace(), "");
            turns.put(entry.getKey(), countByNamespace.merge(namespace, 1, Integer::sum));
        }
        return oldestFirst.stream()
                .sorted(Comparator.comparing(entry -> turns.getOrDefault(entry.getKey(), 0)))
                .limit(MAX_SERIES)
                .collect(Collectors.toMap(
                        entry -> tagsOf(entry.getKey(), entry.getValue()),
                        entry -> entry.getValue().start()));
    }

    /** A label named {@code namespace} would collide with the one that Prometheus gives to the operator's pod. */
    private static Tags tagsOf(Key resource, Outage outage) {
        return Tags.of(
                "resource_namespace", Objects.toString(resource.namespace(), ""),
                "resource_name", resource.name(),
                "state", outage.state().label(),
                "reason", outage.reason());
    }

    /** Series whose values are the seconds since their start times. */
    private static final class Ages {

        private final InstantSource clock;
        private final MultiGauge gauge;
        private volatile Map<Tags, Instant> starts = Map.of();

        Ages(InstantSource clock, MultiGauge gauge) {
            this.clock = clock;
            this.gauge = gauge;
        }

        void replace(Map<Tags, Instant> next) {
            starts = next;
            gauge.register(next.keySet().stream()
                    .<MultiGauge.Row<?>>map(tags -> MultiGauge.Row.of(tags, () -> secondsOf(tags)))
                    .toList());
        }

        private double secondsOf(Tags tags) {
            Instant start = starts.get(tags);
            return start == null
                    ? 0
                    : (double)
                            Math.max(0, Duration.between(start, clock.instant()).toSeconds());
        }
    }
}
