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

    private static final GroupVersionResource NAMESPACES_RESOURCE = new GroupVersionResource("", "v1", "namespaces");
    private static final GroupResource NAMESPACES_GROUP_RESOURCE = NAMESPACES_RESOURCE.groupResource();

    private final Attributes attributes;
    private final Catalog catalog;
    private final Authorizer authorizer;
    private final MatchedVersion requestVersion;
    private final Map<GroupVersionResource, ObjectNode> objectsByVersion = new HashMap<>();
    private final Map<GroupVersionResource, ObjectNode> oldObjectsByVersion = new HashMap<>();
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
            cached = findEquivalentVersions();
            equivalentVersions = cached;
        }
        return cached;
    }

    private List<MatchedVersion> findEquivalentVersions() {
        List<MatchedVersion> versions = new ArrayList<>();
        for (ServedVersion other : catalog.all()) {
            Subresource part = other.definition().subresource(subresource());
            if (other.storage() == targetVersion().storage()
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
        return !namespace().isEmpty() || isNamespaceResource();
    }

    @Override
    public Map<String, String> namespaceLabels() {
        ObjectNode object = attributes.object();
        if (isNamespaceResource() && subresource().isEmpty() && object != null) {
            return Meta.of(object).labels();
        }
        return requireNamespace(namespace()).labels();
    }

    @Override
    public @Nullable ObjectNode namespaceObject() {
        return isNamespaceResource() || namespace().isEmpty()
                ? null
                : requireNamespace(namespace()).tree();
    }

    private boolean isNamespaceResource() {
        return targetVersion().groupResource().equals(NAMESPACES_GROUP_RESOURCE);
    }

    private CachedObject requireNamespace(String name) {
        ServedVersion namespaces = catalog.require(NAMESPACES_RESOURCE);
        CachedObject cached =
                namespaces.storage().cache().get(namespaces.storage().key("", name));
        if (cached == null) {
            throw ApiException.notFound(NAMESPACES_GROUP_RESOURCE, name);
        }
        return cached;
    }

    @Override
    public @Nullable Map<String, String> labels() {
        return labelsOf(attributes.object());
    }

    @Override
    public @Nullable Map<String, String> oldLabels() {
        return labelsOf(attributes.old());
    }

    private static @Nullable Map<String, String> labelsOf(@Nullable ObjectNode object) {
        return object == null ? null : Meta.of(object).labels();
    }

    @Override
    public @Nullable ObjectNode object(MatchedVersion version) {
        ObjectNode object = attributes.object();
        return object == null
                ? null
                : objectsByVersion.computeIfAbsent(version.resource(), any -> convert(object, resolveVersion(version)));
    }

    @Override
    public @Nullable ObjectNode oldObject(MatchedVersion version) {
        ObjectNode old = attributes.old();
        return old == null
                ? null
                : oldObjectsByVersion.computeIfAbsent(version.resource(), any -> convert(old, resolveVersion(version)));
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
        ServedVersion resolved = resolveVersion(version);
        if (version.kind().equals(resolved.definition().kind())) {
            return resolved.codec().decode(tree);
        }
        KindCodec codec = Objects.requireNonNull(KindCodec.forKind(version.kind()), "types of a subresource");
        io.davit.kinds.codec.DecodedObject read = codec.decode(tree);
        return new Decoded(read.object(), read.warnings(), read.strictErrorMessage());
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
            ServedVersion resolved = resolveVersion(version);
            working = resolved.codec().servedToWorking(changed);
            if (resolved != targetVersion()) {
                working =
                        targetVersion().codec().storedToWorking(resolved.codec().workingToStored(working));
            }
            targetVersion().strategy().setDefaults(working);
        }
        object.removeAll();
        object.setAll(working);
        objectsByVersion.clear();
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
