package io.davit.operator.runtime.reconcile.disruption;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Stalled;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.UncachedMetadataReader;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.davit.operator.runtime.reconcile.step.Commands;
import io.davit.operator.runtime.reconcile.step.CurrentResource;
import io.davit.operator.runtime.state.StateAnnotation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stores the {@link Roster} as JSON in the annotation {@code <operator>/member-state}. It includes the resource's UID, so
 * that a copied or restored resource neither continues the removals of the original, nor acts on the requests that
 * were made for it.
 */
public record RosterAnnotation(OperatorPlan plan, ApiClient api) {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    /** Returns the name under which the members of a method are stored. */
    static String groupOf(Step guarded) {
        return Kind.of(guarded.kinds().getFirst()).name() + "/"
                + guarded.desiredAnnotation().value();
    }

    /** @throws Stalled if the annotation is malformed */
    Roster read(HasMetadata resource) {
        try {
            JsonNode json = MAPPER.readTree(text(resource));
            if (!json.path("uid").asText().equals(resource.getMetadata().getUid())) {
                return Roster.EMPTY;
            }
            Set<String> groups = plan.steps(Role.DESIRED)
                    .filter(plan::isGuarded)
                    .map(RosterAnnotation::groupOf)
                    .collect(Collectors.toSet());
            Map<Member.Id, Roster.Entry> entries = new LinkedHashMap<>();
            for (JsonNode each : json.path("members")) {
                if (groups.contains(each.path("group").asText())) {
                    entries.put(
                            readId(each, resource),
                            new Roster.Entry(
                                    Roster.Phase.valueOf(each.path("phase").asText()),
                                    each.path("volumes")
                                            .valueStream()
                                            .map(JsonNode::asText)
                                            .toList(),
                                    each.path("incarnation").asText(),
                                    new Storage(readStrings(each.path("storage")))));
                }
            }
            JsonNode last = json.path("last");
            return new Roster(
                    entries,
                    last.isObject()
                            ? new Roster.LastDisruption(
                                    readId(last, resource),
                                    last.has("since")
                                            ? Instant.parse(last.path("since").asText())
                                            : null,
                                    last.path("duringOutage").asBoolean(),
                                    last.path("provenRevision").textValue())
                            : null,
                    Requests.of(resource, json).pending(),
                    readStrings(json.path("settled")));
        } catch (JsonProcessingException | IllegalArgumentException | DateTimeException e) {
            throw new Stalled(
                    "MemberStateCorrupt",
                    "the annotation %s was modified; to rebuild it from the live members, run %s %s-"
                            .formatted(key(), Commands.annotate(resource), key()));
        }
    }

    String text(HasMetadata resource) {
        return Annotations.get(resource, key()).orElse("{}");
    }

    /** Returns the requests in the annotations, including those that were made for another resource. */
    Requests requestsOf(HasMetadata resource) {
        return requestsOf(plan.name(), resource);
    }

    private static Requests requestsOf(String operatorName, HasMetadata resource) {
        try {
            JsonNode json =
                    MAPPER.readTree(Annotations.get(resource, operatorName + StateAnnotation.MEMBER_STATE_SUFFIX)
                            .orElse("{}"));
            return Requests.of(resource, json);
        } catch (JsonProcessingException e) {
            return Requests.of(resource, MAPPER.missingNode()); // reading the roster reports it
        }
    }

    /** Returns whether a restart or a replacement of the member has been requested, and has not taken place. */
    public static boolean isDisruptionRequested(String operatorName, HasMetadata resource, HasMetadata member) {
        Map<Roster.Request, String> pending = requestsOf(operatorName, resource).pending();
        return Stream.of(Roster.Request.RESTART, Roster.Request.REPLACE)
                .anyMatch(request -> member.getMetadata().getName().equals(pending.get(request)));
    }

    RequestCommands commandsFor(HasMetadata resource) {
        return new RequestCommands(Commands.annotate(resource), requestsOf(resource));
    }

    /** Stores the roster, and records the requests that it does not have as dealt with, in one write. */
    void write(CurrentResource current, Roster roster) {
        HasMetadata resource = current.get();
        Requests before = requestsOf(resource);
        Requests after = before.retain(roster.requests().keySet(), request -> sourceOf(request, resource));
        ObjectNode state = toJson(resource, roster);
        after.writeTo(state);
        ObjectNode metadata = MAPPER.createObjectNode();
        ObjectNode annotations = metadata.putObject("annotations").put(key(), state.toString());
        before.values().keySet().stream()
                .filter(request -> !after.values().containsKey(request))
                .forEach(request -> annotations.putNull(request.annotation));
        current.patchMetadataThroughCache(resource, metadata);
    }

    /** Cached objects have no managed fields. The write's precondition rejects a newer version. */
    private RequestLog.Source sourceOf(Roster.Request request, HasMetadata resource) {
        Key key = Key.of(resource);
        return UncachedMetadataReader.fetch(api, Kind.of(resource), key.namespace(), key.name())
                .map(live -> Requests.sourceOf(request, live))
                .orElse(RequestLog.Source.UNKNOWN);
    }

    private ObjectNode toJson(HasMetadata resource, Roster roster) {
        ObjectNode json =
                MAPPER.createObjectNode().put("uid", resource.getMetadata().getUid());
        ArrayNode members = json.putArray("members");
        roster.entries().forEach((id, entry) -> {
            ObjectNode member =
                    writeId(id, members.addObject()).put("phase", entry.phase().name());
            entry.volumes().forEach(uid -> member.withArrayProperty("volumes").add(uid));
            if (!entry.incarnation().isEmpty()) {
                member.put("incarnation", entry.incarnation());
            }
            writeStrings(entry.storage().uidsByName(), member, "storage");
        });
        writeStrings(roster.settled(), json, "settled");
        if (roster.last() instanceof Roster.LastDisruption last) {
            ObjectNode node = writeId(last.member(), json.putObject("last"));
            if (last.slotSince() instanceof Instant since) {
                node.put("since", since.toString());
            }
            if (last.duringOutage()) {
                node.put("duringOutage", true);
            }
            if (last.provenRevision() instanceof String revision) {
                node.put("provenRevision", revision);
            }
        }
        return json;
    }

    private static void writeStrings(Map<String, String> strings, ObjectNode json, String field) {
        strings.forEach((key, value) -> json.withObjectProperty(field).put(key, value));
    }

    private static Map<String, String> readStrings(JsonNode json) {
        Map<String, String> strings = new TreeMap<>();
        json.forEachEntry((key, value) -> strings.put(key, value.asText()));
        return strings;
    }

    private ObjectNode writeId(Member.Id id, ObjectNode json) {
        json.put("group", id.group()).put("name", id.name());
        return plan.namespaced() ? json : json.put("namespace", id.key().namespace());
    }

    /** Whoever can edit a namespaced resource must not be able to name a member in another namespace. */
    private Member.Id readId(JsonNode json, HasMetadata resource) {
        return new Member.Id(
                json.path("group").asText(),
                new Key(
                        plan.namespaced()
                                ? resource.getMetadata().getNamespace()
                                : json.path("namespace").asText(),
                        json.path("name").asText()));
    }

    private String key() {
        return plan.name() + StateAnnotation.MEMBER_STATE_SUFFIX;
    }
}
