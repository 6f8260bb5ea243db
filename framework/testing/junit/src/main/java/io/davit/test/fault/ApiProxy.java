package io.davit.test.fault;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A fault-injecting proxy between an operator process and the API server, which works with any client library.
 *
 * <p>After the process crashes, its requests are not forwarded and get no response. The next process gets a new proxy.
 */
public final class ApiProxy implements AutoCloseable {

    /** The name suffix of the Secret that encrypts an operator's external state. It belongs to the installation, not to a run. */
    public static final String STATE_KEY = "-state-key";

    /** Hop-by-hop headers and credentials, which are not forwarded. */
    private static final Set<String> HOP_BY_HOP_HEADERS = Set.of(
            "accept-encoding",
            "authorization",
            "connection",
            "content-length",
            "expect",
            "host",
            "http2-settings",
            "keep-alive",
            "transfer-encoding",
            "upgrade",
            ":status");

    private static final Pattern WATCH_QUERY_PATTERN = Pattern.compile("(.*&)?watch=(true|1)(&.*)?");

    /** How long the operator must be inactive before delayed watch events are released. */
    private static final Duration EVENT_RELEASE_DELAY = Duration.ofMillis(40);

    /** The same for an operator that is busy, which may be slow or may be waiting for those events. */
    private static final Duration MAX_EVENT_RELEASE_DELAY = Duration.ofSeconds(1);

    /** How long the operator must be inactive to count as idle. */
    private static final Duration IDLE_THRESHOLD = Duration.ofMillis(8);

    /** A slower response indicates a JVM pause, and does not predict the next one. */
    private static final Duration MAX_LATENCY = Duration.ofMillis(100);

    static {
        // Otherwise the events of a watch wait for the acknowledgement of the one before.
        System.setProperty("sun.net.httpserver.nodelay", "true");
    }

    private final ApiServer server;
    private final String testNamespace;
    private final WriteRequestParser writeParser;
    private final HttpServer httpServer;
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final OpenWatches openWatches = new OpenWatches(this::recordActivity);
    private final AtomicInteger inFlightRequestCount = new AtomicInteger();
    private final CountDownLatch closedLatch = new CountDownLatch(1);
    private volatile FaultPlan plan;
    private volatile RunObserver observer;
    private volatile long lastActivityNanos = System.nanoTime();
    private volatile long latencyNanos;
    private volatile boolean delaysEvents;
    private volatile boolean crashed;

    /**
     * The bearer token that the proxy requires, so that other local processes cannot use the operator's permissions.
     */
    private final String token = UUID.randomUUID().toString();

    /**
     * @param testNamespace the run's namespace
     */
    public ApiProxy(ApiServer server, String testNamespace, FaultPlan plan, RunObserver observer) {
        this.server = server;
        this.testNamespace = testNamespace;
        this.writeParser = new WriteRequestParser(server.kindResolver(), testNamespace);
        this.plan = plan;
        this.observer = observer;
        try {
            httpServer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        httpServer.setExecutor(executor);
        httpServer.createContext("/", this::handle);
        httpServer.start();
    }

    /** @param onCrash called once, when the plan crashes the process */
    public ApiProxy(ApiServer server, String testNamespace, FaultPlan plan, Runnable onCrash) {
        this(server, testNamespace, plan, crashObserver(onCrash));
    }

    private static RunObserver crashObserver(Runnable onCrash) {
        return new RunObserver() {
            @Override
            public void died() {
                onCrash.run();
            }
        };
    }

    /** Switches to a run that observes only the crash. */
    public void follow(FaultPlan plan, Runnable onCrash) {
        follow(plan, crashObserver(onCrash));
    }

    /** Switches to another run in the same namespace. Call only while the operator is idle. */
    public void follow(FaultPlan plan, RunObserver observer) {
        this.plan = plan;
        this.observer = observer;
    }

    /** Returns the URL that the operator uses as its API server. */
    public String url() {
        return "http://127.0.0.1:" + httpServer.getAddress().getPort();
    }

    /** Returns the operator's bearer token for the proxy. */
    public String token() {
        return token;
    }

    /**
     * Returns whether the operator has no request in flight and no events are held back.
     *
     * @param handledRevisions the last {@code resourceVersion} handled by each watch of Davit's runtime. If the operator has no
     *     other watches and none is behind, no event is in flight, however slow the machine is.
     */
    public boolean isIdle(LongStream handledRevisions) {
        boolean upToDate = Arrays.equals(handledRevisions.sorted().toArray(), openWatches.deliveredRevisions());
        return !delaysEvents && isIdleFor(upToDate ? IDLE_THRESHOLD : adjustForLatency(IDLE_THRESHOLD));
    }

    /** Returns whether there has been no request or event for the given time. */
    private boolean isIdleFor(Duration time) {
        return inFlightRequestCount.get() == 0 && System.nanoTime() - lastActivityNanos > time.toNanos();
    }

    /** Extends the time if responses are slow, because watch events are then late too. */
    private Duration adjustForLatency(Duration time) {
        return Duration.ofNanos(Math.max(time.toNanos(), 3 * latencyNanos));
    }

    /** Returns whether this version of an object has been delivered to the operator, if it watches the entire kind. */
    public boolean hasTold(String apiVersion, String kind, String resourceVersion) {
        return openWatches.allDeliveredUpTo(apiVersion + "/" + kind, Long.parseLong(resourceVersion));
    }

    /** Returns whether the operator process has crashed. */
    public boolean isDead() {
        return crashed;
    }

    @Override
    public void close() {
        crashed = true;
        openWatches.dropSilently();
        closedLatch.countDown();
        httpServer.stop(0);
        executor.shutdownNow();
    }

    /** Makes an external call of the process, or injects the planned fault at it. A crashed process makes no more calls. */
    public @Nullable Object call(String method, Key resource, Callable<@Nullable Object> call) throws Exception {
        blockIfCrashed();
        Fault fault = plan.onWrite(Write.forExternalCall(method, resource, testNamespace));
        if (fault == Fault.DEATH_BEFORE_CALL) {
            crash();
            blockIfCrashed();
        } else if (fault == Fault.FAILED_CALL) {
            throw new ConnectException("Connection refused (injected fault)");
        }
        RunObserver current = observer;
        current.callStarted();
        Object result;
        try {
            result = call.call();
        } finally {
            current.callEnded();
            if (fault == Fault.DEATH_AFTER_CALL) {
                crash();
            }
        }
        blockIfCrashed();
        if (fault == Fault.LOST_RESULT) {
            throw new SocketTimeoutException("Read timed out (injected fault)");
        }
        return result;
    }

    /** Blocks a crashed process until it is closed, and then throws the exception that the runtime does not log. */
    private void blockIfCrashed() {
        if (crashed) {
            try {
                closedLatch.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            throw new NotLeadingException();
        }
    }

    private void handle(HttpExchange exchange) throws IOException {
        if (crashed) {
            return;
        }
        try {
            if (!("Bearer " + token).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
                sendErrorStatus(exchange, 401, "Unauthorized", "Unauthorized");
                return;
            }
            byte[] body = exchange.getRequestBody().readAllBytes();
            String query = Objects.toString(exchange.getRequestURI().getQuery(), "");
            if (WATCH_QUERY_PATTERN.matcher(query).matches()) {
                proxyWatch(exchange);
            } else {
                long startTime = System.nanoTime();
                inFlightRequestCount.incrementAndGet();
                try {
                    proxyRequest(exchange, body);
                } finally {
                    recordActivity();
                    latencyNanos =
                            Math.max(Math.min(lastActivityNanos - startTime, MAX_LATENCY.toNanos()), latencyNanos / 2);
                    inFlightRequestCount.decrementAndGet();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            if (!crashed) {
                exchange.close();
            }
        }
    }

    private void recordActivity() {
        lastActivityNanos = System.nanoTime();
    }

    private void proxyRequest(HttpExchange exchange, byte[] body) throws IOException, InterruptedException {
        UnreadableObject neighbor = findUnreadableObjectFor(exchange);
        if (neighbor != null && !isCollectionRequest(exchange)) {
            sendResponse(
                    exchange,
                    200,
                    Map.of("Content-Type", List.of("application/json")),
                    neighbor.respond(body, testNamespace));
            return;
        }
        Write write = writeParser.parse(
                exchange.getRequestMethod(),
                exchange.getRequestURI(),
                exchange.getRequestHeaders().getFirst("Content-Type"),
                body);
        Fault fault = write == null ? null : plan.onWrite(write);
        if (fault == Fault.DEATH_BEFORE) {
            crash();
            return;
        }
        if (fault == Fault.CONFLICT) {
            sendErrorStatus(
                    exchange,
                    409,
                    "Conflict",
                    Objects.requireNonNull(write)
                            + " cannot be fulfilled: the object has been modified; please apply your changes to the latest version and try again");
            return;
        }
        disruptWatches(fault, exchange.getRequestURI());
        if (crashed) {
            return;
        }
        HttpResponse<byte[]> response = forward(exchange, body, BodyHandlers.ofByteArray());
        if (write != null && response.statusCode() < 300) {
            Write created = writeParser.withCreatedName(write, response.body());
            plan.recordCompleted(created);
            observer.wrote(created, response.body());
        }
        if (fault == Fault.DEATH_AFTER) {
            crash();
        } else if (fault == Fault.LOST_ANSWER) {
            sendErrorStatus(exchange, 504, "Timeout", "Timeout: request did not complete within the allotted timeout");
        } else if (!crashed) {
            boolean isList = exchange.getRequestMethod().equals("GET") && response.statusCode() == 200;
            sendResponse(
                    exchange,
                    response.statusCode(),
                    response.headers().map(),
                    neighbor != null && isList
                            ? neighbor.addToListResponse(response.body(), testNamespace)
                            : response.body());
        }
    }

    /** The unreadable object of this run, if the request concerns it. */
    private @Nullable UnreadableObject findUnreadableObjectFor(HttpExchange exchange) {
        UnreadableObject neighbor = plan.unreadableObject();
        ApiPath path = ApiPath.parse(exchange.getRequestURI().getPath());
        return neighbor != null
                        && path != null
                        && requestsFullObjects(exchange)
                        && neighbor.matchesRequest(path, kindOf(exchange.getRequestURI()), testNamespace)
                ? neighbor
                : null;
    }

    /**
     * Returns whether the request is for full objects, rather than for metadata only, for one object by field selector,
     * or for a later page.
     */
    private static boolean requestsFullObjects(HttpExchange exchange) {
        String query = Objects.toString(exchange.getRequestURI().getQuery(), "");
        return !Objects.toString(exchange.getRequestHeaders().getFirst("Accept"), "")
                        .contains(";as=")
                && !query.contains("fieldSelector=")
                && !query.contains("continue=");
    }

    private static boolean isCollectionRequest(HttpExchange exchange) {
        ApiPath path = ApiPath.parse(exchange.getRequestURI().getPath());
        return path != null && path.name().isEmpty();
    }

    /** Disrupts the watches until the operator has done all that it can without new events. */
    private void disruptWatches(@Nullable Fault fault, URI written) {
        if (fault == Fault.ENDED_WATCHES) {
            openWatches.closeAll();
        } else if (fault == Fault.LATE_WATCH || fault == Fault.EXPIRED_WATCHES) {
            if (fault == Fault.LATE_WATCH) {
                openWatches.delayEvents(kindOf(written));
            } else {
                openWatches.expire();
            }
            delaysEvents = true;
            executor.execute(() -> {
                try {
                    do {
                        Thread.sleep(EVENT_RELEASE_DELAY.dividedBy(10));
                    } while (!shouldReleaseEvents());
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
                openWatches.resume();
                recordActivity();
                delaysEvents = false;
            });
        }
    }

    private boolean shouldReleaseEvents() {
        return isIdleFor(MAX_EVENT_RELEASE_DELAY)
                || (isIdleFor(adjustForLatency(EVENT_RELEASE_DELAY)) && !observer.isBusy());
    }

    private void proxyWatch(HttpExchange exchange) throws IOException, InterruptedException {
        String request = watchKey(exchange.getRequestURI());
        if (openWatches.awaitResumeAndCheckExpired(request)) {
            sendErrorStatus(exchange, 410, "Expired", "too old resource version");
            return;
        }
        HttpResponse<InputStream> response = forward(exchange, new byte[0], BodyHandlers.ofInputStream());
        if (response.statusCode() != 200) {
            sendResponse(
                    exchange,
                    response.statusCode(),
                    response.headers().map(),
                    response.body().readAllBytes());
            return;
        }
        copyHeaders(response.headers().map(), exchange.getResponseHeaders());
        exchange.sendResponseHeaders(200, 0);
        if (requestsFullObjects(exchange)) {
            plan.recordWatch(kindOf(exchange.getRequestURI()));
        }
        UnreadableObject neighbor = findUnreadableObjectFor(exchange);
        if (neighbor != null) {
            exchange.getResponseBody()
                    .write(neighbor.watchEvent(startResourceVersion(exchange.getRequestURI()), testNamespace));
        }
        openWatches.forward(
                exchange,
                kindOf(exchange.getRequestURI()),
                request,
                startResourceVersion(exchange.getRequestURI()),
                response.body());
    }

    /** Identifies a watch's objects, regardless of its starting {@code resourceVersion}. */
    private static String watchKey(URI uri) {
        return Stream.of(uri.getPath() + "&" + uri.getRawQuery())
                .flatMap(all -> Stream.of(all.split("&")))
                .filter(part -> part.startsWith("/") || part.contains("Selector="))
                .collect(Collectors.joining("&"));
    }

    private static long startResourceVersion(URI uri) {
        return Stream.of(uri.getRawQuery().split("&"))
                .filter(part -> part.matches("resourceVersion=\\d{1,18}"))
                .mapToLong(part -> Long.parseLong(part.substring(part.indexOf('=') + 1)))
                .findFirst()
                .orElse(0);
    }

    private String kindOf(URI uri) {
        ApiPath path = ApiPath.parse(uri.getPath());
        return path == null
                ? uri.getPath()
                : path.apiVersion() + "/" + server.kindResolver().kindFor(path.apiVersion(), path.resource());
    }

    private void crash() {
        synchronized (this) {
            if (crashed) {
                return;
            }
            crashed = true;
        }
        openWatches.dropSilently();
        observer.died();
    }

    private <T> HttpResponse<T> forward(HttpExchange exchange, byte[] body, BodyHandler<T> handler)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(server.resolve(exchange.getRequestURI()))
                .method(
                        exchange.getRequestMethod(),
                        body.length == 0 ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body));
        exchange.getRequestHeaders().forEach((name, values) -> {
            if (!HOP_BY_HOP_HEADERS.contains(name.toLowerCase(Locale.ROOT))) {
                values.forEach(value -> request.header(name, value));
            }
        });
        String authorization = server.authorizationHeader();
        if (authorization != null) {
            request.header("Authorization", authorization);
        }
        return server.client().send(request.build(), handler);
    }

    private static void sendErrorStatus(HttpExchange exchange, int code, String reason, String message)
            throws IOException {
        String status =
                "{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"metadata\":{},\"status\":\"Failure\",\"message\":\"%s\",\"reason\":\"%s\",\"code\":%d}"
                        .formatted(message, reason, code);
        sendResponse(
                exchange,
                code,
                Map.of("Content-Type", List.of("application/json")),
                status.getBytes(StandardCharsets.UTF_8));
    }

    private static void sendResponse(HttpExchange exchange, int code, Map<String, List<String>> headers, byte[] body)
            throws IOException {
        copyHeaders(headers, exchange.getResponseHeaders());
        exchange.sendResponseHeaders(code, body.length == 0 ? -1 : body.length);
        if (body.length > 0) {
            exchange.getResponseBody().write(body);
        }
        exchange.close();
    }

    private static void copyHeaders(Map<String, List<String>> from, Headers to) {
        from.forEach((name, values) -> {
            if (!HOP_BY_HOP_HEADERS.contains(name.toLowerCase(Locale.ROOT))) {
                to.put(name, values);
            }
        });
    }
}
