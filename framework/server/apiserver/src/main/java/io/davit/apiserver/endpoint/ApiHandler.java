package io.davit.apiserver.endpoint;

import io.davit.apiserver.account.OpenIdMetadata;
import io.davit.apiserver.account.ServiceAccountTokenIssuer;
import io.davit.apiserver.aggregation.ApiServiceAvailabilityController;
import io.davit.apiserver.aggregation.ExtensionClient;
import io.davit.apiserver.aggregation.ExtensionServer;
import io.davit.apiserver.application.HostedApplication;
import io.davit.apiserver.discovery.Health;
import io.davit.apiserver.local.LocalRequest;
import io.davit.apiserver.metrics.Exposition;
import io.davit.apiserver.metrics.RequestMeters;
import io.davit.apiserver.negotiation.MediaTypes;
import io.davit.apiserver.node.NodeClient;
import io.davit.apiserver.request.Query;
import io.davit.apiserver.request.RequestInfo;
import io.davit.apiserver.request.ResourcePath;
import io.davit.apiserver.request.Routing;
import io.davit.apiserver.review.ReviewEvaluator;
import io.davit.apiserver.review.TokenReviewer;
import io.davit.apiserver.status.Statuses;
import io.davit.kinds.ResourceDefinition;
import io.davit.model.GroupVersion;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.registry.Registry;
import io.davit.registry.resource.ServedVersion;
import io.davit.storage.StoreException;
import java.time.Clock;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebHandler;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** Routes authorized requests to the endpoint for their path and verb, and turns all errors into responses. */
public final class ApiHandler implements WebHandler, ApplicationListener<ContextClosedEvent>, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ApiHandler.class);

    /** A conversion review from another replica contains a whole list. */
    private static final int MAX_APPLICATION_BODY_BYTES = 64 << 20;

    private final Registry registry;
    private final @Nullable HostedApplication application;
    private final ApiServiceAvailabilityController apiServiceController;

    private final Scheduler blockingScheduler =
            Schedulers.fromExecutorService(Executors.newVirtualThreadPerTaskExecutor(), "api");
    private final ReadEndpoint readEndpoint;
    private final WatchEndpoint watchEndpoint;
    private final WriteEndpoint writeEndpoint;
    private final DocumentEndpoint documentEndpoint;
    private final ComponentStatusEndpoint componentStatuses;
    private final ConnectEndpoint connectEndpoint;
    private final SnapshotEndpoint snapshotEndpoint;
    private final ExtensionEndpoint extensionEndpoint;

    public ApiHandler(
            Registry registry,
            TokenReviewer tokens,
            ServiceAccountTokenIssuer accounts,
            ApiServiceAvailabilityController apiServiceController,
            ExtensionClient extensionClient,
            Health health,
            Exposition metrics,
            NodeClient nodes,
            @Nullable HostedApplication application,
            Clock clock) {
        this.application = application;
        this.registry = registry;
        this.apiServiceController = apiServiceController;
        this.extensionEndpoint = new ExtensionEndpoint(apiServiceController, extensionClient);
        SubresourceEndpoint subresources = new SubresourceEndpoint(registry, registry.tokenRequests(accounts), clock);
        this.readEndpoint = new ReadEndpoint(blockingScheduler, subresources, clock);
        this.watchEndpoint = new WatchEndpoint(registry.store(), clock);
        ReviewEvaluator reviews = new ReviewEvaluator(tokens, registry.authorizer(), clock);
        this.writeEndpoint = new WriteEndpoint(registry, blockingScheduler, subresources, reviews, clock);
        this.documentEndpoint = new DocumentEndpoint(
                registry.catalog(),
                this::isServed,
                apiServiceController,
                new OpenIdMetadata(accounts),
                health,
                metrics);
        this.componentStatuses = new ComponentStatusEndpoint(registry, clock);
        this.connectEndpoint = new ConnectEndpoint(registry, nodes);
        this.snapshotEndpoint = new SnapshotEndpoint(registry.store(), task -> blockingScheduler.schedule(task));
    }

    @Override
    public Mono<Void> handle(ServerWebExchange exchange) {
        return dispatch(ApiRequest.fromExchange(exchange));
    }

    private Mono<Void> dispatch(ApiRequest request) {
        try {
            return route(request).onErrorResume(failure -> respondWithError(request, failure));
        } catch (RuntimeException e) {
            return respondWithError(request, e);
        }
    }

    /** Runs first on shutdown, before the server waits for responses to complete. */
    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        watchEndpoint.endWatches();
    }

    @Override
    public void close() {
        blockingScheduler.dispose();
    }

    /** Returns whether requests for this path may be proxied to an extension server, a node or a pod. */
    public boolean isProxiedPath(String path) {
        try {
            RequestInfo info = RequestInfo.parse("GET", path, Query.EMPTY);
            return apiServiceController.findServerForPath(info.path()) != null
                    || ConnectEndpoint.SUBRESOURCES.contains(info.subresource());
        } catch (ApiException e) {
            return false; // this server rejects the request itself
        }
    }

    private Mono<Void> route(ApiRequest request) {
        RequestInfo info = request.info();
        ExtensionServer extension = apiServiceController.findServerForPath(info.path());
        if (extension != null) {
            return extensionEndpoint.forward(request, extension);
        }
        if (application != null && info.path().startsWith(HostedApplication.PATH_PREFIX)) {
            return callApplication(request, application);
        }
        ServedVersion servedVersion =
                info.resourceRequest() ? registry.catalog().find(info.groupVersionResource()) : null;
        if (servedVersion == null) {
            return info.path().equals(SnapshotEndpoint.PATH) && request.method().equals("GET")
                    ? snapshotEndpoint.streamSnapshot(request)
                    : documentEndpoint.handle(request);
        }
        if (servedVersion.definition().isCustomResource()) {
            if (servedVersion.definition().verbs().isEmpty()) {
                throw ApiException.internal("error resolving resource");
            }
            warnIfDeprecated(request, servedVersion);
            if (!Routing.checkCustomResourceRoute(info, servedVersion.definition())) {
                return documentEndpoint.respondNotFound(request);
            }
            return dispatch(request.withoutProtobuf(), servedVersion);
        }
        boolean isLocalRead = info.isReadOnly() && request.exchange().getRequest() instanceof LocalRequest;
        if (!(isLocalRead || isServed(servedVersion.definition()))
                || !checkBuiltInRoute(request, servedVersion.definition())) {
            return documentEndpoint.handle(request);
        }
        if (ConnectEndpoint.SUBRESOURCES.contains(info.subresource())) {
            request.observation().begin(RequestMetricLabels.metersFor(request, servedVersion));
            return Mono.defer(() -> connectEndpoint.connect(request, servedVersion))
                    .subscribeOn(blockingScheduler);
        }
        return dispatch(request, servedVersion);
    }

    private boolean isServed(ResourceDefinition resource) {
        return application == null || application.serves(resource);
    }

    private Mono<Void> callApplication(ApiRequest request, HostedApplication hosted) {
        return RequestBodies.read(request, request.method().equals("POST") ? MAX_APPLICATION_BODY_BYTES : 0)
                .publishOn(blockingScheduler)
                .map(body -> hosted.handle(request.method(), request.info().path(), body))
                .flatMap(response ->
                        Responses.writeBytes(request, response.code(), response.contentType(), response.body()));
    }

    /** Duplicate warnings are sent only once. */
    private static void warnIfDeprecated(ApiRequest request, ServedVersion servedVersion) {
        String deprecation = servedVersion.definition().deprecationWarning();
        if (!deprecation.isEmpty()) {
            request.warnings().add(deprecation);
            request.auditContext().annotate("k8s.io/deprecated", "true");
        }
    }

    private Mono<Void> dispatch(ApiRequest request, ServedVersion servedVersion) {
        request.observation().begin(RequestMetricLabels.metersFor(request, servedVersion));
        warnIfDeprecated(request, servedVersion);
        boolean stored = !servedVersion.groupResource().equals(ComponentStatusEndpoint.RESOURCE);
        return switch (request.info().verb()) {
            case "get" ->
                stored ? readEndpoint.get(request, servedVersion) : componentStatuses.get(request, servedVersion);
            case "list" ->
                stored ? readEndpoint.list(request, servedVersion) : componentStatuses.list(request, servedVersion);
            case "watch" -> watchEndpoint.watch(request, servedVersion);
            case "create", "update", "patch", "delete", "deletecollection" ->
                writeEndpoint.handle(request, servedVersion);
            default -> throw Statuses.methodNotAllowed();
        };
    }

    /** Applies the checks of upstream's router. Returns false if it has no such route. */
    private boolean checkBuiltInRoute(ApiRequest request, ResourceDefinition definition) {
        ResourcePath path = ResourcePath.parse(request.info().path(), this::hasSubresource);
        if (path == null || !path.resource().equals(definition.plural())) {
            return false;
        }
        Routing.checkBuiltInRoute(request.method(), path, definition);
        if (request.method().equals("PATCH")) {
            MediaTypes.requireSupportedPatchType(request.header("Content-Type"));
        }
        if (path.subresource() == null || !ConnectEndpoint.SUBRESOURCES.contains(path.subresource())) {
            boolean list =
                    path.watch() || (path.name() == null && request.method().equals("GET"));
            request.negotiation()
                    .requireAcceptable(list ? MediaTypes.COLLECTION_MEDIA_TYPES : MediaTypes.OBJECT_MEDIA_TYPES);
        }
        return true;
    }

    private boolean hasSubresource(GroupVersion groupVersion, String name) {
        ServedVersion namespaces = registry.catalog().find(groupVersion.resource("namespaces"));
        return namespaces != null && namespaces.definition().subresource(name) != null;
    }

    private static Mono<Void> respondWithError(ApiRequest request, Throwable failure) {
        if (Responses.isCommittedOrClosed(request.exchange().getResponse())) {
            return Mono.error(failure);
        }
        if (!(failure instanceof ApiException)) {
            LOG.error(
                    "request failed method={} path={}",
                    request.method(),
                    request.info().path(),
                    failure);
        }
        ApiException rejection = Statuses.toApiException(failure);
        boolean expected = failure instanceof ApiException || failure instanceof StoreException;
        recordLimitRejection(request, rejection, failure instanceof StoreException);
        Mono<Void> rejected = Responses.writeError(request, rejection);
        if (!expected) {
            request.auditContext().recordUnexpectedError(failure);
        }
        return rejected;
    }

    /** Records a write that was rejected by the body size limit or a limit of the store. */
    private static void recordLimitRejection(ApiRequest request, ApiException rejection, boolean byStore) {
        boolean tooLarge = rejection.reason() == Reason.REQUEST_ENTITY_TOO_LARGE;
        if (tooLarge) {
            LOG.warn(
                    "rejected a request body that is too large method={} path={}",
                    request.method(),
                    request.info().path());
        }
        if (tooLarge || (byStore && !request.method().equals("GET"))) {
            RequestMeters.recordTermination(
                    RequestMetricLabels.verbLabel(request), request.info(), Integer.toString(rejection.code()));
        }
    }
}
