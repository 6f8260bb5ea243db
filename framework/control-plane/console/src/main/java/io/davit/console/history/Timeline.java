package io.davit.console.history;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.request.Query;
import io.davit.console.history.KeyWriteCollector.KeyWrite;
import io.davit.kinds.ResourceDefinition;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.patch.diff.FieldChange;
import io.davit.patch.diff.FieldChangeFormatter;
import io.davit.patch.diff.FieldDiff;
import io.davit.patch.diff.FieldManager;
import io.davit.patch.diff.SecretRedaction;
import io.davit.rbac.Action;
import io.davit.registry.Registry;
import io.davit.registry.request.Caller;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.StoredResource;
import io.davit.registry.write.RevisionAuthors;
import io.davit.storage.CompactedException;
import io.davit.storage.Store;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Serves the console's timeline from the in-process server's retained revisions: what changed, when, and by whom. */
public final class Timeline {

    private static final String REGISTRY_KEY_PREFIX = "/registry/";
    private static final int PAGE_SIZE = 100;
    private static final int MAX_FIELDS_PER_CHANGE = 4;

    /** The size of the first revision window that a request scans. Later windows grow. */
    private static final int INITIAL_SCAN_REVISIONS = 1_000;

    private static final int MAX_SCAN_REVISIONS = 64_000;

    /** A revision without a timestamp inherits that of a revision at most this far before it. */
    private static final int TIMESTAMP_LOOKBACK_REVISIONS = 100;

    /** Leases are renewed every few seconds, so they are only shown on explicit request. */
    private static final String LEASES_RESOURCE = "leases.coordination.k8s.io";

    private static final String EVENTS_RESOURCE = "events";
    private static final String SECRETS_RESOURCE = "secrets";

    private final Registry registry;
    private final Store store;
    private final ControlPlaneWrites controlPlane;
    private final TreeMap<String, StoredResource> resourcesByPrefix = new TreeMap<>();
    private final Map<Action, Boolean> authorizationCache = new HashMap<>();
    private final FieldChangeFormatter formatter = new FieldChangeFormatter(StandardCharsets.UTF_8);

    /** Creates a timeline of the served resources, for a single request. */
    public Timeline(DavitServer server, Predicate<ResourceDefinition> served) {
        this.registry = server.registry();
        this.controlPlane = new ControlPlaneWrites(server.options().tokens());
        this.store = registry.store();
        registry.catalog().all().stream()
                .filter(version -> served.test(version.definition()))
                .map(ServedVersion::storage)
                .forEach(stored -> resourcesByPrefix.put(stored.prefix(), stored));
    }

    /**
     * The request's filter. Empty components match everything.
     *
     * @param resource a qualified resource name, such as {@code deployments.apps}
     * @param humansOnly whether to exclude Events, and the writes that are known to be a controller's
     */
    private record Filter(String namespace, String resource, String name, boolean humansOnly) {}

    /** An object before and after a write; null where it is absent or unreadable. */
    private record Change(
            @Nullable ObjectNode before,
            @Nullable ObjectNode after,
            List<FieldChange> fields,
            @Nullable FieldManager manager) {}

    private record ObjectKey(StoredResource storedResource, String resource, String namespace, String name) {}

    /**
     * Returns the {@code oldest} and {@code newest} readable revisions, and the {@code time} of revision {@code at} if
     * known.
     */
    public JsonNode revisionRange(Query query) {
        ObjectNode response =
                Json.object().put("oldest", store.compactedRevision() + 1).put("newest", store.revision());
        long at = parseRevision(query, "at", 0);
        LongStream.range(0, TIMESTAMP_LOOKBACK_REVISIONS)
                .mapToObj(lookback -> registry.authors().authorOf(at - lookback))
                .flatMap(Optional::stream)
                .findFirst()
                .ifPresent(write -> response.put("time", write.time().toString()));
        return response;
    }

    /**
     * Returns the changes after revision {@code from} up to {@code to}, newest first, for objects that the caller may
     * read. If there may be older changes, {@code next} is the {@code to} value for the next page.
     */
    public JsonNode listChanges(Query query, Caller caller) {
        Filter filter = new Filter(
                query.firstValue("namespace"),
                query.firstValue("resource"),
                query.firstValue("name"),
                query.booleanValue("people"));
        long from = Math.max(parseRevision(query, "from", 0), store.compactedRevision());
        long to = Math.min(parseRevision(query, "to", Long.MAX_VALUE), store.revision());
        ObjectNode response = Json.object().put("to", to);
        ArrayNode items = response.putArray("items");
        try {
            for (int window = INITIAL_SCAN_REVISIONS;
                    to > from && window <= MAX_SCAN_REVISIONS && items.size() < PAGE_SIZE;
                    window *= 4) {
                to = fillPage(items, filter, caller, Math.max(from, to - window), to);
            }
        } catch (CompactedException e) {
            return response;
        }
        return to > from ? response.put("next", to) : response;
    }

    /** Adds changes until the page is full, and returns the newest revision not yet scanned. */
    private long fillPage(ArrayNode items, Filter filter, Caller caller, long after, long upTo) {
        for (KeyWrite written :
                KeyWriteCollector.collect(store, keyPrefix(filter), after, upTo).reversed()) {
            if (items.size() == PAGE_SIZE) {
                return written.revision();
            }
            ObjectKey objectKey = parseKey(written.key());
            if (objectKey != null && matches(filter, objectKey, written) && canRead(caller, filter, objectKey)) {
                Change change = readChange(objectKey, written);
                if (!filter.humansOnly()
                        || !ControlPlaneWrites.isControllerManager(userOf(written), change.manager())) {
                    items.add(describeChange(objectKey, written, change));
                }
            }
        }
        return after;
    }

    private String keyPrefix(Filter filter) {
        return resourcesByPrefix.values().stream()
                .filter(stored -> qualifiedName(stored).equals(filter.resource()))
                .map(stored -> stored.keyPrefix(filter.namespace()))
                .findFirst()
                .orElse(REGISTRY_KEY_PREFIX);
    }

    /** Resolves a storage key, or returns null if it does not belong to a served resource. */
    private @Nullable ObjectKey parseKey(String key) {
        Map.Entry<String, StoredResource> found = resourcesByPrefix.floorEntry(key);
        if (found == null || !key.startsWith(found.getKey())) {
            return null;
        }
        StoredResource stored = found.getValue();
        String namespace = stored.namespaceOf(key);
        return new ObjectKey(
                stored,
                qualifiedName(stored),
                namespace,
                key.substring(stored.keyPrefix(namespace).length()));
    }

    private boolean matches(Filter filter, ObjectKey objectKey, KeyWrite keyWrite) {
        boolean isTheNamespace =
                objectKey.resource().equals("namespaces") && objectKey.name().equals(filter.namespace());
        boolean isNoise = objectKey.resource().equals(LEASES_RESOURCE)
                || (objectKey.resource().equals(EVENTS_RESOURCE) && !keyWrite.created());
        return (filter.namespace().isEmpty() || filter.namespace().equals(objectKey.namespace()) || isTheNamespace)
                && (filter.resource().isEmpty() ? !isNoise : filter.resource().equals(objectKey.resource()))
                && (filter.name().isEmpty() || filter.name().equals(objectKey.name()))
                && (!filter.humansOnly() || mayBeByUser(objectKey, keyWrite));
    }

    /** A write whose author is unknown, as after a restart, may be a user's. */
    private boolean mayBeByUser(ObjectKey objectKey, KeyWrite keyWrite) {
        String user = userOf(keyWrite);
        return !objectKey.resource().equals(EVENTS_RESOURCE) && (user == null || !controlPlane.isControllerUser(user));
    }

    private @Nullable String userOf(KeyWrite keyWrite) {
        return registry.authors()
                .authorOf(keyWrite.revision())
                .map(RevisionAuthors.AuthorAndTime::user)
                .orElse(null);
    }

    /** Requires a permission with which the same data can be read directly: {@code list}, or {@code get} for one object. */
    private boolean canRead(Caller caller, Filter filter, ObjectKey objectKey) {
        return isAllowed(caller, "list", objectKey, "")
                || (!filter.name().isEmpty() && isAllowed(caller, "get", objectKey, filter.name()));
    }

    private boolean isAllowed(Caller caller, String verb, ObjectKey objectKey, String name) {
        Action action = new Action.OnResource(
                verb,
                objectKey.storedResource().resource().group(),
                objectKey.storedResource().resource().resource(),
                "",
                objectKey.namespace(),
                name);
        return authorizationCache.computeIfAbsent(
                action, unused -> registry.authorizer().decide(caller, action).allowed());
    }

    private static Change readChange(ObjectKey objectKey, KeyWrite keyWrite) {
        ObjectNode before = keyWrite.created() ? null : objectAt(objectKey, keyWrite.key(), keyWrite.revision() - 1);
        ObjectNode after = keyWrite.deleted() ? null : objectAt(objectKey, keyWrite.key(), keyWrite.revision());
        List<FieldChange> fields = before == null || after == null ? List.of() : FieldDiff.compute(before, after);
        return new Change(before, after, fields, after == null ? null : FieldManager.infer(before, after, fields));
    }

    private ObjectNode describeChange(ObjectKey objectKey, KeyWrite keyWrite, Change change) {
        ObjectNode after = change.after();
        ObjectNode item = Json.object()
                .put("revision", keyWrite.revision())
                .put("verb", changeVerb(keyWrite, change.before(), after))
                .put("resource", objectKey.resource())
                .put("namespace", objectKey.namespace())
                .put("name", objectKey.name());
        if (after != null) {
            putFieldChanges(item, objectKey, change, after);
        }
        registry.authors().authorOf(keyWrite.revision()).ifPresent(write -> putUserAndTime(item, write));
        return item;
    }

    private void putFieldChanges(ObjectNode item, ObjectKey objectKey, Change change, ObjectNode after) {
        List<FieldChange> changes = change.fields();
        FieldManager author = change.manager();
        if (author != null) {
            item.put("manager", author.manager()).put("time", author.time());
        }
        List<FieldChange> fieldChanges =
                objectKey.resource().equals(SECRETS_RESOURCE) ? SecretRedaction.redactChanges(changes) : changes;
        fieldChanges.stream()
                .limit(MAX_FIELDS_PER_CHANGE)
                .map(formatter::formatChange)
                .forEach(item.putArray("fields")::add);
        item.put("moreFields", Math.max(0, fieldChanges.size() - MAX_FIELDS_PER_CHANGE));
        if (objectKey.resource().equals(EVENTS_RESOURCE)) {
            item.set("event", after.retain(Set.of("type", "reason", "message", "involvedObject")));
        }
    }

    private static void putUserAndTime(ObjectNode item, RevisionAuthors.AuthorAndTime write) {
        item.put("user", write.user()).put("time", write.time().toString());
    }

    /** A graceful deletion takes two writes, and the first one identifies who requested it. */
    private static String changeVerb(KeyWrite keyWrite, @Nullable ObjectNode before, @Nullable ObjectNode after) {
        if (keyWrite.created() || keyWrite.deleted()) {
            return keyWrite.created() ? "created" : "deleted";
        }
        boolean begins = before != null
                && after != null
                && !Meta.of(before).isTerminating()
                && Meta.of(after).isTerminating();
        return begins ? "terminating" : "changed";
    }

    /** Returns the object at a revision, or null if it was compacted or cannot be decrypted. */
    private static @Nullable ObjectNode objectAt(ObjectKey objectKey, String key, long revision) {
        try {
            return objectKey
                    .storedResource()
                    .store()
                    .get(key, revision)
                    .filter(entry -> entry.unreadable() == null)
                    .map(entry -> Json.parseObject(entry.value()))
                    .orElse(null);
        } catch (CompactedException e) {
            return null;
        }
    }

    private static String qualifiedName(StoredResource stored) {
        String group = stored.resource().group();
        return stored.resource().resource() + (group.isEmpty() ? "" : "." + group);
    }

    private static long parseRevision(Query query, String parameter, long fallback) {
        String text = query.firstValue(parameter);
        try {
            return text.isEmpty() ? fallback : Math.max(0, Long.parseLong(text));
        } catch (NumberFormatException e) {
            throw ApiException.badRequest(parameter + " must be a revision, not " + Json.quote(text));
        }
    }
}
