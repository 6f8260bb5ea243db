package io.davit.apiserver.flowcontrol;

import io.davit.apiserver.request.RequestInfo;
import io.davit.model.GroupVersionResource;
import io.davit.registry.metrics.FlowMetrics;
import io.davit.registry.metrics.Gauge;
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
import java.util.concurrent.atomic.LongAdder;

/**
 * Implements API Priority and Fairness: classifies requests by the stored FlowSchemas, and divides seats among the
 * priority levels.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/cluster-administration/flow-control/">API Priority and Fairness</a>
 */
public final class FlowController implements AutoCloseable {

    private static final String GROUP = "flowcontrol.apiserver.k8s.io";

    /** The minimum interval between borrowing adjustments. */
    private static final Duration BORROWING_PERIOD = Duration.ofSeconds(10);

    private static final int OBJECTS_PER_SEAT = 100;
    private static final int MAX_SEATS = 10;

    private final Catalog catalog;
    private final int totalSeats;
    private final Duration timeout;
    private final ServedVersion flowSchemas;
    private final ServedVersion priorityLevels;
    private final Map<String, PriorityLevel> levelsByName = new HashMap<>();
    private volatile Config config = new Config(-1, -1, List.of(), List.of(), List.of());
    private volatile long lastRedistribution = System.nanoTime();

    /** The configuration that was derived from the objects at the given change counts. */
    private record Config(
            long schemaChanges,
            long levelChanges,
            List<Flow> flows,
            List<PriorityLevel> limitedLevels,
            List<SeatLimits> seatLimits) {}

    /**
     * @param totalSeats the total concurrency limit of all priority levels
     * @param timeout the request timeout
     */
    public FlowController(Catalog catalog, int totalSeats, Duration timeout) {
        this.catalog = catalog;
        this.totalSeats = totalSeats;
        this.timeout = timeout;
        this.flowSchemas = servedVersion("flowschemas");
        this.priorityLevels = servedVersion("prioritylevelconfigurations");
        config();
    }

    private ServedVersion servedVersion(String resource) {
        return Objects.requireNonNull(catalog.find(new GroupVersionResource(GROUP, "v1", resource)));
    }

    /** Returns the timeout for requests that are not long-running. */
    public Duration timeout() {
        return timeout;
    }

    /** Returns the flow of the first matching FlowSchema. */
    public Flow classify(Caller caller, RequestInfo request) {
        List<Flow> flows = config().flows();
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
        if (servedVersion == null || !servedVersion.stored().isCached()) {
            return 1;
        }
        int objects = servedVersion.stored().cache().size(servedVersion.stored().keyPrefix(request.namespace()));
        return Math.clamp(Math.ceilDiv(objects, OBJECTS_PER_SEAT), 1, MAX_SEATS);
    }

    private Config config() {
        Config existing = config;
        return existing.schemaChanges() == cacheOf(flowSchemas).changeCount()
                        && existing.levelChanges() == cacheOf(priorityLevels).changeCount()
                ? existing
                : readConfig();
    }

    private static WatchCache cacheOf(ServedVersion servedVersion) {
        return servedVersion.stored().cache();
    }

    private synchronized Config readConfig() {
        long schemaChanges = cacheOf(flowSchemas).changeCount();
        long levelChanges = cacheOf(priorityLevels).changeCount();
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
                .sorted(FlowSchema.ORDER)
                .filter(schema -> levelsByName.containsKey(schema.priorityLevel()))
                .map(this::newFlow)
                .toList());
        flows.add(newFlow(new FlowSchema("catch-all", "", PriorityLevelSpec.CATCH_ALL.name(), 0, "ByUser", List.of())));

        long all = specs.values().stream().mapToLong(PriorityLevelSpec::shares).sum();
        List<PriorityLevel> limitedLevels = levelsByName.values().stream()
                .filter(each -> !each.spec().exempt())
                .toList();
        List<SeatLimits> shares = limitedLevels.stream()
                .map(each -> SeatLimits.of(each.spec(), totalSeats, all))
                .toList();
        config = new Config(schemaChanges, levelChanges, List.copyOf(flows), limitedLevels, shares);
        updateGauges(limitedLevels, shares);
        for (int i = 0; i < shares.size(); i++) {
            limitedLevels.get(i).setSeatLimit(shares.get(i).nominal());
        }
        return config;
    }

    private Flow newFlow(FlowSchema schema) {
        return new Flow(
                schema, Objects.requireNonNull(levelsByName.get(schema.priorityLevel())), this::redistributeSeats);
    }

    private static List<CachedObject> listObjects(ServedVersion servedVersion) {
        return cacheOf(servedVersion).list(servedVersion.stored().prefix()).objects();
    }

    /** Redistributes the seats. Runs only when a request finds no free seat. */
    private void redistributeSeats() {
        if (System.nanoTime() - lastRedistribution >= BORROWING_PERIOD.toNanos()) {
            allocateSeats();
        }
    }

    private synchronized void allocateSeats() {
        lastRedistribution = System.nanoTime();
        List<PriorityLevel> limitedLevels = config.limitedLevels();
        int[] peaks =
                limitedLevels.stream().mapToInt(PriorityLevel::pollPeakDemand).toArray();
        double[] needs =
                limitedLevels.stream().mapToDouble(PriorityLevel::seatDemand).toArray();
        int[] now = SeatLimits.allocate(config.seatLimits(), peaks, needs);
        for (int i = 0; i < now.length; i++) {
            limitedLevels.get(i).setSeatLimit(now[i]);
        }
    }

    /** Removes this server's seats from the metrics, which all servers in the JVM share. */
    @Override
    public synchronized void close() {
        levelsByName.values().forEach(level -> level.setSeatLimit(0));
    }

    private static void updateGauges(List<PriorityLevel> limitedLevels, List<SeatLimits> shares) {
        for (int i = 0; i < shares.size(); i++) {
            String name = limitedLevels.get(i).spec().name();
            updateGauges(FlowMetrics.NOMINAL_SEATS, name, shares.get(i).nominal());
            updateGauges(FlowMetrics.MIN_SEATS, name, shares.get(i).min());
            updateGauges(FlowMetrics.MAX_SEATS, name, shares.get(i).max());
        }
    }

    private static void updateGauges(Gauge gauge, String level, int value) {
        LongAdder cell = gauge.withLabels(level);
        cell.reset();
        cell.add(value);
    }
}
