package io.davit.registry.policy;

import io.davit.cel.Authorizer;
import io.davit.kinds.Subresource;
import io.davit.kinds.codec.KindCodec;
import io.davit.model.GroupResource;
import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.policy.MatchedVersion;
import io.davit.policy.PolicyRequest;
import io.davit.registry.admission.Attributes;
import io.davit.registry.request.Caller;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.Decoded;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.VersionCodec;
import io.davit.registry.watchcache.CachedObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An admission request as seen by policies and webhooks. Its objects are converted once per version and cached until
 * they are mutated.
 */
public final class VersionedAdmissionRequest implements PolicyRequest {

    private static final GroupVersionResource NAMESPACES = new GroupVersionResource("", "v1", "namespaces");
    private static final GroupResource NAMESPACE = NAMESPACES.groupResource();

    private final Attributes attributes;
    private final Catalog catalog;
    private final Authorizer authorizer;
    private final MatchedVersion requestVersion;
    private final Map<GroupVersionResource, ObjectNode> objects = new HashMap<>();
    private final Map<GroupVersionResource, ObjectNode> oldObjects = new HashMap<>();
    private @Nullable List<MatchedVersion> equivalentVersions;

    public VersionedAdmissionRequest(Attributes attributes, Catalog catalog, io.davit.rbac.Authorizer authorizer) {
        this.attributes = attributes;
        this.catalog = catalog;
        this.authorizer = new CelAuthorizer(authorizer, attributes.caller());
        this.requestVersion = new MatchedVersion(targetVersion().definition().resource(), attributes.kind());
    }

    private ServedVersion targetVersion() {
        return attributes.target().servedVersion();
    }

    /** Resolves a served version. The request's own version may have been replaced in the catalog since it started. */
    ServedVersion resolveVersion(MatchedVersion version) {
        return version.resource().equals(requestVersion.resource())
                ? targetVersion()
                : Objects.requireNonNull(catalog.find(version.resource()), "a version that was served just now");
    }

    @Override
    public String operation() {
        return attributes.operation().name();
    }

    @Override
    public MatchedVersion requestVersion() {
        return requestVersion;
    }

    @Override
    public List<MatchedVersion> equivalentVersions() {
        List<MatchedVersion> cached = equivalentVersions;
        if (cached == null) {
            cached = findEquivalents();
            equivalentVersions = cached;
        }
        return cached;
    }

    private List<MatchedVersion> findEquivalents() {
        List<MatchedVersion> versions = new ArrayList<>();
        for (ServedVersion other : catalog.all()) {
            Subresource part = other.definition().subresource(subresource());
            if (other.stored() == targetVersion().stored()
                    && other != targetVersion()
                    && (subresource().isEmpty() || part != null)) {
                versions.add(new MatchedVersion(
                        other.definition().resource(),
                        part == null ? other.definition().kind() : part.kind()));
            }
        }
        return versions;
    }

    @Override
    public String subresource() {
        return attributes.target().subresource();
    }

    @Override
    public String name() {
        return attributes.name();
    }

    @Override
    public String namespace() {
        return attributes.namespace();
    }

    @Override
    public boolean hasNamespace() {
        return !namespace().isEmpty() || isNamespace();
    }

    @Override
    public Map<String, String> namespaceLabels() {
        ObjectNode object = attributes.object();
        if (isNamespace() && subresource().isEmpty() && object != null) {
            return Meta.of(object).labels();
        }
        return cachedNamespace(namespace()).labels();
    }

    @Override
    public @Nullable ObjectNode namespaceObject() {
        return isNamespace() || namespace().isEmpty()
                ? null
                : cachedNamespace(namespace()).tree();
    }

    private boolean isNamespace() {
        return targetVersion().groupResource().equals(NAMESPACE);
    }

    private CachedObject cachedNamespace(String name) {
        ServedVersion namespaces = catalog.require(NAMESPACES);
        CachedObject cached =
                namespaces.stored().cache().get(namespaces.stored().key("", name));
        if (cached == null) {
            throw ApiException.notFound(NAMESPACE, name);
        }
        return cached;
    }

    @Override
    public @Nullable Map<String, String> labels() {
        return labels(attributes.object());
    }

    @Override
    public @Nullable Map<String, String> oldLabels() {
        return labels(attributes.old());
    }

    private static @Nullable Map<String, String> labels(@Nullable ObjectNode object) {
        return object == null ? null : Meta.of(object).labels();
    }

    @Override
    public @Nullable ObjectNode object(MatchedVersion version) {
        ObjectNode object = attributes.object();
        return object == null
                ? null
                : objects.computeIfAbsent(version.resource(), any -> convert(object, resolveVersion(version)));
    }

    @Override
    public @Nullable ObjectNode oldObject(MatchedVersion version) {
        ObjectNode old = attributes.old();
        return old == null
                ? null
                : oldObjects.computeIfAbsent(version.resource(), any -> convert(old, resolveVersion(version)));
    }

    private ObjectNode convert(ObjectNode working, ServedVersion version) {
        ObjectNode copy = working.deepCopy();
        if (!attributes.isOwnKind()) {
            return copy;
        }
        VersionCodec targetCodec = targetVersion().codec();
        if (version.codec() == targetCodec) {
            return targetCodec.workingToServed(copy);
        }
        return version.codec().workingToServed(version.codec().storedToWorking(targetCodec.workingToStored(copy)));
    }

    /** Decodes a tree as the kind that a policy sees, normalizing it and reporting unknown fields. */
    public Decoded decode(MatchedVersion version, ObjectNode tree) {
        ServedVersion as = resolveVersion(version);
        if (version.kind().equals(as.definition().kind())) {
            return as.codec().decode(tree);
        }
        KindCodec codec = Objects.requireNonNull(KindCodec.of(version.kind()), "types of a subresource");
        io.davit.kinds.codec.Decoded read = codec.decode(tree);
        return new Decoded(read.object(), read.warnings(), read.strictError());
    }

    /**
     * Replaces the new object and applies defaults.
     *
     * @param changed the object in the given version, of which this request takes ownership
     */
    public void replaceObject(MatchedVersion version, ObjectNode changed) {
        ObjectNode object = Objects.requireNonNull(attributes.object());
        ObjectNode working = changed;
        if (attributes.isOwnKind()) {
            ServedVersion as = resolveVersion(version);
            working = as.codec().servedToWorking(changed);
            if (as != targetVersion()) {
                working = targetVersion().codec().storedToWorking(as.codec().workingToStored(working));
            }
            targetVersion().strategy().setDefaults(working);
        }
        object.removeAll();
        object.setAll(working);
        objects.clear();
    }

    @Override
    public ObjectNode options() {
        return attributes.options();
    }

    @Override
    public boolean dryRun() {
        return attributes.dryRun();
    }

    @Override
    public ObjectNode userInfo() {
        Caller caller = attributes.caller();
        ObjectNode user = Json.object();
        putIfNotEmpty(user, "username", caller.name());
        putIfNotEmpty(user, "uid", caller.uid());
        if (!caller.groups().isEmpty()) {
            ArrayNode groups = user.putArray("groups");
            caller.groups().forEach(groups::add);
        }
        if (!caller.extra().isEmpty()) {
            ObjectNode extra = user.putObject("extra");
            caller.extra().forEach((key, values) -> {
                ArrayNode list = extra.putArray(key);
                values.forEach(list::add);
            });
        }
        return user;
    }

    private static void putIfNotEmpty(ObjectNode into, String field, String text) {
        if (!text.isEmpty()) {
            into.put(field, text);
        }
    }

    @Override
    public Authorizer authorizer() {
        return authorizer;
    }
}
