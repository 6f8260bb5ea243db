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

/** What becomes known of a request on its way, for the events about it. Its threads follow each other; only annotations come from several at a time. */
public final class Trail {

    /** Of a request that nobody audits: it forgets everything. */
    public static final Trail NONE = new Trail();

    /** Patches of webhooks show what was sent. */
    private static final String PATCH = "patch.webhook.admission.k8s.io/";

    private static final List<String> STATUS = List.of("status", "message", "reason", "details", "code");

    private final AuditEvent.@Nullable Request request;
    private final Clock clock;
    private final Consumer<AuditEvent> sink;
    private final Map<String, String> annotations = new ConcurrentHashMap<>();
    private volatile @Nullable Caller impersonated;
    private volatile @Nullable ObjectNode status;
    private volatile @Nullable Content sent;
    private volatile @Nullable Content answer;
    private volatile boolean started;
    private volatile boolean failed;
    private volatile boolean over;

    private Trail() {
        this.request = null;
        this.clock = Clock.systemUTC();
        this.sink = event -> {};
    }

    Trail(AuditEvent.Request request, Clock clock, Consumer<AuditEvent> sink) {
        this.request = request;
        this.clock = clock;
        this.sink = sink;
    }

    /** By which the client and other servers may call the request; empty when nobody audits it. */
    public String id() {
        return request == null ? "" : request.id();
    }

    /** Whether the body of the request is worth handing over: it also tells the name of what is created. */
    public boolean wantsRequest() {
        return request != null;
    }

    public boolean wantsAnswer() {
        return request != null && request.treatment().level().includes(Level.REQUEST_RESPONSE);
    }

    /** The request is treated as somebody else's. */
    public void as(Caller other) {
        if (request != null) {
            impersonated = other;
        }
    }

    /** Something that a part of the server has to say; the first word under a key counts. */
    public void annotate(String key, String value) {
        if (request == null
                || (key.startsWith(PATCH) && !request.treatment().level().includes(Level.REQUEST))) {
            return;
        }
        annotations.putIfAbsent(key, value);
    }

    public void sent(Content body) {
        if (wantsRequest()) {
            sent = body;
        }
    }

    /** The answer is this object. Where it is a {@code Status}, its words are part of every event. */
    public void answered(JsonNode tree, int size) {
        if (request == null) {
            return;
        }
        if (tree.path("kind").asString("").equals("Status")
                && tree.path("apiVersion").asString("").equals("v1")) {
            status = status(tree);
        }
        answered(new Content(size, () -> tree));
    }

    public void answered(Content body) {
        if (wantsAnswer()) {
            answer = body;
        }
    }

    /** The server could not answer, for a reason that nobody foresaw. */
    public void failed(Throwable failure) {
        if (request != null) {
            failed = true;
            status = words().put("status", "Failure")
                    .put("message", "APIServer panic'd: " + failure)
                    .put("reason", "InternalError")
                    .put("code", 500);
        }
    }

    void received() {
        if (request != null) {
            emit(Stage.RECEIVED, request.received());
        }
    }

    /** The only event of a request from one whom nobody knows. */
    void refused(String message) {
        if (request != null) {
            status = words().put("message", message);
            started(401);
        }
    }

    /** The head of an answer is sent that goes on for as long as the client wants. */
    public void started(int code) {
        if (request != null && !started) {
            started = true;
            code(code);
            emit(Stage.STARTED, clock.instant());
        }
    }

    /** What lasts longer than the answer, as a WebSocket does: whoever takes the trail over completes it. */
    public Trail takeOver() {
        if (request == null) {
            return this;
        }
        over = true;
        Trail rest = new Trail(request, clock, sink);
        rest.impersonated = impersonated;
        rest.status = status;
        rest.started = started;
        rest.annotations.putAll(annotations);
        return rest;
    }

    /** The answer has ended; only the first call counts. */
    public void complete(int code) {
        if (request == null || over) {
            return;
        }
        over = true;
        if (request.info().isLongRunning()) {
            started(code);
        }
        code(code);
        emit(failed ? Stage.PANIC : Stage.COMPLETE, clock.instant());
    }

    private void code(int code) {
        ObjectNode known = status;
        // those of earlier events stay as they were
        status = (known == null ? words() : known.deepCopy()).put("code", code);
    }

    private void emit(Stage stage, Instant time) {
        AuditEvent.Request about = request;
        if (about != null && !about.treatment().omitted().contains(stage)) {
            sink.accept(new AuditEvent(about, stage, time, impersonated, status, sent, answer, annotations));
        }
    }

    private static ObjectNode status(JsonNode tree) {
        ObjectNode words = words();
        for (String field : STATUS) {
            JsonNode value = tree.path(field);
            if (!value.isMissingNode()) {
                words.set(field, value);
            }
        }
        return words;
    }

    private static ObjectNode words() {
        ObjectNode words = Json.object();
        words.putObject("metadata");
        return words;
    }
}
