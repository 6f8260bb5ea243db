package io.davit.admin.history;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.ClientException;
import io.davit.admin.client.RawApiClient;
import io.davit.admin.client.RawApiClient.ApiResponse;
import io.davit.admin.history.Revision.Event;
import io.davit.model.meta.Meta;
import io.davit.patch.diff.FieldChange;
import io.davit.patch.diff.FieldDiff;
import io.davit.patch.diff.FieldManager;
import io.davit.patch.diff.SecretRedaction;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The revisions of one object, from the latest back to its creation or to the compaction point.
 *
 * <p>Each step is a single GET of the object at its own resourceVersion minus 1.
 */
public final class ObjectHistory implements AutoCloseable {

    /** Extracts the oldest available revision from the end of a 410 Gone message. */
    private static final Pattern OLDEST_REVISION_PATTERN = Pattern.compile("\\((\\d+)\\)$");

    private final RawApiClient api;
    private final DiscoveredResource resource;
    private final String namespace;
    private final String name;

    private ObjectHistory(RawApiClient api, DiscoveredResource resource, String namespace, String name) {
        this.api = api;
        this.resource = resource;
        this.namespace = namespace;
        this.name = name;
    }

    /**
     * Resolves the resource and returns the object's history.
     *
     * @param resource a resource name in any form that kubectl accepts
     * @param namespace null for the kubeconfig context's namespace
     */
    public static ObjectHistory open(
            ClientConfig clientConfig, String resource, @Nullable String namespace, String name) {
        RawApiClient api = new RawApiClient(clientConfig);
        try {
            return new ObjectHistory(
                    api,
                    Discovery.resolveResource(api, resource),
                    namespace == null ? clientConfig.namespace() : namespace,
                    name);
        } catch (RuntimeException e) {
            api.close();
            throw e;
        }
    }

    DiscoveredResource resource() {
        return resource;
    }

    String namespace() {
        return resource.namespaced() ? namespace : "";
    }

    String name() {
        return name;
    }

    /**
     * Emits the revisions, newest first.
     *
     * @param startRevision the revision to start from; 0 for the latest
     * @param limit the maximum number of revisions; 0 for all
     * @return true if the walk reached the object's creation or the limit, false if it reached compacted history
     */
    boolean emitRevisions(long startRevision, int limit, Consumer<Revision> consumer) {
        int remaining = limit == 0 ? Integer.MAX_VALUE : limit;
        ObjectNode state = startRevision == 0 ? fetchCurrentObject() : fetchAtRevision(startRevision);
        if (state == null) {
            Deletion deletion = findLastDeletion();
            consumer.accept(deletion.revision());
            remaining--;
            state = deletion.lastState();
        }
        while (remaining-- > 0) {
            PreviousRevision previous = fetchPreviousRevision(state);
            consumer.accept(toRevision(state, previous));
            switch (previous) {
                case PreviousRevision.NoPredecessor none -> {
                    return true;
                }
                case PreviousRevision.Compacted compacted -> {
                    return false;
                }
                case PreviousRevision.State before -> state = before.object();
            }
        }
        return true;
    }

    @Override
    public void close() {
        api.close();
    }

    /** The result of looking up the previous revision. */
    private sealed interface PreviousRevision {

        record State(ObjectNode object) implements PreviousRevision {}

        record NoPredecessor() implements PreviousRevision {}

        record Compacted() implements PreviousRevision {}
    }

    private record Deletion(Revision revision, ObjectNode lastState) {}

    private Revision toRevision(ObjectNode state, PreviousRevision previous) {
        ObjectNode before = previous instanceof PreviousRevision.State found ? found.object() : null;
        List<FieldChange> changes = before == null ? List.of() : computeChanges(before, state);
        FieldManager author = FieldManager.infer(before, state, changes);
        Event event = switch (previous) {
            case PreviousRevision.State found -> Event.CHANGED;
            case PreviousRevision.NoPredecessor none -> Event.CREATED;
            case PreviousRevision.Compacted compacted -> Event.OLDEST_KEPT;
        };
        String time = event == Event.CREATED ? Meta.of(state).creationTimestamp() : author == null ? "" : author.time();
        String notBefore = time.isEmpty() ? FieldManager.latestTimestamp(before == null ? state : before) : "";
        return new Revision(parseResourceVersion(state), event, time, notBefore, author, changes);
    }

    private List<FieldChange> computeChanges(ObjectNode before, ObjectNode after) {
        List<FieldChange> changes = FieldDiff.compute(before, after);
        return resource.isSecret() ? SecretRedaction.redactChanges(changes) : changes;
    }

    private PreviousRevision fetchPreviousRevision(ObjectNode state) {
        long revision = parseResourceVersion(state);
        if (revision <= 1) {
            return new PreviousRevision.NoPredecessor();
        }
        ApiResponse response = api.get(pathAtRevision(revision - 1));
        return switch (response.code()) {
            case 404 -> new PreviousRevision.NoPredecessor();
            case 410 -> new PreviousRevision.Compacted();
            case 200 -> {
                if (parseResourceVersion(response.body()) >= revision) {
                    throw new ClientException(
                            api.server()
                                    + " cannot show the past revisions of a single object: it returned the latest state (Davit supports this)");
                }
                yield new PreviousRevision.State(response.body());
            }
            default -> throw new ClientException(response.message());
        };
    }

    /** Returns the current object, or null if it does not exist. */
    private @Nullable ObjectNode fetchCurrentObject() {
        ApiResponse response = api.get(resource.objectPath(namespace, name));
        if (!response.isOk() && response.code() != 404) {
            throw new ClientException(response.message());
        }
        return response.isOk() ? response.body() : null;
    }

    private ObjectNode fetchAtRevision(long revision) {
        ApiResponse response = api.get(pathAtRevision(revision));
        if (response.code() == 404) {
            throw new ClientException(displayName() + " did not exist at resourceVersion " + revision);
        }
        if (response.code() == 410) {
            throw new ClientException(
                    "resourceVersion " + revision + " has been compacted" + oldestRevisionHint(response));
        }
        if (response.code() == 504) {
            throw new ClientException("resourceVersion " + revision + " is in the future");
        }
        if (!response.isOk()) {
            throw new ClientException(response.message());
        }
        if (parseResourceVersion(response.body()) > revision) {
            throw new ClientException(
                    api.server()
                            + " cannot show the past revisions of a single object: it returned the latest state (Davit supports this)");
        }
        return response.body();
    }

    /** Finds the object's most recent deletion by watching from the oldest available revision. */
    private Deletion findLastDeletion() {
        ApiResponse response = api.get(pathAtRevision(1));
        Matcher oldest = OLDEST_REVISION_PATTERN.matcher(response.message());
        long from = response.code() == 410 && oldest.find() ? Math.max(1, Long.parseLong(oldest.group(1)) - 1) : 1;
        ObjectNode deleted = null;
        for (JsonNode event :
                api.streamJson(resource.collectionPath(namespace) + "?watch=true&timeoutSeconds=1&resourceVersion="
                        + from + "&fieldSelector=metadata.name%3D" + DiscoveredResource.encodePathSegment(name))) {
            if (event.path("type").asString("").equals("DELETED")
                    && event.path("object") instanceof ObjectNode object) {
                deleted = object;
            }
        }
        if (deleted == null) {
            throw new ClientException(displayName() + " not found, now or in the retained history");
        }
        long revision = parseResourceVersion(deleted);
        ObjectNode last = fetchAtRevision(revision - 1);
        String time = Meta.of(last).deletionTimestamp();
        String notBefore = time.isEmpty() ? FieldManager.latestTimestamp(last) : "";
        return new Deletion(new Revision(revision, Event.DELETED, time, notBefore, null, List.of()), last);
    }

    private String pathAtRevision(long revision) {
        return resource.objectPath(namespace, name) + "?resourceVersion=" + revision + "&resourceVersionMatch=Exact";
    }

    private String displayName() {
        return resource.qualifiedName() + " \"" + name + "\"" + (resource.namespaced() ? " in " + namespace : "");
    }

    private static String oldestRevisionHint(ApiResponse expired) {
        Matcher oldest = OLDEST_REVISION_PATTERN.matcher(expired.message());
        return oldest.find() ? ": the oldest available is " + oldest.group(1) : "";
    }

    private static long parseResourceVersion(ObjectNode object) {
        try {
            return Long.parseLong(Meta.of(object).resourceVersion());
        } catch (NumberFormatException e) {
            throw new ClientException("cannot read the history: the server's resourceVersion is not a number", e);
        }
    }
}
