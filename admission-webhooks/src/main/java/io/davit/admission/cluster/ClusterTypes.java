package io.davit.admission.cluster;

import io.davit.admission.mutation.MutatingPolicyChain;
import io.davit.kinds.codec.KindCodec;
import io.davit.kinds.type.BuiltInSchemas;
import io.davit.model.GroupVersionKind;
import io.davit.model.GroupVersionResource;
import io.davit.patch.typed.Type;
import io.davit.policy.MatchedVersion;
import io.davit.schema.Schema;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Provides the schemas of built-in kinds and of a cluster's CRDs, which are cached for up to a minute. */
public final class ClusterTypes implements MutatingPolicyChain.TypeResolver {

    private static final Duration CACHE_TTL = Duration.ofMinutes(1);
    private static final Schema METADATA_SCHEMA = Objects.requireNonNull(
            BuiltInSchemas.schemaFor(new GroupVersionKind("meta.k8s.io", "v1", "PartialObjectMetadata"))
                    .property("metadata"));

    private final ClusterReader cluster;
    private final Clock clock;
    private final Map<GroupVersionResource, CachedType> cache = new ConcurrentHashMap<>();

    private record CachedType(Type type, Instant loadedAt) {}

    public ClusterTypes(ClusterReader cluster, Clock clock) {
        this.cluster = cluster;
        this.clock = clock;
    }

    @Override
    public Optional<Type> typeOf(MatchedVersion version) {
        if (KindCodec.forKind(version.kind()) != null) {
            return Optional.of(Type.builtIn(BuiltInSchemas.schemaFor(version.kind())));
        }
        CachedType cached = cache.get(version.resource());
        if (cached != null && cached.loadedAt().plus(CACHE_TTL).isAfter(clock.instant())) {
            return Optional.of(cached.type());
        }
        Optional<Type> type = loadTypeFromCrd(version.resource());
        type.ifPresent(found -> cache.put(version.resource(), new CachedType(found, clock.instant())));
        return type;
    }

    private Optional<Type> loadTypeFromCrd(GroupVersionResource resource) {
        String name = URLEncoder.encode(resource.resource() + "." + resource.group(), StandardCharsets.UTF_8);
        try {
            return cluster.get("/apis/apiextensions.k8s.io/v1/customresourcedefinitions/" + name)
                    .at("/spec/versions")
                    .valueStream()
                    .filter(each -> each.path("name").asString("").equals(resource.version()))
                    .map(each -> each.at("/schema/openAPIV3Schema"))
                    .filter(JsonNode::isObject)
                    .map(schema -> Type.custom(Schema.read((ObjectNode) schema), METADATA_SCHEMA, false))
                    .findFirst();
        } catch (ClusterReader.RequestFailedException e) {
            if (e.isNotFound()) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
