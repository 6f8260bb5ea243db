package io.davit.apiserver.audit;

import io.davit.model.json.Json;
import io.davit.registry.request.Caller;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Collects the audit information of one request, like {@code AuditContext} in k8s.io/apiserver. Only annotations may be
 * added concurrently; all other methods are called by one thread at a time.
 */
public final class AuditContext {

    /** The no-op context of a request that is not audited. */
    public static final AuditContext NONE = new AuditContext();

    /** The prefix of annotations with webhook patches, which can reveal the request body. */
    private static final String PATCH_ANNOTATION_PREFIX = "patch.webhook.admission.k8s.io/";

    private static final List<String> STATUS_FIELDS = List.of("status", "message", "reason", "details", "code");

    private final AuditEvent.@Nullable Request request;
    private final Clock clock;
    private final Consumer<AuditEvent> eventSink;
    private final Runnable onComplete;
    private final Map<String, String> annotations = new ConcurrentHashMap<>();
    private volatile @Nullable Caller impersonatedUser;
    private volatile @Nullable ObjectNode status;
    private volatile @Nullable AuditBody requestBody;
    private volatile @Nullable AuditBody responseBody;
    private volatile boolean responseStarted;
    private volatile boolean unexpectedErrorRecorded;
    private volatile boolean finished;

    private AuditContext() {
        this.request = null;
        this.clock = Clock.systemUTC();
        this.eventSink = event -> {};
        this.onComplete = () -> {};
    }

    AuditContext(AuditEvent.Request request, Clock clock, Consumer<AuditEvent> eventSink, Runnable onComplete) {
        this.request = request;
        this.clock = clock;
        this.eventSink = eventSink;
        this.onComplete = onComplete;
    }

    /** Returns the audit ID; empty if the request is not audited. */
    public String auditId() {
        return request == null ? "" : request.id();
    }

    /** Returns whether the request body is needed, which also supplies the name of a created object. */
    public boolean needsRequestBody() {
        return request != null;
    }

    /** Returns whether events include the {@code requestObject}. */
    public boolean logsRequestObject() {
        return request != null && request.auditConfig().level().includes(AuditLevel.REQUEST);
    }

    public boolean needsResponseBody() {
        return request != null && request.auditConfig().level().includes(AuditLevel.REQUEST_RESPONSE);
    }

    /** Records the impersonated user. */
    public void recordImpersonation(Caller user) {
        if (request != null) {
            impersonatedUser = user;
        }
    }

    /** Adds an audit annotation. The first value for a key wins. */
    public void annotate(String key, String value) {
        if (request == null
                || (key.startsWith(PATCH_ANNOTATION_PREFIX)
                        && !request.auditConfig().level().includes(AuditLevel.REQUEST))) {
            return;
        }
        annotations.putIfAbsent(key, value);
    }

    public void recordRequestBody(AuditBody body) {
        if (needsRequestBody()) {
            requestBody = body;
        }
    }

    /** Records the response object. A {@code Status} is included in the event at every audit level. */
    public void recordResponse(JsonNode tree, int size) {
        if (request == null) {
            return;
        }
        if (tree.path("kind").asString("").equals("Status")
                && tree.path("apiVersion").asString("").equals("v1")) {
            status = extractStatus(tree);
        }
        recordResponse(new AuditBody(size, () -> tree));
    }

    public void recordResponse(AuditBody body) {
        if (needsResponseBody()) {
            responseBody = body;
        }
    }

    /** Records an unexpected server error. */
    public void recordUnexpectedError(Throwable failure) {
        if (request != null) {
            unexpectedErrorRecorded = true;
            status = emptyStatus()
                    .put("status", "Failure")
                    .put("message", "APIServer panic'd: " + failure)
                    .put("reason", "InternalError")
                    .put("code", 500);
        }
    }

    void onRequestReceived() {
        if (request != null) {
            emitEvent(AuditStage.RECEIVED, request.receivedAt());
        }
    }

    /** Emits the single event of a request that failed authentication. */
    void onAuthenticationFailed(String message) {
        if (request != null) {
            status = emptyStatus().put("message", message);
            onResponseStarted(401);
        }
    }

    /** Records that the response headers of a long-running request were sent. */
    public void onResponseStarted(int code) {
        if (request != null && !responseStarted) {
            responseStarted = true;
            setStatusCode(code);
            emitEvent(AuditStage.STARTED, clock.instant());
        }
    }

    /**
     * Transfers ownership for work that outlives the response, such as a WebSocket. The new owner must complete the
     * context.
     */
    public AuditContext detach() {
        if (request == null) {
            return this;
        }
        finished = true;
        AuditContext detached = new AuditContext(request, clock, eventSink, onComplete);
        detached.impersonatedUser = impersonatedUser;
        detached.status = status;
        detached.responseStarted = responseStarted;
        detached.annotations.putAll(annotations);
        return detached;
    }

    /** Records that the response is complete. Only the first call has an effect. */
    public void complete(int code) {
        if (request == null || finished) {
            return;
        }
        finished = true;
        if (request.info().isLongRunning()) {
            onResponseStarted(code);
        }
        setStatusCode(code);
        emitEvent(unexpectedErrorRecorded ? AuditStage.PANIC : AuditStage.COMPLETE, clock.instant());
        onComplete.run();
    }

    private void setStatusCode(int code) {
        ObjectNode currentStatus = status;
        // copied, so that earlier events are not modified
        status = (currentStatus == null ? emptyStatus() : currentStatus.deepCopy()).put("code", code);
    }

    private void emitEvent(AuditStage stage, Instant time) {
        AuditEvent.Request currentRequest = request;
        if (currentRequest != null && !currentRequest.auditConfig().omitStages().contains(stage)) {
            eventSink.accept(new AuditEvent(
                    currentRequest, stage, time, impersonatedUser, status, requestBody, responseBody, annotations));
        }
    }

    private static ObjectNode extractStatus(JsonNode tree) {
        ObjectNode statusNode = emptyStatus();
        for (String field : STATUS_FIELDS) {
            JsonNode value = tree.path(field);
            if (!value.isMissingNode()) {
                statusNode.set(field, value);
            }
        }
        return statusNode;
    }

    private static ObjectNode emptyStatus() {
        ObjectNode statusNode = Json.object();
        statusNode.putObject("metadata");
        return statusNode;
    }
}
