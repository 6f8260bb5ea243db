package io.davit.apiserver.flowcontrol;

import io.davit.apiserver.request.RequestInfo;
import io.davit.model.GroupVersionResource;
import io.davit.registry.metrics.FlowControlMetrics;
import io.davit.registry.request.Caller;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.watchcache.WatchCache;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Implements API Priority and Fairness: classifies requests by the stored FlowSchemas, and divides seats among the
 * priority levels.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/cluster-administration/flow-control/">API Priority and Fairness</a>
 */
public final class FlowController implements AutoCloseable {

    private static final String API_GROUP = "flowcontrol.apiserver.k8s.io";

    /** The minimum interval between borrowing adjustments. */
    private static final Duration BORROWING_ADJUSTMENT_PERIOD = Duration.ofSeconds(10);

    private static final int OBJECTS_PER_SEAT = 100;
    private static final int MAX_SEATS_PER_REQUEST = 10;

    private final Catalog catalog;
    private final int totalSeats;
    private final Duration requestTimeout;
    private final ServedVersion flowSchemas;
    private final ServedVersion priorityLevels;
    private final Map<String, PriorityLevel> levelsByName = new HashMap<>();
    private volatile Config config = new Config(-1, -1, List.of(), List.of(), List.of());
    private volatile long lastRedistributionNanos = System.nanoTime();

    /** The configuration that was derived from the objects at the given change counts. */
    private record Config(
            long schemaChangeCount,
            long levelChangeCount,
            List<Flow> flows,
            List<PriorityLevel> limitedLevels,
            List<SeatLimits> seatLimits) {}

    /**
     * @param totalSeats the total concurrency limit of all priority levels
     * @param requestTimeout the request timeout
     */
    public FlowController(Catalog catalog, int totalSeats, Duration requestTimeout) {
        this.catalog = catalog;
        this.totalSeats = totalSeats;
        this.requestTimeout = requestTimeout;
        this.flowSchemas = requireServedVersion("flowschemas");
        this.priorityLevels = requireServedVersion("prioritylevelconfigurations");
        currentConfig();
    }

    private ServedVersion requireServedVersion(String resource) {
        return Objects.requireNonNull(catalog.find(new GroupVersionResource(API_GROUP, "v1", resource)));
    }

    /** Returns the timeout for requests that are not long-running. */
    public Duration requestTimeout() {
        return requestTimeout;
    }

    /** Returns the flow of the first matching FlowSchema. */
    public Flow classify(Caller caller, RequestInfo request) {
        List<Flow> flows = currentConfig().flows();
        for (Flow flow : flows) {
            if (flow.matches(caller, request)) {
                return flow;
            }
        }
        return flows.getLast();
    }

    /** Estimates how many seats a request occupies. Large lists occupy several. */
    public int estimateSeats(RequestInfo request) {
        if (!request.verb().equals("list") || !request.name().isEmpty()) {
            return 1;
        }
        ServedVersion servedVersion = catalog.find(request.groupVersionResource());
        if (servedVersion == null || !servedVersion.storage().isCached()) {
            return 1;
        }
        int objects = servedVersion
                .storage()
                .cache()
                .countWithPrefix(servedVersion.storage().keyPrefix(request.namespace()));
        return Math.clamp(Math.ceilDiv(objects, OBJECTS_PER_SEAT), 1, MAX_SEATS_PER_REQUEST);
    }

    private Config currentConfig() {
        Config existing = config;
        return existing.schemaChangeCount() == cacheOf(flowSchemas).changeCount()
                        && existing.levelChangeCount()
                                == cacheOf(priorityLevels).changeCount()
                ? existing
                : reloadConfig();
    }

    private static WatchCache cacheOf(ServedVersion servedVersion) {
        return servedVersion.storage().cache();
    }

    private synchronized Config reloadConfig() {
        long schemaChangeCount = cacheOf(flowSchemas).changeCount();
        long levelChangeCount = cacheOf(priorityLevels).changeCount();
        Map<String, PriorityLevelSpec> specs =
                new HashMap<>(Map.of(PriorityLevelSpec.CATCH_ALL.name(), PriorityLevelSpec.CATCH_ALL));
        listObjects(priorityLevels).stream()
                .map(each -> PriorityLevelSpec.of(each.tree()))
                .forEach(each -> specs.put(each.name(), each));
        levelsByName.keySet().retainAll(specs.keySet());
        specs.forEach((name, spec) -> levelsByName
                .computeIfAbsent(name, any -> new PriorityLevel(spec))
                .setSpec(spec));

        List<Flow> flows = new ArrayList<>(listObjects(flowSchemas).stream()
                .map(each -> FlowSchema.of(each.tree()))
                .sorted(FlowSchema.PRECEDENCE_ORDER)
                .filter(schema -> levelsByName.containsKey(schema.priorityLevel()))
                .map(this::newFlow)
                .toList());
        flows.add(newFlow(new FlowSchema("catch-all", "", PriorityLevelSpec.CATCH_ALL.name(), 0, "ByUser", List.of())));

        long totalShares = specs.values().stream()
                .mapToLong(PriorityLevelSpec::nominalConcurrencyShares)
                .sum();
        List<PriorityLevel> limitedLevels = levelsByName.values().stream()
                .filter(each -> !each.spec().exempt())
                .toList();
        List<SeatLimits> limits = limitedLevels.stream()
                .map(each -> SeatLimits.of(each.spec(), totalSeats, totalShares))
                .toList();
        config = new Config(schemaChangeCount, levelChangeCount, List.copyOf(flows), limitedLevels, limits);
        updateGauges(limitedLevels, limits);
        for (int i = 0; i < limits.size(); i++) {
            limitedLevels.get(i).setSeatLimit(limits.get(i).nominal());
        }
        return config;
    }

    private Flow newFlow(FlowSchema schema) {
        return new Flow(
                schema, Objects.requireNonNull(levelsByName.get(schema.priorityLevel())), this::redistributeSeatsIfDue);
    }

    private static List<CachedObject> listObjects(ServedVersion servedVersion) {
        return cacheOf(servedVersion).list(servedVersion.storage().prefix()).objects();
    }

    /** Redistributes the seats. Runs only when a request finds no free seat. */
    private void redistributeSeatsIfDue() {
        if (System.nanoTime() - lastRedistributionNanos >= BORROWING_ADJUSTMENT_PERIOD.toNanos()) {
            allocateSeats();
        }
    }

    private synchronized void allocateSeats() {
        lastRedistributionNanos = System.nanoTime();
        List<PriorityLevel> limitedLevels = config.limitedLevels();
        int[] peaks = limitedLevels.stream()
                .mapToInt(PriorityLevel::getAndResetPeakDemand)
                .toArray();
        double[] demands = limitedLevels.stream()
                .mapToDouble(PriorityLevel::smoothedSeatDemand)
                .toArray();
        int[] allocation = SeatLimits.allocate(config.seatLimits(), peaks, demands);
        for (int i = 0; i < allocation.length; i++) {
            limitedLevels.get(i).setSeatLimit(allocation[i]);
        }
    }

    /** Removes this server's seats from the metrics, which all servers in the JVM share. */
    @Override
    public synchronized void close() {
        levelsByName.values().forEach(level -> level.setSeatLimit(0));
    }

    private static void updateGauges(List<PriorityLevel> limitedLevels, List<SeatLimits> limits) {
        for (int i = 0; i < limits.size(); i++) {
            String name = limitedLevels.get(i).spec().name();
            FlowControlMetrics.NOMINAL_LIMIT_SEATS
                    .withLabels(name)
                    .set(limits.get(i).nominal());
            FlowControlMetrics.LOWER_LIMIT_SEATS
                    .withLabels(name)
                    .set(limits.get(i).min());
            FlowControlMetrics.UPPER_LIMIT_SEATS
                    .withLabels(name)
                    .set(limits.get(i).max());
        }
    }
}
