package io.davit.registry.policy;

import io.davit.model.GroupVersionKind;
import io.davit.model.json.Json;
import io.davit.policy.MisconfiguredPolicyException;
import io.davit.policy.ParamKind;
import io.davit.policy.ParamReference;
import io.davit.policy.ParamSource;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.StoredResource;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.watchcache.WatchCache;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * Provides policy parameters from the cache. Each object revision is parsed once, and the tree lives as long as that
 * revision. The trees are shared, so only expressions, which do not modify them, may use them.
 */
final class CachingParamSource implements ParamSource {

    /** The cache limit, which no reasonable policy reaches. Further parameters are parsed on each use. */
    private static final int MAX_CACHE_ENTRIES = 1000;

    private final Catalog catalog;
    private final Map<CachedObject, CachedParam> cache = Collections.synchronizedMap(new WeakHashMap<>());

    CachingParamSource(Catalog catalog) {
        this.catalog = catalog;
    }

    @Override
    public ParamLister listerFor(ParamKind paramKind) throws MisconfiguredPolicyException {
        GroupVersionKind kind = paramKind.kind();
        ServedVersion servedVersion = catalog.find(kind);
        if (servedVersion == null) {
            String version = kind.group().isEmpty() ? "/" + kind.version() : kind.apiVersion();
            throw new MisconfiguredPolicyException(
                    "failed to find resource referenced by paramKind: '" + version + ", Kind=" + kind.kind() + "'");
        }
        return (reference, namespace) -> findParams(servedVersion, reference, namespace).stream()
                .map(state -> parseCached(servedVersion, state))
                .toList();
    }

    private static List<CachedObject> findParams(ServedVersion params, ParamReference reference, String namespace)
            throws MisconfiguredPolicyException {
        StoredResource stored = params.storage();
        return reference.applyNotFoundAction(
                findParams(stored, reference, reference.resolveNamespace(stored.namespaced(), namespace)));
    }

    private static List<CachedObject> findParams(
            StoredResource storedResource, ParamReference reference, String namespace) {
        WatchCache cache = storedResource.cache();
        if (!reference.name().isEmpty()) {
            CachedObject one = cache.get(storedResource.key(namespace, reference.name()));
            return one == null ? List.of() : List.of(one);
        }
        return cache.list(
                        storedResource.keyPrefix(namespace),
                        null,
                        0,
                        object -> reference.selector() != null
                                && reference.selector().matches(object.labels()))
                .objects();
    }

    private ObjectNode parseCached(ServedVersion servedVersion, CachedObject state) {
        CachedParam before = cache.get(state);
        if (before != null && before.servedVersion == servedVersion) {
            return before.tree;
        }
        ObjectNode tree = Json.parseObject(servedVersion.render(state));
        if (cache.size() < MAX_CACHE_ENTRIES) {
            cache.put(state, new CachedParam(servedVersion, tree));
        }
        return tree;
    }

    private record CachedParam(ServedVersion servedVersion, ObjectNode tree) {}
}
