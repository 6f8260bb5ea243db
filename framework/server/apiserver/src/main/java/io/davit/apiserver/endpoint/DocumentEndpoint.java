package io.davit.apiserver.endpoint;

import io.davit.apiserver.account.OpenIdMetadata;
import io.davit.apiserver.aggregation.ApiServiceAvailabilityController;
import io.davit.apiserver.discovery.Discovery;
import io.davit.apiserver.discovery.DiscoveryHandler;
import io.davit.apiserver.discovery.DocumentResponse;
import io.davit.apiserver.discovery.Health;
import io.davit.apiserver.discovery.OpenApiHandler;
import io.davit.apiserver.metrics.Exposition;
import io.davit.apiserver.metrics.RequestMeters;
import io.davit.apiserver.status.Statuses;
import io.davit.apiserver.threads.WorkerPools;
import io.davit.kinds.ResourceDefinition;
import io.davit.kinds.openapi.OpenApi;
import io.davit.kinds.openapi.OpenApiDocument;
import io.davit.registry.resource.Catalog;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.server.reactive.ServerHttpResponse;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import tools.jackson.databind.JsonNode;

/** Serves non-resource paths: discovery, OpenAPI, version, health and metrics. */
final class DocumentEndpoint {

    /** The paths that the root lists in addition to discovery. */
    static final List<String> NON_DISCOVERY_PATHS = List.of(
            OpenIdMetadata.CONFIGURATION_PATH,
            "/healthz",
            "/livez",
            "/metrics",
            "/metrics/slis",
            OpenIdMetadata.JWKS_PATH,
            "/readyz",
            "/version",
            "/openapi/v2",
            "/openapi/v3");

    private final Scheduler documentScheduler = Schedulers.fromExecutor(WorkerPools.LONG_TASK_EXECUTOR);
    private final Scheduler healthScheduler = Schedulers.fromExecutor(Executors.newVirtualThreadPerTaskExecutor());
    private final Catalog catalog;
    private final Predicate<ResourceDefinition> isServed;
    private final Health health;
    private final ApiServiceAvailabilityController apiServiceController;
    private final OpenIdMetadata openIdMetadata;
    private final Exposition metrics;
    private final Clock clock = Clock.systemUTC();
    private volatile @Nullable CachedDocuments cachedDocuments;
    private volatile @Nullable MergedOpenApi mergedOpenApi;

    DocumentEndpoint(
            Catalog catalog,
            Predicate<ResourceDefinition> isServed,
            ApiServiceAvailabilityController apiServiceController,
            OpenIdMetadata openIdMetadata,
            Health health,
            Exposition metrics) {
        this.catalog = catalog;
        this.isServed = isServed;
        this.apiServiceController = apiServiceController;
        this.openIdMetadata = openIdMetadata;
        this.health = health;
        this.metrics = metrics;
    }

    Mono<Void> handle(ApiRequest request) {
        String path = request.info().path();
        if (NON_DISCOVERY_PATHS.contains(path)) {
            request.observation().begin(RequestMeters.ofPath(path));
        }
        if (Health.isHealthPath(path)) {
            return Mono.defer(() -> serveHealth(request, path)).subscribeOn(healthScheduler);
        }
        if (Exposition.PATHS.contains(path)) {
            return Mono.defer(() -> send(request, metrics.document(path, request.header(HttpHeaders.ACCEPT))))
                    .subscribeOn(documentScheduler);
        }
        return isCached(path)
                ? serveDocument(request, path)
                : Mono.defer(() -> serveDocument(request, path)).subscribeOn(documentScheduler);
    }

    private Mono<Void> serveHealth(ApiRequest request, String path) {
        DocumentResponse document = health.answer(path, request.query());
        return document == null ? serveDocument(request, path) : send(request, document);
    }

    /** Returns whether the response only needs a lookup. */
    private boolean isCached(String path) {
        CachedDocuments cached = cachedDocuments;
        return cached != null && cached.isCurrent(catalog, apiServiceController) && !path.startsWith("/openapi");
    }

    private Mono<Void> serveDocument(ApiRequest request, String path) {
        CachedDocuments existing = currentDocuments();
        String accept = request.header(HttpHeaders.ACCEPT);
        String ifNoneMatch = request.header(HttpHeaders.IF_NONE_MATCH);
        DocumentResponse document = path.equals(OpenApiHandler.V2_PATH)
                ? OpenApiHandler.serveV2(mergedOpenApiV2(existing), accept, ifNoneMatch)
                : OpenApiHandler.handle(
                        existing.openApi,
                        apiServiceController.openApiV3Urls(),
                        path,
                        request.query(),
                        accept,
                        ifNoneMatch,
                        clock.instant());
        if (document == null) {
            document = openIdMetadata.handle(
                    request.method(), path, request.negotiation(), request.header(HttpHeaders.HOST));
        }
        if (document == null) {
            document = existing.discovery.handle(
                    request.method(),
                    path,
                    request.negotiation(),
                    request.header(HttpHeaders.HOST),
                    request.header(HttpHeaders.IF_NONE_MATCH));
        }
        return document == null ? respondNotFound(request) : send(request, document);
    }

    /** Returns the OpenAPI v2 document, merged with those of extension servers. */
    private OpenApiDocument mergedOpenApiV2(CachedDocuments existing) {
        List<JsonNode> extensionDocuments = apiServiceController.openApiV2Documents();
        if (extensionDocuments.isEmpty()) {
            return existing.openApi.v2Document();
        }
        MergedOpenApi cached = mergedOpenApi;
        if (cached == null || !cached.source().equals(existing)) {
            cached = new MergedOpenApi(existing, existing.openApi.v2Document().mergedWith(extensionDocuments));
            mergedOpenApi = cached;
        }
        return cached.document();
    }

    private record MergedOpenApi(CachedDocuments source, OpenApiDocument document) {}

    /** Responds to a request for an unknown path. */
    Mono<Void> respondNotFound(ApiRequest request) {
        request.exchange().getResponse().getHeaders().set("X-Content-Type-Options", "nosniff");
        return Responses.writeText(request, 404, Statuses.PAGE_NOT_FOUND_BODY);
    }

    private static Mono<Void> send(ApiRequest request, DocumentResponse document) {
        HttpHeaders headers = request.exchange().getResponse().getHeaders();
        if (document.contentType().isEmpty()) {
            ServerHttpResponse response = request.exchange().getResponse();
            response.setStatusCode(HttpStatusCode.valueOf(document.code()));
            headers.setContentLength(document.body().length);
            headers.setCacheControl("no-cache, private");
            document.headers().forEach(headers::set);
            return response.setComplete();
        }
        Mono<Void> sent = Responses.writeBytes(request, document.code(), document.contentType(), document.body());
        document.headers().forEach(headers::set);
        return sent;
    }

    /** Returns the documents for the currently served resources. */
    private synchronized CachedDocuments currentDocuments() {
        CachedDocuments cached = cachedDocuments;
        if (cached == null || !cached.isCurrent(catalog, apiServiceController)) {
            long generation = catalog.generation();
            long apiServicesGeneration = apiServiceController.generation();
            List<ResourceDefinition> served =
                    catalog.definitions().stream().filter(isServed).toList();
            cached = new CachedDocuments(
                    generation,
                    apiServicesGeneration,
                    new DiscoveryHandler(
                            Discovery.of(served, apiServiceController.aggregatedVersions()), NON_DISCOVERY_PATHS),
                    cached == null ? OpenApi.of(served) : cached.openApi.withResources(served));
            cachedDocuments = cached;
        }
        return cached;
    }

    private record CachedDocuments(
            long generation, long apiServicesGeneration, DiscoveryHandler discovery, OpenApi openApi) {

        boolean isCurrent(Catalog catalog, ApiServiceAvailabilityController extensions) {
            return generation == catalog.generation() && apiServicesGeneration == extensions.generation();
        }
    }
}
