package io.davit.bench;

import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The load that every API server gets: the same requests in the same order. */
final class BenchSuite {

    private static final int SEED_OBJECTS = 1000;
    private static final int CLIENTS = 16;
    static final int FILL_CLIENTS = 64;
    private static final int MIN_FILL = 2000;
    private static final int LISTERS = 4;
    private static final int PAGE_SIZE = 500;
    private static final int FULL_LISTS = 3;
    private static final int FEW_WATCHERS = 100;
    private static final Duration LONG_TIMEOUT = Duration.ofMinutes(5);
    private static final long SLOWEST_CREATE_MILLIS = 2;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final String TABLE_MEDIA_TYPE = "application/json;as=Table;v=v1;g=meta.k8s.io";
    private static final String PROTOBUF_MEDIA_TYPE = "application/vnd.kubernetes.protobuf";
    private static final Duration STALL_PROBE_INTERVAL = Duration.ofMillis(5);

    private final LoadTarget target;
    private final BenchOptions options;
    private final int objectCount;
    private final TurnScheduler turns;
    private final PrintStream progress;
    private final LongSupplier liveHeap;
    private final SampleObjects samples;
    private final String collectionPath;
    private final String watchPath;
    private final String[] resourceVersions = new String[CLIENTS];
    private final AtomicInteger createdCount = new AtomicInteger();
    private final AtomicInteger payloadCounter = new AtomicInteger();
    private final AtomicInteger eventCounter = new AtomicInteger();
    private final BenchResults results = new BenchResults();
    private final BenchResults smallStoreResults = new BenchResults();
    private final CelRuleLoad celLoad;

    /**
     * @param objectCount the number of objects to create before measuring lists
     * @param liveHeap supplies the server's live heap in bytes, or 0 if it is unknown
     */
    BenchSuite(
            LoadTarget target,
            SampleObjects samples,
            BenchOptions options,
            int objectCount,
            TurnScheduler turns,
            PrintStream progress,
            LongSupplier liveHeap) {
        this.liveHeap = liveHeap;
        this.objectCount = objectCount;
        this.target = target;
        this.options = options;
        this.turns = turns;
        this.progress = progress;
        this.samples = samples;
        this.collectionPath = samples.collectionPath();
        this.watchPath = samples.watchPath();
        this.celLoad = new CelRuleLoad(target, samples);
    }

    void run() {
        logProgress("preparing");
        turns.run(() -> {
            samples.prepare(target);
            fillStore(SEED_OBJECTS);
        });
        measureReads();
        measureWrites();
        measureWatch(Measurement.WATCH_EMPTY_CPU);
        measureUpdates();
        measureGrowth();
        measureLists();
        measureCelRules();
        measureWatches();
        putIfMeasured(Measurement.MEMORY_LOADED, target.usage().residentBytes() / 1e6);
    }

    /** Measures a server's first load. It takes one turn, or the JIT compiler would catch up during the peer's. */
    void runCold() {
        logProgress("create, 1 client and then 16");
        Duration time = options.measurementTime().multipliedBy(4).dividedBy(5);
        turns.run(() -> {
            samples.prepare(target);
            results.put(
                    Measurement.CREATE_COLD_1,
                    ClosedLoopLoad.run(target.usage(), 1, time, client -> createNext())
                            .perSecond());
            results.put(
                    Measurement.CREATE_COLD_16,
                    ClosedLoopLoad.run(target.usage(), CLIENTS, time, client -> createNext())
                            .perSecond());
        });
    }

    /** Returns the figures measured so far. */
    BenchResults results() {
        return results;
    }

    /**
     * Returns the GET and create figures from before the server was filled; empty if it already had half of its objects
     * then.
     */
    BenchResults smallStoreResults() {
        return smallStoreResults;
    }

    /** Returns the number of objects in the full list. */
    int objectCount() {
        return createdCount.get();
    }

    /**
     * Deletes all created objects. A collection may be too large for one request, so its deletion is repeated until it
     * is gone.
     *
     * @return the objects that remain after the timeout; empty if there are none
     */
    String removeAll() {
        Instant end = Instant.now().plus(LONG_TIMEOUT);
        List<String> left = new ArrayList<>();
        for (String each : Stream.concat(Stream.of(collectionPath, watchPath), celLoad.collectionPaths())
                .toList()) {
            if (!isDeleted(each, end)) {
                left.add(each);
            }
        }
        for (String object : Stream.concat(celLoad.crdPaths(), samples.preparedPaths().stream())
                .toList()) {
            if (!isDeleted(object, Instant.now().plus(LoadTarget.TIMEOUT))) {
                left.add(object);
            }
        }
        return String.join(", ", left);
    }

    private boolean isDeleted(String path, Instant end) {
        while (Instant.now().isBefore(end)) {
            try {
                Integer code = target.delete(path).block(LONG_TIMEOUT);
                if (code != null && (code < 300 || code == 404 || code == 409)) {
                    return true;
                }
                Mono.delay(RETRY_DELAY).block();
            } catch (RuntimeException e) {
                logProgress("deleting " + path + " failed, retrying: " + e.getMessage());
            }
        }
        return false;
    }

    private void measureReads() {
        logProgress("consistent GET");
        turns.runLoad(target.usage(), CLIENTS, options.measurementTime(), client -> getRandomObject(SEED_OBJECTS));
        LoadResult get = turns.runLoad(
                target.usage(), CLIENTS, options.measurementTime(), client -> getRandomObject(SEED_OBJECTS));
        results.put(Measurement.GET_RATE, get.perSecond());
        putIfMeasured(Measurement.GET_CPU, get.perCpuSecond());
        results.put(Measurement.GET_P50, get.percentile(0.5));
        results.put(Measurement.GET_P99, get.percentile(0.99));
        logProgress("consistent GET over HTTP/2");
        turns.runLoad(target.usage(), CLIENTS, options.measurementTime().dividedBy(2), client -> getOverHttp2());
        LoadResult http2 = turns.runLoad(target.usage(), CLIENTS, options.measurementTime(), client -> getOverHttp2());
        results.put(Measurement.GET_HTTP2_RATE, http2.perSecond());
        putIfMeasured(Measurement.GET_HTTP2_CPU, http2.perCpuSecond());
    }

    private void measureWrites() {
        logProgress("create, 16 clients");
        turns.runLoad(target.usage(), CLIENTS, options.measurementTime().dividedBy(2), client -> createNext());
        LoadResult many = turns.runLoad(target.usage(), CLIENTS, options.measurementTime(), client -> createNext());
        results.put(Measurement.CREATE_16, many.perSecond());
        putIfMeasured(Measurement.CREATE_CPU, many.perCpuSecond());
        logProgress("create, 1 client");
        results.put(
                Measurement.CREATE_1,
                turns.runLoad(target.usage(), 1, options.measurementTime(), client -> createNext())
                        .perSecond());
    }

    /** Measures both kinds of update, with each client repeatedly changing its own object. */
    private void measureUpdates() {
        for (int client = 0; client < CLIENTS; client++) {
            target.create(collectionPath, samples.object("updated-" + client)).block(LoadTarget.TIMEOUT);
            byte[] stored = target.get(collectionPath + "/updated-" + client).block(LoadTarget.TIMEOUT);
            resourceVersions[client] = stored == null ? "" : MetadataScanner.objectResourceVersion(stored);
        }
        logProgress("update, 16 clients");
        turns.runLoad(target.usage(), CLIENTS, options.measurementTime().dividedBy(2), this::updateClientObject);
        LoadResult updates =
                turns.runLoad(target.usage(), CLIENTS, options.measurementTime(), this::updateClientObject);
        results.put(Measurement.UPDATE_16, updates.perSecond());
        putIfMeasured(Measurement.UPDATE_CPU, updates.perCpuSecond());
        logProgress("server-side apply, 16 clients");
        turns.runLoad(target.usage(), CLIENTS, options.measurementTime().dividedBy(2), this::applyClientObject);
        LoadResult applies = turns.runLoad(target.usage(), CLIENTS, options.measurementTime(), this::applyClientObject);
        results.put(Measurement.APPLY_16, applies.perSecond());
        putIfMeasured(Measurement.APPLY_CPU, applies.perCpuSecond());
    }

    private Mono<Void> updateClientObject(int client) {
        return Mono.defer(() -> {
            String name = "updated-" + client;
            return target.update(
                            collectionPath + "/" + name,
                            samples.object(name, payloadCounter.getAndIncrement(), resourceVersions[client]))
                    .doOnNext(stored -> resourceVersions[client] = MetadataScanner.objectResourceVersion(stored))
                    .then();
        });
    }

    private Mono<Void> applyClientObject(int client) {
        return Mono.defer(() -> {
            String name = "applied-" + client;
            return target.apply(
                    collectionPath + "/" + name + "?fieldManager=bench",
                    samples.object(name, payloadCounter.getAndIncrement(), ""));
        });
    }

    private void measureGrowth() {
        // one turn, because the condition differs between servers
        turns.run(() -> {
            if (objectCount > 2 * createdCount.get()) {
                TurnScheduler alone = new TurnScheduler(1);
                putCosts(smallStoreResults, createdCount.get(), measureRandomGets(alone), measureCreates(alone));
            }
        });
        // a fast server already has most objects, and a short fill would mostly measure warm-up
        int missing = Math.max(Math.max(MIN_FILL, objectCount / 2), objectCount - createdCount.get());
        logProgress("create, 64 clients, until there are " + (createdCount.get() + missing) + " objects");
        turns.run(() -> {
            long heapBefore = liveHeap.getAsLong();
            long filling = System.nanoTime();
            fillStore(missing);
            results.put(Measurement.CREATE_64, missing * 1e9 / (System.nanoTime() - filling));
            putIfMeasured(Measurement.HEAP_PER_OBJECT, (double) (liveHeap.getAsLong() - heapBefore) / missing);
        });
        int all = createdCount.get();
        LoadResult get = measureRandomGets(turns);
        results.put(Measurement.GET_FULL_RATE, get.perSecond());
        putIfMeasured(Measurement.GET_FULL_CPU, get.perCpuSecond());
        LoadResult create = measureCreates(turns);
        putCosts(results, all, get, create);
        results.put(Measurement.CREATE_FULL_16, create.perSecond());
        putIfMeasured(Measurement.CREATE_FULL_CPU, create.perCpuSecond());
        results.put(
                Measurement.CREATE_FULL_1,
                turns.runLoad(target.usage(), 1, options.measurementTime(), client -> createNext())
                        .perSecond());
        measureWatch(Measurement.WATCH_FULL_CPU);
    }

    private LoadResult measureRandomGets(TurnScheduler turns) {
        int all = createdCount.get();
        logProgress("consistent GET and create among " + all + " objects");
        turns.runLoad(target.usage(), CLIENTS, options.measurementTime(), client -> getRandomObject(all));
        return turns.runLoad(target.usage(), CLIENTS, options.measurementTime(), client -> getRandomObject(all));
    }

    private LoadResult measureCreates(TurnScheduler turns) {
        return turns.runLoad(target.usage(), CLIENTS, options.measurementTime(), client -> createNext());
    }

    private static void putCosts(BenchResults into, int stored, LoadResult get, LoadResult create) {
        into.put(Measurement.GET_COST, 1e6 / get.perCpuSecond());
        into.put(Measurement.CREATE_COST, 1e6 / create.perCpuSecond());
        into.put(Measurement.STORED_OBJECTS, stored);
    }

    private void measureLists() {
        logProgress("LIST 500 per page");
        String[] next = new String[LISTERS];
        Arrays.fill(next, "");
        LoadResult pages =
                turns.runLoad(target.usage(), LISTERS, options.measurementTime(), client -> nextPage(next, client));
        results.put(Measurement.LIST_PAGES, pages.perSecond());
        putIfMeasured(Measurement.LIST_PAGES_CPU, pages.perCpuSecond());
        turns.run(this::measureFullLists);
    }

    private void measureFullLists() {
        logProgress("LIST of " + createdCount.get() + " objects");
        AtomicLong bytes = new AtomicLong();
        results.put(Measurement.LIST_ALL, bestMillis(target.read(collectionPath).doOnNext(bytes::set)));
        results.put(Measurement.LIST_SIZE, bytes.get() / 1e6);
        measureListAs(TABLE_MEDIA_TYPE, Measurement.LIST_TABLE, Measurement.LIST_TABLE_STALL);
        if (!samples.usesCustomResources()) {
            measureListAs(PROTOBUF_MEDIA_TYPE, Measurement.LIST_PROTOBUF, Measurement.LIST_PROTOBUF_STALL);
        }
    }

    /** Measures full lists in another encoding, while another client gets single objects. */
    private void measureListAs(String mediaType, Measurement time, Measurement maxWait) {
        logProgress("LIST as " + mediaType);
        AtomicLong maxLatency = new AtomicLong();
        Disposable bystander = Mono.defer(() -> {
                    long sentAt = System.nanoTime();
                    return getRandomObject(SEED_OBJECTS)
                            .doFinally(end -> maxLatency.accumulateAndGet(System.nanoTime() - sentAt, Math::max));
                })
                .then(Mono.delay(STALL_PROBE_INTERVAL))
                .repeat()
                .subscribe();
        try {
            results.put(time, bestMillis(target.read(collectionPath, mediaType)));
        } finally {
            bystander.dispose();
        }
        results.put(maxWait, maxLatency.get() / 1e6);
    }

    /** Returns the best time of a few attempts, in milliseconds. */
    private static double bestMillis(Mono<Long> list) {
        long best = Long.MAX_VALUE;
        for (int i = 0; i < FULL_LISTS; i++) {
            long start = System.nanoTime();
            list.block(LONG_TIMEOUT);
            best = Math.min(best, System.nanoTime() - start);
        }
        return best / 1e6;
    }

    private void measureCelRules() {
        logProgress("create with CEL rules");
        turns.run(() -> celLoad.run(results, CLIENTS, options.measurementTime()));
    }

    private void measureWatches() {
        logProgress("watch, " + options.watchers() + " connections");
        FanoutResults.addTo(results, measureWatch(options.watchers(), options.measurementTime()));
    }

    /** Measures only the CPU cost of a small fan-out on a changing object. */
    private void measureWatch(Measurement cpuPerDelivery) {
        measureWatch(FEW_WATCHERS, options.measurementTime().dividedBy(4));
        putIfMeasured(
                cpuPerDelivery,
                measureWatch(FEW_WATCHERS, options.measurementTime().dividedBy(2))
                        .cpuMicrosPerDelivery());
    }

    /** Watches from the current resourceVersion, like a client after a list. */
    private Fanout.Result measureWatch(int watchers, Duration time) {
        byte[] list = target.get(watchPath + "?limit=1").block(LoadTarget.TIMEOUT);
        String version = list == null ? "" : MetadataScanner.listResourceVersion(list);
        return turns.runInTurn(() -> Fanout.run(
                target,
                watchPath + "?watch=true&resourceVersion=" + version,
                watchers,
                time,
                event -> Mono.defer(() ->
                        target.create(watchPath, samples.watchedObject("event-" + eventCounter.getAndIncrement())))));
    }

    private void fillStore(int count) {
        Flux.range(0, count)
                .flatMap(i -> createNext(), FILL_CLIENTS)
                .blockLast(LONG_TIMEOUT.plusMillis(count * SLOWEST_CREATE_MILLIS));
    }

    private Mono<byte[]> getRandomObject(int objects) {
        return target.get(
                collectionPath + "/" + name(ThreadLocalRandom.current().nextInt(objects)));
    }

    private Mono<byte[]> getOverHttp2() {
        return target.getOverHttp2(
                collectionPath + "/" + name(ThreadLocalRandom.current().nextInt(SEED_OBJECTS)));
    }

    private Mono<Void> createNext() {
        return Mono.defer(() -> target.create(collectionPath, samples.object(name(createdCount.getAndIncrement()))));
    }

    private Mono<Void> nextPage(String[] next, int lister) {
        return Mono.defer(() -> target.get(collectionPath + "?limit=" + PAGE_SIZE
                                + (next[lister].isEmpty() ? "" : "&continue=" + next[lister]))
                        .doOnNext(page -> next[lister] = MetadataScanner.continueToken(page)))
                .then();
    }

    private void putIfMeasured(Measurement measurement, double value) {
        if (value > 0) {
            results.put(measurement, value);
        }
    }

    private void logProgress(String description) {
        progress.println("  " + description);
    }

    private static String name(int number) {
        return "object-%07d".formatted(number);
    }
}
