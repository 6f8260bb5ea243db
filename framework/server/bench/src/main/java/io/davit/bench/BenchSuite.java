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

    private static final int SEED_OBJECT_COUNT = 1000;
    private static final int CLIENT_COUNT = 16;
    static final int PREFILL_CLIENT_COUNT = 64;
    private static final int MIN_PREFILL_OBJECT_COUNT = 2000;
    private static final int LIST_CLIENT_COUNT = 4;
    private static final int PAGE_SIZE = 500;
    private static final int FULL_LIST_ATTEMPTS = 3;
    private static final int SMALL_FANOUT_WATCHER_COUNT = 100;
    private static final Duration BULK_OPERATION_TIMEOUT = Duration.ofMinutes(5);
    private static final long TIMEOUT_PER_CREATE_MILLIS = 2;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final String TABLE_MEDIA_TYPE = "application/json;as=Table;v=v1;g=meta.k8s.io";
    private static final String PROTOBUF_MEDIA_TYPE = "application/vnd.kubernetes.protobuf";
    private static final Duration LATENCY_PROBE_INTERVAL = Duration.ofMillis(5);

    private final LoadTarget target;
    private final BenchOptions options;
    private final int objectCount;
    private final InterleavedLoadScheduler loadScheduler;
    private final PrintStream progress;
    private final LongSupplier liveHeapBytes;
    private final SampleObjects samples;
    private final String collectionPath;
    private final String watchPath;
    private final String[] resourceVersions = new String[CLIENT_COUNT];
    private final AtomicInteger createdCount = new AtomicInteger();
    private final AtomicInteger payloadCounter = new AtomicInteger();
    private final AtomicInteger eventCounter = new AtomicInteger();
    private final BenchResults results = new BenchResults();
    private final BenchResults resultsBeforePrefill = new BenchResults();
    private final CelValidationBench celBench;

    /**
     * @param objectCount the number of objects to create before measuring lists
     * @param liveHeapBytes supplies the server's live heap in bytes, or 0 if it is unknown
     */
    BenchSuite(
            LoadTarget target,
            SampleObjects samples,
            BenchOptions options,
            int objectCount,
            InterleavedLoadScheduler loadScheduler,
            PrintStream progress,
            LongSupplier liveHeapBytes) {
        this.liveHeapBytes = liveHeapBytes;
        this.objectCount = objectCount;
        this.target = target;
        this.options = options;
        this.loadScheduler = loadScheduler;
        this.progress = progress;
        this.samples = samples;
        this.collectionPath = samples.collectionPath();
        this.watchPath = samples.watchPath();
        this.celBench = new CelValidationBench(target, samples);
    }

    void run() {
        logProgress("preparing");
        loadScheduler.run(() -> {
            samples.createPrerequisites(target);
            prefillStore(SEED_OBJECT_COUNT);
        });
        measureReads();
        measureWrites();
        measureWatch(Measurement.WATCH_EMPTY_CPU);
        measureUpdates();
        measureCostAsStoreGrows();
        measureLists();
        measureCelRules();
        measureWatches();
        putIfMeasured(Measurement.MEMORY_LOADED, target.usage().residentBytes() / 1e6);
    }

    /**
     * Measures a server's first load. It runs in a single time slice, or the JIT compiler would catch up during the
     * peer's.
     */
    void runColdStart() {
        logProgress("create, 1 client and then 16");
        Duration time = options.measurementTime().multipliedBy(4).dividedBy(5);
        loadScheduler.run(() -> {
            samples.createPrerequisites(target);
            results.put(
                    Measurement.CREATE_COLD_1,
                    ClosedLoopLoad.run(target.usage(), 1, time, client -> createNextObject())
                            .requestsPerSecond());
            results.put(
                    Measurement.CREATE_COLD_16,
                    ClosedLoopLoad.run(target.usage(), CLIENT_COUNT, time, client -> createNextObject())
                            .requestsPerSecond());
        });
    }

    /** Returns the results so far. */
    BenchResults results() {
        return results;
    }

    /**
     * Returns the GET and create results from before the server was filled; empty if it already had half of its objects
     * then.
     */
    BenchResults resultsBeforePrefill() {
        return resultsBeforePrefill;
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
    String deleteCreatedObjects() {
        Instant end = Instant.now().plus(BULK_OPERATION_TIMEOUT);
        List<String> left = new ArrayList<>();
        for (String each : Stream.concat(Stream.of(collectionPath, watchPath), celBench.collectionPaths())
                .toList()) {
            if (!deleteWithRetry(each, end)) {
                left.add(each);
            }
        }
        for (String object : Stream.concat(celBench.crdPaths(), samples.prerequisitePaths().stream())
                .toList()) {
            if (!deleteWithRetry(object, Instant.now().plus(LoadTarget.TIMEOUT))) {
                left.add(object);
            }
        }
        return String.join(", ", left);
    }

    private boolean deleteWithRetry(String path, Instant end) {
        while (Instant.now().isBefore(end)) {
            try {
                Integer code = target.delete(path).block(BULK_OPERATION_TIMEOUT);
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
        loadScheduler.runLoad(
                target.usage(), CLIENT_COUNT, options.measurementTime(), client -> getRandomObject(SEED_OBJECT_COUNT));
        LoadResult get = loadScheduler.runLoad(
                target.usage(), CLIENT_COUNT, options.measurementTime(), client -> getRandomObject(SEED_OBJECT_COUNT));
        results.put(Measurement.GET_RATE, get.requestsPerSecond());
        putIfMeasured(Measurement.GET_CPU, get.requestsPerCpuSecond());
        results.put(Measurement.GET_P50, get.percentileMillis(0.5));
        results.put(Measurement.GET_P99, get.percentileMillis(0.99));
        logProgress("consistent GET over HTTP/2");
        loadScheduler.runLoad(
                target.usage(), CLIENT_COUNT, options.measurementTime().dividedBy(2), client -> getOverHttp2());
        LoadResult http2 = loadScheduler.runLoad(
                target.usage(), CLIENT_COUNT, options.measurementTime(), client -> getOverHttp2());
        results.put(Measurement.GET_HTTP2_RATE, http2.requestsPerSecond());
        putIfMeasured(Measurement.GET_HTTP2_CPU, http2.requestsPerCpuSecond());
    }

    private void measureWrites() {
        logProgress("create, 16 clients");
        loadScheduler.runLoad(
                target.usage(), CLIENT_COUNT, options.measurementTime().dividedBy(2), client -> createNextObject());
        LoadResult many = loadScheduler.runLoad(
                target.usage(), CLIENT_COUNT, options.measurementTime(), client -> createNextObject());
        results.put(Measurement.CREATE_16, many.requestsPerSecond());
        putIfMeasured(Measurement.CREATE_CPU, many.requestsPerCpuSecond());
        logProgress("create, 1 client");
        results.put(
                Measurement.CREATE_1,
                loadScheduler
                        .runLoad(target.usage(), 1, options.measurementTime(), client -> createNextObject())
                        .requestsPerSecond());
    }

    /** Measures both kinds of update, with each client repeatedly changing its own object. */
    private void measureUpdates() {
        for (int client = 0; client < CLIENT_COUNT; client++) {
            target.create(collectionPath, samples.objectJson("updated-" + client))
                    .block(LoadTarget.TIMEOUT);
            byte[] stored = target.get(collectionPath + "/updated-" + client).block(LoadTarget.TIMEOUT);
            resourceVersions[client] = stored == null ? "" : MetadataScanner.objectResourceVersion(stored);
        }
        logProgress("update, 16 clients");
        loadScheduler.runLoad(
                target.usage(), CLIENT_COUNT, options.measurementTime().dividedBy(2), this::updateObjectOfClient);
        LoadResult updates = loadScheduler.runLoad(
                target.usage(), CLIENT_COUNT, options.measurementTime(), this::updateObjectOfClient);
        results.put(Measurement.UPDATE_16, updates.requestsPerSecond());
        putIfMeasured(Measurement.UPDATE_CPU, updates.requestsPerCpuSecond());
        logProgress("server-side apply, 16 clients");
        loadScheduler.runLoad(
                target.usage(), CLIENT_COUNT, options.measurementTime().dividedBy(2), this::applyObjectOfClient);
        LoadResult applies = loadScheduler.runLoad(
                target.usage(), CLIENT_COUNT, options.measurementTime(), this::applyObjectOfClient);
        results.put(Measurement.APPLY_16, applies.requestsPerSecond());
        putIfMeasured(Measurement.APPLY_CPU, applies.requestsPerCpuSecond());
    }

    private Mono<Void> updateObjectOfClient(int client) {
        return Mono.defer(() -> {
            String name = "updated-" + client;
            return target.update(
                            collectionPath + "/" + name,
                            samples.objectJson(name, payloadCounter.getAndIncrement(), resourceVersions[client]))
                    .doOnNext(stored -> resourceVersions[client] = MetadataScanner.objectResourceVersion(stored))
                    .then();
        });
    }

    private Mono<Void> applyObjectOfClient(int client) {
        return Mono.defer(() -> {
            String name = "applied-" + client;
            return target.apply(
                    collectionPath + "/" + name + "?fieldManager=bench",
                    samples.objectJson(name, payloadCounter.getAndIncrement(), ""));
        });
    }

    private void measureCostAsStoreGrows() {
        // one turn, because the condition differs between servers
        loadScheduler.run(() -> {
            if (objectCount > 2 * createdCount.get()) {
                InterleavedLoadScheduler alone = new InterleavedLoadScheduler(1);
                putCpuCosts(resultsBeforePrefill, createdCount.get(), measureRandomGets(alone), measureCreates(alone));
            }
        });
        // a fast server already has most objects, and a short fill would mostly measure warm-up
        int missing = Math.max(Math.max(MIN_PREFILL_OBJECT_COUNT, objectCount / 2), objectCount - createdCount.get());
        logProgress("create, 64 clients, until there are " + (createdCount.get() + missing) + " objects");
        loadScheduler.run(() -> {
            long heapBefore = liveHeapBytes.getAsLong();
            long filling = System.nanoTime();
            prefillStore(missing);
            results.put(Measurement.CREATE_64, missing * 1e9 / (System.nanoTime() - filling));
            putIfMeasured(Measurement.HEAP_PER_OBJECT, (double) (liveHeapBytes.getAsLong() - heapBefore) / missing);
        });
        int all = createdCount.get();
        LoadResult get = measureRandomGets(loadScheduler);
        results.put(Measurement.GET_FULL_RATE, get.requestsPerSecond());
        putIfMeasured(Measurement.GET_FULL_CPU, get.requestsPerCpuSecond());
        LoadResult create = measureCreates(loadScheduler);
        putCpuCosts(results, all, get, create);
        results.put(Measurement.CREATE_FULL_16, create.requestsPerSecond());
        putIfMeasured(Measurement.CREATE_FULL_CPU, create.requestsPerCpuSecond());
        results.put(
                Measurement.CREATE_FULL_1,
                loadScheduler
                        .runLoad(target.usage(), 1, options.measurementTime(), client -> createNextObject())
                        .requestsPerSecond());
        measureWatch(Measurement.WATCH_FULL_CPU);
    }

    private LoadResult measureRandomGets(InterleavedLoadScheduler loadScheduler) {
        int all = createdCount.get();
        logProgress("consistent GET and create among " + all + " objects");
        loadScheduler.runLoad(target.usage(), CLIENT_COUNT, options.measurementTime(), client -> getRandomObject(all));
        return loadScheduler.runLoad(
                target.usage(), CLIENT_COUNT, options.measurementTime(), client -> getRandomObject(all));
    }

    private LoadResult measureCreates(InterleavedLoadScheduler loadScheduler) {
        return loadScheduler.runLoad(
                target.usage(), CLIENT_COUNT, options.measurementTime(), client -> createNextObject());
    }

    private static void putCpuCosts(BenchResults targetResults, int stored, LoadResult get, LoadResult create) {
        targetResults.put(Measurement.GET_COST, 1e6 / get.requestsPerCpuSecond());
        targetResults.put(Measurement.CREATE_COST, 1e6 / create.requestsPerCpuSecond());
        targetResults.put(Measurement.STORED_OBJECTS, stored);
    }

    private void measureLists() {
        logProgress("LIST 500 per page");
        String[] continueTokens = new String[LIST_CLIENT_COUNT];
        Arrays.fill(continueTokens, "");
        LoadResult pages = loadScheduler.runLoad(
                target.usage(),
                LIST_CLIENT_COUNT,
                options.measurementTime(),
                client -> fetchNextPage(continueTokens, client));
        results.put(Measurement.LIST_PAGES, pages.requestsPerSecond());
        putIfMeasured(Measurement.LIST_PAGES_CPU, pages.requestsPerCpuSecond());
        loadScheduler.run(this::measureFullLists);
    }

    private void measureFullLists() {
        logProgress("LIST of " + createdCount.get() + " objects");
        AtomicLong bytes = new AtomicLong();
        results.put(
                Measurement.LIST_ALL,
                measureFastestListMillis(target.getBodyLength(collectionPath).doOnNext(bytes::set)));
        results.put(Measurement.LIST_SIZE, bytes.get() / 1e6);
        measureListWithMediaType(TABLE_MEDIA_TYPE, Measurement.LIST_TABLE, Measurement.LIST_TABLE_STALL);
        if (!samples.usesCustomResources()) {
            measureListWithMediaType(PROTOBUF_MEDIA_TYPE, Measurement.LIST_PROTOBUF, Measurement.LIST_PROTOBUF_STALL);
        }
    }

    /** Measures full lists in another encoding, while another client gets single objects. */
    private void measureListWithMediaType(String mediaType, Measurement time, Measurement maxWait) {
        logProgress("LIST as " + mediaType);
        AtomicLong maxLatency = new AtomicLong();
        Disposable bystander = Mono.defer(() -> {
                    long sentAt = System.nanoTime();
                    return getRandomObject(SEED_OBJECT_COUNT)
                            .doFinally(end -> maxLatency.accumulateAndGet(System.nanoTime() - sentAt, Math::max));
                })
                .then(Mono.delay(LATENCY_PROBE_INTERVAL))
                .repeat()
                .subscribe();
        try {
            results.put(time, measureFastestListMillis(target.getBodyLength(collectionPath, mediaType)));
        } finally {
            bystander.dispose();
        }
        results.put(maxWait, maxLatency.get() / 1e6);
    }

    /** Returns the best time of a few attempts, in milliseconds. */
    private static double measureFastestListMillis(Mono<Long> list) {
        long best = Long.MAX_VALUE;
        for (int i = 0; i < FULL_LIST_ATTEMPTS; i++) {
            long start = System.nanoTime();
            list.block(BULK_OPERATION_TIMEOUT);
            best = Math.min(best, System.nanoTime() - start);
        }
        return best / 1e6;
    }

    private void measureCelRules() {
        logProgress("create with CEL rules");
        loadScheduler.run(() -> celBench.run(results, CLIENT_COUNT, options.measurementTime()));
    }

    private void measureWatches() {
        logProgress("watch, " + options.watcherCount() + " connections");
        WatchFanoutResults.addTo(results, measureWatch(options.watcherCount(), options.measurementTime()));
    }

    /** Measures only the CPU cost of a small fan-out on a changing object. */
    private void measureWatch(Measurement cpuPerDelivery) {
        measureWatch(SMALL_FANOUT_WATCHER_COUNT, options.measurementTime().dividedBy(4));
        putIfMeasured(
                cpuPerDelivery,
                measureWatch(
                                SMALL_FANOUT_WATCHER_COUNT,
                                options.measurementTime().dividedBy(2))
                        .cpuMicrosPerDelivery());
    }

    /** Watches from the current resourceVersion, like a client after a list. */
    private WatchFanoutBench.Result measureWatch(int watchers, Duration time) {
        byte[] list = target.get(watchPath + "?limit=1").block(LoadTarget.TIMEOUT);
        String version = list == null ? "" : MetadataScanner.listResourceVersion(list);
        return loadScheduler.runExclusively(() -> WatchFanoutBench.run(
                target,
                watchPath + "?watch=true&resourceVersion=" + version,
                watchers,
                time,
                event -> Mono.defer(() -> target.create(
                        watchPath, samples.watchedObjectJson("event-" + eventCounter.getAndIncrement())))));
    }

    private void prefillStore(int count) {
        Flux.range(0, count)
                .flatMap(i -> createNextObject(), PREFILL_CLIENT_COUNT)
                .blockLast(BULK_OPERATION_TIMEOUT.plusMillis(count * TIMEOUT_PER_CREATE_MILLIS));
    }

    private Mono<byte[]> getRandomObject(int objects) {
        return target.get(
                collectionPath + "/" + objectName(ThreadLocalRandom.current().nextInt(objects)));
    }

    private Mono<byte[]> getOverHttp2() {
        return target.getOverHttp2(
                collectionPath + "/" + objectName(ThreadLocalRandom.current().nextInt(SEED_OBJECT_COUNT)));
    }

    private Mono<Void> createNextObject() {
        return Mono.defer(
                () -> target.create(collectionPath, samples.objectJson(objectName(createdCount.getAndIncrement()))));
    }

    private Mono<Void> fetchNextPage(String[] continueTokens, int lister) {
        return Mono.defer(() -> target.get(collectionPath + "?limit=" + PAGE_SIZE
                                + (continueTokens[lister].isEmpty() ? "" : "&continue=" + continueTokens[lister]))
                        .doOnNext(page -> continueTokens[lister] = MetadataScanner.continueToken(page)))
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

    private static String objectName(int number) {
        return "object-%07d".formatted(number);
    }
}
