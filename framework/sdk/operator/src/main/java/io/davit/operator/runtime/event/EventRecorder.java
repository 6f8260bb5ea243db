package io.davit.operator.runtime.event;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Events;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records Events. As in client-go, a repeated Event increments its count, and Events are rate-limited per resource. */
public final class EventRecorder {

    private static final Logger LOG = LoggerFactory.getLogger(EventRecorder.class);
    private static final int MAX_MESSAGE_LENGTH = 1024;
    private static final int MAX_NAME_LENGTH = 253;
    private static final Kind<Event> EVENT_KIND = Kind.of(Event.class);

    private final ApiClient api;
    private final EventCorrelator correlator;
    private final EventSender sender;

    public EventRecorder(ApiClient api, InstantSource clock) {
        this(api, new EventCorrelator(clock, api.platform().randomUuid()), new EventSender(api.platform()));
    }

    private EventRecorder(ApiClient api, EventCorrelator correlator, EventSender sender) {
        this.api = api;
        this.correlator = correlator;
        this.sender = sender;
    }

    /** Returns a recorder that uses another client but shares this one's correlator and queue. */
    public EventRecorder through(ApiClient other) {
        return new EventRecorder(other, correlator, sender);
    }

    /** Returns the public view of this recorder for one reporting component. */
    public Events from(String component) {
        return forComponent(component, null);
    }

    private Events forComponent(String component, @Nullable String limitKey) {
        return new Events() {
            @Override
            public void record(HasMetadata object, Events.Type type, String reason, String message) {
                EventRecorder.Type eventType =
                        type == Events.Type.WARNING ? EventRecorder.Type.Warning : EventRecorder.Type.Normal;
                recordWithLimit(
                        limitKey != null ? limitKey : object.getMetadata().getUid(),
                        object,
                        component,
                        eventType,
                        reason,
                        message);
            }

            @Override
            public Events from(String other) {
                return forComponent(other, limitKey);
            }

            @Override
            public Events rateLimitedBy(String key) {
                return forComponent(component, key);
            }
        };
    }

    /** The Event type. */
    public enum Type {
        Normal,
        Warning
    }

    /** Records an Event, without waiting for the server. */
    public void record(HasMetadata object, String component, Type type, String reason, String message) {
        recordWithLimit(object.getMetadata().getUid(), object, component, type, reason, message);
    }

    /**
     * Records an Event with a separate rate limit for its reason, so that it never displaces the resource's other
     * Events.
     */
    public void recordApart(HasMetadata object, String component, Type type, String reason, String message) {
        recordWithLimit(object.getMetadata().getUid() + "/" + reason, object, component, type, reason, message);
    }

    /** Records an Event that shares its rate limit with all others of the same subject. */
    public void recordWithLimit(
            String rateLimitKey, HasMetadata object, String component, Type type, String reason, String message) {
        String redacted = CredentialRedactor.redact(message);
        String text = redacted.length() <= MAX_MESSAGE_LENGTH
                ? redacted
                : redacted.substring(0, MAX_MESSAGE_LENGTH - 1) + "…";
        correlator
                .correlate(rateLimitKey, type + " " + reason + " " + text)
                .map(counted -> newEvent(object, component, type, reason, text, counted))
                .filter(event -> !sender.offer(() -> send(event)))
                .ifPresent(dropped -> LOG.debug("Dropped an Event: {}", dropped.getMessage()));
    }

    /** Waits until the recorded Events have been sent, up to a deadline of the platform's monotonic time. */
    public void flush(long deadlineNanos) {
        sender.flush(deadlineNanos);
    }

    /** Discards the Event series and rate limits of a deleted object. */
    public void forget(HasMetadata object) {
        correlator.forget(object.getMetadata().getUid());
    }

    private Event newEvent(
            HasMetadata object,
            String component,
            Type type,
            String reason,
            String message,
            EventCorrelator.Series series) {
        String namespace = Objects.requireNonNullElse(object.getMetadata().getNamespace(), "default");
        long first = ChronoUnit.NANOS.between(Instant.EPOCH, series.firstTimestamp());
        return new EventBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(eventName(object.getMetadata().getName(), "." + Long.toHexString(first)))
                .endMetadata()
                .withNewInvolvedObject()
                .withApiVersion(object.getApiVersion())
                .withKind(object.getKind())
                .withNamespace(object.getMetadata().getNamespace())
                .withName(object.getMetadata().getName())
                .withUid(object.getMetadata().getUid())
                .withResourceVersion(object.getMetadata().getResourceVersion())
                .endInvolvedObject()
                .withType(type.name())
                .withReason(reason)
                .withMessage(message)
                .withCount(series.count())
                .withFirstTimestamp(
                        series.firstTimestamp().truncatedTo(ChronoUnit.SECONDS).toString())
                .withLastTimestamp(
                        series.lastSent().truncatedTo(ChronoUnit.SECONDS).toString())
                .withNewSource()
                .withComponent(component)
                .endSource()
                .withReportingComponent(component)
                .withReportingInstance(correlator.reportingInstance())
                .build();
    }

    private static String eventName(String object, String suffix) {
        int maxPrefixLength = MAX_NAME_LENGTH - suffix.length();
        return (object.length() <= maxPrefixLength
                        ? object
                        : object.substring(0, maxPrefixLength).replaceFirst("[.-]+$", ""))
                + suffix;
    }

    /** Uses create for a new Event, which is much cheaper for the API server than apply. */
    private void send(Event event) {
        String namespace = event.getMetadata().getNamespace();
        if (correlator.isSuppressed(namespace)) {
            return;
        }
        try {
            if (event.getCount() == 1 || !tryPatchCount(event)) {
                String path = EVENT_KIND.path(namespace) + "?fieldManager=" + fieldManager(event);
                api.sendIgnoringResponse("POST", path, "application/json", event);
            }
        } catch (RuntimeException e) {
            LOG.debug("Failed to record an Event: {}", e.getMessage());
            if (e instanceof KubernetesClientException rejection && isNamespaceTerminating(rejection.getStatus())) {
                correlator.suppressNamespace(namespace);
            }
        }
    }

    private static boolean isNamespaceTerminating(@Nullable Status rejection) {
        return rejection != null
                && rejection.getDetails() != null
                && rejection.getDetails().getCauses().stream()
                        .anyMatch(cause -> "NamespaceTerminating".equals(cause.getReason()));
    }

    /** Increments the count of an existing Event, and returns false if it no longer exists. */
    private boolean tryPatchCount(Event event) {
        ObjectNode patch = JsonNodeFactory.instance
                .objectNode()
                .put("count", event.getCount())
                .put("lastTimestamp", event.getLastTimestamp());
        try {
            api.merge(EVENT_KIND, event.getMetadata(), patch, event.getReportingComponent());
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == 404) {
                return false;
            }
            throw e;
        }
    }

    private static String fieldManager(Event event) {
        return URLEncoder.encode(event.getReportingComponent(), StandardCharsets.UTF_8);
    }
}
