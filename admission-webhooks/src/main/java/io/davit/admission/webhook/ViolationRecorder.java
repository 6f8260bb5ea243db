package io.davit.admission.webhook;

import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.Result;
import io.davit.admission.verdict.ReviewedRequest;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.operator.Events;
import io.davit.operator.RbacRule;
import io.davit.operator.client.Messages;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Logs each denial and each warning about a stored write, and records an Event for each violation unless it is a dry run.
 * Events are sent in the background. They are rate-limited per namespace, kind, policy and action, because each creation
 * has a new UID.
 */
@RbacRule(
        resources = "events",
        verbs = {"create", "patch"})
public final class ViolationRecorder implements BiConsumer<ReviewedRequest, Result> {

    private static final Logger LOG = LoggerFactory.getLogger(ViolationRecorder.class);
    private static final int MAX_MESSAGE_LENGTH = 2_000;

    private final Events events;

    public ViolationRecorder(Events events) {
        this.events = events;
    }

    @Override
    public void accept(ReviewedRequest request, Result result) {
        boolean denied = result.outcome() == Result.Outcome.DENY;
        Action action = denied ? Action.Deny : result.isAudited() ? Action.Audit : Action.Warn;
        String message = result.nonExemptViolations().stream()
                .filter(each -> each.action() == action)
                .map(Result.Violation::message)
                .distinct()
                .collect(Collectors.joining("; "));
        GenericKubernetesResource object = involvedObject(request);
        String name = object.getMetadata().getName();
        String user = request.userInfo().path("username").asString("");
        if (denied || (result.outcome() == Result.Outcome.WARN && !request.dryRun())) {
            // Quoting keeps what a client wrote on one line.
            LOG.info(
                    "{} policy={} operation={} kind={} namespace={} name={} user={} dryRun={} message={}",
                    denied ? "Denied" : "Warned",
                    result.policy(),
                    request.operation(),
                    object.getKind(),
                    Json.quote(request.namespace()),
                    Json.quote(name),
                    Json.quote(user),
                    request.dryRun(),
                    Json.quote(Messages.redact(message.substring(0, Math.min(message.length(), MAX_MESSAGE_LENGTH)))));
        }
        // An Event about a denied Event would be denied in turn.
        if (!request.dryRun() && !object.getKind().equals("Event")) {
            events.rateLimitedBy(
                            String.join("/", request.namespace(), object.getKind(), result.policy(), action.name()))
                    .warning(
                            object,
                            "PolicyViolation",
                            "Policy %s %s %s of %s %s by %s: %s"
                                    .formatted(
                                            result.policy(),
                                            switch (action) {
                                                case Deny -> "denied";
                                                case Warn -> "warned about";
                                                case Audit -> "audited";
                                            },
                                            request.operation(),
                                            object.getKind(),
                                            name,
                                            user,
                                            message));
        }
    }

    /** A new object is identified by its {@code generateName}, if it has one, so that a controller's retries are counted. */
    private static GenericKubernetesResource involvedObject(ReviewedRequest request) {
        ObjectNode old = request.oldObject(request.objectVersion());
        Meta meta = Meta.of(
                old != null
                        ? old
                        : Objects.requireNonNullElseGet(request.object(request.objectVersion()), Json::object));
        String name = old == null && !meta.generateName().isEmpty()
                ? meta.generateName().replaceFirst("[.-]+$", "")
                : meta.name().isEmpty() ? request.name() : meta.name();
        GenericKubernetesResource reference = new GenericKubernetesResource();
        reference.setApiVersion(request.objectVersion().kind().apiVersion());
        reference.setKind(request.objectVersion().kind().kind());
        reference.setMetadata(new ObjectMetaBuilder()
                .withName(name)
                .withNamespace(
                        request.namespace().isEmpty() || reference.getKind().equals("Namespace")
                                ? null
                                : request.namespace())
                .withUid(old == null ? null : meta.uid())
                .build());
        return reference;
    }
}
