package io.davit.apiserver.aggregation;

import io.davit.apiserver.discovery.AggregatedVersion;
import io.davit.model.GroupVersion;
import io.davit.model.GroupVersionResource;
import io.davit.model.concurrent.Concurrently;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.registry.meta.Conditions;
import io.davit.registry.request.Caller;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.Decoded;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.retry.RetryLoop;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.watchcache.ChangeNotifier;
import io.davit.registry.webhook.WebhookCallException;
import io.davit.registry.write.Precondition;
import io.davit.registry.write.WriteOptions;
import io.davit.registry.write.Writer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Watches APIServices that reference a Service, periodically probes each for availability and discovery, and updates
 * its {@code Available} condition. Idle while there are none.
 */
public final class ApiServiceAvailabilityController implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ApiServiceAvailabilityController.class);
    private static final GroupVersionResource API_SERVICES_RESOURCE =
            new GroupVersionResource("apiregistration.k8s.io", "v1", "apiservices");

    private static final String OPENAPI_V3_PATH = "/openapi/v3";
    private static final String OPENAPI_V2_PATH = "/openapi/v2";
    private static final String AVAILABLE_CONDITION = "Available";

    /** The label of the APIServices that this server creates for its own groups. */
    private static final String AUTOMANAGED_LABEL = "kube-aggregator.kubernetes.io/automanaged";

    private static final Caller AGGREGATOR_USER = Caller.of("system:kube-aggregator", "system:masters");
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration MIN_RETRY_DELAY = Duration.ofMillis(250);
    private static final Duration MAX_RETRY_DELAY = Duration.ofSeconds(1);
    private static final int PROBE_CONCURRENCY = 16;

    private final Catalog catalog;
    private final ServedVersion apiServices;
    private final Writer writer;
    private final ExtensionClient client;
    private final Clock clock;
    private final ChangeNotifier changeSignal;
    private final RetryLoop retryLoop =
            new RetryLoop("extension-servers", this::runOnce, MIN_RETRY_DELAY, MAX_RETRY_DELAY);
    private volatile Map<GroupVersion, ExtensionServerState> statesByGroupVersion = Map.of();
    private volatile long generation;

    private ApiServiceAvailabilityController(Catalog catalog, Writer writer, ExtensionClient client, Clock clock) {
        this.catalog = catalog;
        this.apiServices = Objects.requireNonNull(catalog.find(API_SERVICES_RESOURCE), "APIServices are served");
        this.writer = writer;
        this.client = client;
        this.clock = clock;
        this.changeSignal = new ChangeNotifier(apiServices.storage().cache(), retryLoop::trigger);
    }

    public static ApiServiceAvailabilityController start(
            Catalog catalog, Writer writer, ExtensionClient client, Clock clock) {
        ApiServiceAvailabilityController controller =
                new ApiServiceAvailabilityController(catalog, writer, client, clock);
        controller.changeSignal.acknowledgeChanges();
        controller.sync();
        if (!controller.statesByGroupVersion.isEmpty()) {
            controller.retryLoop.trigger();
        }
        return controller;
    }

    /**
     * Returns the extension server for a path under {@code /apis/GROUP/VERSION} or for its OpenAPI document, or null.
     */
    public @Nullable ExtensionServer findServerForPath(String path) {
        if (statesByGroupVersion.isEmpty()) {
            return null;
        }
        boolean document = path.startsWith(OPENAPI_V3_PATH + "/");
        ExtensionServerState state = findStateForPath(document ? path.substring(OPENAPI_V3_PATH.length()) : path);
        return state == null || (document && state.openApiV3Url().isEmpty()) ? null : state.server();
    }

    private @Nullable ExtensionServerState findStateForPath(String path) {
        String[] parts = path.split("/", 5);
        return parts.length < 4 || !parts[1].equals("apis")
                ? null
                : statesByGroupVersion.get(new GroupVersion(parts[2], parts[3]));
    }

    /** Returns why a server is unavailable; empty if it is available. */
    public String unavailableReason(ExtensionServer server) {
        ExtensionServerState current = statesByGroupVersion.get(server.groupVersion());
        return current != null && current.isUnavailable()
                ? Objects.requireNonNull(current.availability()).message()
                : "";
    }

    /** Changes whenever {@link #aggregatedVersions}, {@link #openApiV3Urls} or {@link #openApiV2Documents} does. */
    public long generation() {
        return generation;
    }

    /** Returns the aggregated group versions, for discovery. */
    public List<AggregatedVersion> aggregatedVersions() {
        return statesByGroupVersion.values().stream()
                .map(each -> new AggregatedVersion(
                        each.server().groupVersion(),
                        each.server().groupPriority(),
                        each.server().versionPriority(),
                        ApiResourceListParser.parse(each.server().groupVersion(), each.resourceList()),
                        !each.isUnavailable()))
                .toList();
    }

    /** Returns the URLs of the OpenAPI v3 documents, by their names in the index. */
    public Map<String, String> openApiV3Urls() {
        Map<String, String> documents = new TreeMap<>();
        statesByGroupVersion.values().stream()
                .filter(each -> !each.openApiV3Url().isEmpty())
                .forEach(each -> documents.put(each.server().path().substring(1), each.openApiV3Url()));
        return documents;
    }

    /** Returns the extension servers' OpenAPI v2 documents, sorted by name. */
    public List<JsonNode> openApiV2Documents() {
        return statesByGroupVersion.values().stream()
                .filter(each -> !each.openApiV2().isEmpty())
                .sorted(Comparator.comparing(each -> each.server().name()))
                .map(ExtensionServerState::openApiV2)
                .toList();
    }

    @Override
    public void close() {
        retryLoop.close();
        changeSignal.close();
    }

    private boolean runOnce() {
        changeSignal.acknowledgeChanges();
        sync();
        Instant now = clock.instant();
        List<ExtensionServerState> due = statesByGroupVersion.values().stream()
                .filter(each -> !now.isBefore(each.nextProbeTime()))
                .toList();
        Concurrently.map(due, PROBE_CONCURRENCY, this::probe).forEach(this::recordProbe);
        statesByGroupVersion.values().stream()
                .map(ExtensionServerState::nextProbeTime)
                .min(Comparator.naturalOrder())
                .ifPresent(next -> retryLoop.triggerAfter(
                        Duration.between(clock.instant(), next).plusMillis(1)));
        return false;
    }

    /** Syncs with the current APIServices. A server's state is retained unless its address changes. */
    private void sync() {
        Map<GroupVersion, ExtensionServerState> current = statesByGroupVersion;
        Map<GroupVersion, ExtensionServerState> updated = new HashMap<>();
        for (CachedObject each : apiServices
                .storage()
                .cache()
                .list(apiServices.storage().prefix())
                .objects()) {
            ExtensionServer server =
                    each.labels().containsKey(AUTOMANAGED_LABEL) ? null : ExtensionServer.fromApiService(each.tree());
            if (server != null) {
                ExtensionServerState before = current.get(server.groupVersion());
                updated.put(
                        server.groupVersion(),
                        before != null && before.server().equals(server)
                                ? before
                                : ExtensionServerState.unknown(server));
            }
        }
        if (!updated.equals(current)) {
            statesByGroupVersion = Map.copyOf(updated);
            generation++;
        }
    }

    private ExtensionServerState probe(ExtensionServerState extension) {
        ExtensionServer server = extension.server();
        Availability problem = Availability.checkService(catalog, server.service());
        if (problem != null) {
            return extension.withFailure(problem, clock.instant());
        }
        String url = discoveryUrl(server);
        try {
            JsonNode resources = fetchJson(server, server.path());
            String document = fetchOpenApiV3Url(server);
            // the OpenAPI v2 document is large, so it is refetched only when something else has changed
            boolean same = !extension.isUnavailable()
                    && !extension.openApiV2().isEmpty()
                    && resources.equals(extension.resourceList())
                    && document.equals(extension.openApiV3Url());
            JsonNode defined = same ? extension.openApiV2() : fetchOpenApiV2(server);
            return extension.withSuccess(resources, document, defined, clock.instant());
        } catch (WebhookCallException | IllegalArgumentException e) {
            return extension.withFailure(
                    Availability.failedDiscoveryCheck(url, String.valueOf(e.getMessage())), clock.instant());
        }
    }

    private static String discoveryUrl(ExtensionServer server) {
        return "https://" + server.service().host() + ":" + server.service().port() + server.path();
    }

    /** Older servers have no OpenAPI v3 documents. */
    private String fetchOpenApiV3Url(ExtensionServer server) {
        try {
            return fetchJson(server, OPENAPI_V3_PATH)
                    .path("paths")
                    .path(server.path().substring(1))
                    .path("serverRelativeURL")
                    .asString("");
        } catch (WebhookCallException e) {
            LOG.debug("no OpenAPI v3 of {}: {}", server.name(), e.getMessage());
            return "";
        }
    }

    /** Extracts this version's part of the server's OpenAPI v2 document. */
    private JsonNode fetchOpenApiV2(ExtensionServer server) {
        try {
            JsonNode document = fetchJson(server, OPENAPI_V2_PATH);
            ObjectNode filtered = Json.object();
            ObjectNode paths = filtered.putObject("paths");
            document.path("paths").properties().stream()
                    .filter(each -> each.getKey().startsWith(server.path() + "/"))
                    .forEach(each -> paths.set(each.getKey(), each.getValue()));
            return paths.isEmpty() ? Json.object() : filtered.set("definitions", document.path("definitions"));
        } catch (WebhookCallException e) {
            LOG.debug("no OpenAPI v2 of {}: {}", server.name(), e.getMessage());
            return Json.object();
        }
    }

    private JsonNode fetchJson(ExtensionServer server, String path) {
        try {
            byte[] body = client.send(
                            server, AGGREGATOR_USER, ExtensionClient.Request.get(path), (response, content) -> {
                                int code = response.status().code();
                                if (code != 200) {
                                    // an unread body is never released
                                    return content.then(Mono.error(new WebhookCallException(
                                            "bad status from " + discoveryUrl(server) + ": " + code)));
                                }
                                return content.aggregate().asByteArray();
                            })
                    .blockFirst(PROBE_TIMEOUT);
            return body == null ? Json.object() : Json.parse(body);
        } catch (ApiException e) {
            throw new WebhookCallException("no JSON: " + e.getMessage());
        } catch (IllegalStateException e) {
            throw new WebhookCallException("no response within " + PROBE_TIMEOUT.toSeconds() + " seconds");
        }
    }

    private void recordProbe(ExtensionServerState state) {
        Map<GroupVersion, ExtensionServerState> updated = new HashMap<>(statesByGroupVersion);
        ExtensionServerState before = updated.put(state.server().groupVersion(), state);
        statesByGroupVersion = Map.copyOf(updated);
        if (before == null
                || before.isUnavailable() != state.isUnavailable()
                || !before.openApiV3Url().equals(state.openApiV3Url())
                || !before.openApiV2().equals(state.openApiV2())
                || !before.resourceList().equals(state.resourceList())) {
            generation++;
        }
        updateStatus(state);
    }

    private void updateStatus(ExtensionServerState extension) {
        Availability availability = Objects.requireNonNull(extension.availability());
        ResourceTarget target =
                new ResourceTarget(apiServices, "", extension.server().name(), "status");
        CachedObject existing = apiServices.storage().cache().get(target.key());
        if (existing == null || availability.equals(readAvailableCondition(existing.tree()))) {
            return;
        }
        LOG.info("extension API server {}: {}", extension.server().name(), availability.message());
        try {
            writer.update(
                    target,
                    object -> {
                        ObjectNode updated = object.deepCopy();
                        Conditions.set(
                                updated,
                                AVAILABLE_CONDITION,
                                availability.available(),
                                availability.reason(),
                                availability.message(),
                                clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
                        return Decoded.withoutErrors(updated);
                    },
                    Precondition.NONE,
                    false,
                    WriteOptions.system("kube-apiserver"));
        } catch (ApiException e) {
            LOG.debug("failed to update the status of {}, will retry: {}", target.name(), e.message());
        }
    }

    private static Availability readAvailableCondition(ObjectNode apiService) {
        JsonNode condition = Conditions.find(apiService, AVAILABLE_CONDITION);
        return new Availability(
                Conditions.isTrue(apiService, AVAILABLE_CONDITION),
                condition.path("reason").asString(""),
                condition.path("message").asString(""));
    }
}
