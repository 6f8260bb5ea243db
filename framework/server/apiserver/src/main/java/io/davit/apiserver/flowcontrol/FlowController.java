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
    private static final Duration PERIOD = Duration.ofSeconds(10);

    private static final int OBJECTS_PER_PLACE = 100;
    private static final int WIDEST = 10;

    private final Catalog catalog;
    private final int seats;
    private final Duration timeout;
    private final ServedVersion schemas;
    private final ServedVersion levels;
    private final Map<String, PriorityLevel> known = new HashMap<>();
    private volatile Image image = new Image(-1, -1, List.of(), List.of(), List.of());
    private volatile long divided = System.nanoTime();

    /** The configuration that was derived from the objects at the given change counts. */
    private record Image(
            long schemaChanges,
            long levelChanges,
            List<Flow> flows,
            List<PriorityLevel> limited,
            List<SeatLimits> shares) {}

    /**
     * @param seats the total concurrency limit of all priority levels
     * @param timeout the request timeout
     */
    public FlowController(Catalog catalog, int seats, Duration timeout) {
        this.catalog = catalog;
        this.seats = seats;
        this.timeout = timeout;
        this.schemas = served("flowschemas");
        this.levels = served("prioritylevelconfigurations");
        image();
    }

    private ServedVersion served(String resource) {
        return Objects.requireNonNull(catalog.find(new GroupVersionResource(GROUP, "v1", resource)));
    }

    /** Returns the timeout for requests that are not long-running. */
    public Duration timeout() {
        return timeout;
    }

    /** Returns the flow of the first matching FlowSchema. */
    public Flow of(Caller caller, RequestInfo request) {
        List<Flow> flows = image().flows();
        for (Flow flow : flows) {
            if (flow.takes(caller, request)) {
                return flow;
            }
        }
        return flows.getLast();
    }

    /** Estimates how many seats a request occupies. Large lists occupy several. */
    public int width(RequestInfo request) {
        if (!request.verb().equals("list") || !request.name().isEmpty()) {
            return 1;
        }
        ServedVersion served = catalog.find(request.groupVersionResource());
        if (served == null || !served.stored().isCached()) {
            return 1;
        }
        int objects = served.stored().cache().size(served.stored().under(request.namespace()));
        return Math.clamp(Math.ceilDiv(objects, OBJECTS_PER_PLACE), 1, WIDEST);
    }

    private Image image() {
        Image present = image;
        return present.schemaChanges() == cache(schemas).changes()
                        && present.levelChanges() == cache(levels).changes()
                ? present
                : read();
    }

    private static WatchCache cache(ServedVersion served) {
        return served.stored().cache();
    }

    private synchronized Image read() {
        long schemaChanges = cache(schemas).changes();
        long levelChanges = cache(levels).changes();
        Map<String, PriorityLevelSpec> specs =
                new HashMap<>(Map.of(PriorityLevelSpec.CATCH_ALL.name(), PriorityLevelSpec.CATCH_ALL));
        objects(levels).stream()
                .map(each -> PriorityLevelSpec.of(each.tree()))
                .forEach(each -> specs.put(each.name(), each));
        known.keySet().retainAll(specs.keySet());
        specs.forEach((name, spec) ->
                known.computeIfAbsent(name, any -> new PriorityLevel(spec)).spec(spec));

        List<Flow> flows = new ArrayList<>(objects(schemas).stream()
                .map(each -> FlowSchema.of(each.tree()))
                .sorted(FlowSchema.ORDER)
                .filter(schema -> known.containsKey(schema.level()))
                .map(this::flow)
                .toList());
        flows.add(flow(new FlowSchema("catch-all", "", PriorityLevelSpec.CATCH_ALL.name(), 0, "ByUser", List.of())));

        long all = specs.values().stream().mapToLong(PriorityLevelSpec::shares).sum();
        List<PriorityLevel> limited =
                known.values().stream().filter(each -> !each.spec().exempt()).toList();
        List<SeatLimits> shares = limited.stream()
                .map(each -> SeatLimits.of(each.spec(), seats, all))
                .toList();
        image = new Image(schemaChanges, levelChanges, List.copyOf(flows), limited, shares);
        show(limited, shares);
        for (int i = 0; i < shares.size(); i++) {
            limited.get(i).seats(shares.get(i).nominal());
        }
        return image;
    }

    private Flow flow(FlowSchema schema) {
        return new Flow(schema, Objects.requireNonNull(known.get(schema.level())), this::divideAgain);
    }

    private static List<CachedObject> objects(ServedVersion served) {
        return cache(served).list(served.stored().prefix()).objects();
    }

    /** Redistributes the seats. Runs only when a request finds no free seat. */
    private void divideAgain() {
        if (System.nanoTime() - divided >= PERIOD.toNanos()) {
            divide();
        }
    }

    private synchronized void divide() {
        divided = System.nanoTime();
        List<PriorityLevel> limited = image.limited();
        int[] peaks = limited.stream().mapToInt(PriorityLevel::peak).toArray();
        double[] needs = limited.stream().mapToDouble(PriorityLevel::need).toArray();
        int[] now = SeatLimits.divide(image.shares(), peaks, needs);
        for (int i = 0; i < now.length; i++) {
            limited.get(i).seats(now[i]);
        }
    }

    /** Removes this server's seats from the metrics, which all servers in the JVM share. */
    @Override
    public synchronized void close() {
        known.values().forEach(level -> level.seats(0));
    }

    private static void show(List<PriorityLevel> limited, List<SeatLimits> shares) {
        for (int i = 0; i < shares.size(); i++) {
            String name = limited.get(i).spec().name();
            show(FlowMetrics.NOMINAL_SEATS, name, shares.get(i).nominal());
            show(FlowMetrics.LEAST_SEATS, name, shares.get(i).least());
            show(FlowMetrics.MOST_SEATS, name, shares.get(i).most());
        }
    }

    private static void show(Gauge gauge, String level, int value) {
        LongAdder cell = gauge.with(level);
        cell.reset();
        cell.add(value);
    }
}
