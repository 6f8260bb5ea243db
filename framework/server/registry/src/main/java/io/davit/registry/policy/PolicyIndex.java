package io.davit.registry.policy;

import io.davit.model.GroupResource;
import io.davit.model.meta.Meta;
import io.davit.policy.BoundPolicy;
import io.davit.policy.PoliciesByResource;
import io.davit.policy.Policy;
import io.davit.policy.PolicyBinding;
import io.davit.registry.resource.StoredResource;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.watchcache.WatchCache;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Indexes the bound policies of one kind, sorted by name, each parsed and compiled once.
 *
 * <p>The index is rebuilt on access if a policy or binding has changed, which takes two counter reads to detect. A
 * change therefore applies to the next request.
 */
final class PolicyIndex<P extends Policy> {

    private final StoredResource policyStorage;
    private final StoredResource bindingStorage;
    private final Function<ObjectNode, P> parser;
    private volatile @Nullable IndexSnapshot<P> snapshot;

    PolicyIndex(StoredResource policyStorage, StoredResource bindingStorage, Function<ObjectNode, P> parser) {
        this.policyStorage = policyStorage;
        this.bindingStorage = bindingStorage;
        this.parser = parser;
    }

    /** Returns the policies that may match a write to the resource. */
    List<BoundPolicy<P>> boundPolicies(GroupResource resource) {
        IndexSnapshot<P> cached = snapshot;
        return (cached != null && cached.isCurrent(policyStorage.cache(), bindingStorage.cache()) ? cached : refresh())
                .boundPolicies.candidatesFor(resource);
    }

    private synchronized IndexSnapshot<P> refresh() {
        IndexSnapshot<P> cached = snapshot;
        WatchCache policyCache = policyStorage.cache();
        WatchCache bindingCache = bindingStorage.cache();
        if (cached != null && cached.isCurrent(policyCache, bindingCache)) {
            return cached;
        }
        // read the counters first, so that a concurrent change invalidates the snapshot
        long policyChangeCount = policyCache.changeCount();
        long bindingChangeCount = bindingCache.changeCount();
        Map<String, List<PolicyBinding>> byPolicy = new TreeMap<>();
        for (CachedObject each : bindingCache.list(bindingStorage.prefix()).objects()) {
            PolicyBinding binding = PolicyBinding.of(each.tree());
            byPolicy.computeIfAbsent(binding.policyName(), name -> new ArrayList<>())
                    .add(binding);
        }
        Map<String, ParsedPolicy<P>> parsedPolicies = new HashMap<>();
        List<BoundPolicy<P>> bound = new ArrayList<>();
        byPolicy.forEach((name, policyBindings) -> {
            CachedObject state = policyCache.get(policyStorage.key("", name));
            if (state != null) {
                ParsedPolicy<P> before = cached == null ? null : cached.parsedByName.get(name);
                ParsedPolicy<P> now =
                        before != null && before.revision == state.revision() ? before : parsePolicy(state, before);
                parsedPolicies.put(name, now);
                bound.add(new BoundPolicy<>(now.policy, policyBindings));
            }
        });
        IndexSnapshot<P> created = new IndexSnapshot<>(
                policyChangeCount,
                bindingChangeCount,
                new PoliciesByResource<>(bound, each -> each.policy().matchConstraints()),
                parsedPolicies);
        snapshot = created;
        return created;
    }

    /** Reuses the compiled policy if only its status or metadata changed. */
    private ParsedPolicy<P> parsePolicy(CachedObject state, @Nullable ParsedPolicy<P> before) {
        ObjectNode object = state.tree();
        Meta meta = Meta.of(object);
        boolean same = before != null && before.uid.equals(meta.uid()) && before.generation == meta.generation();
        P policy = before != null && same ? before.policy : parser.apply(object);
        return new ParsedPolicy<>(state.revision(), meta.uid(), meta.generation(), policy);
    }

    private record ParsedPolicy<P>(long revision, String uid, long generation, P policy) {}

    private record IndexSnapshot<P extends Policy>(
            long policyChangeCount,
            long bindingChangeCount,
            PoliciesByResource<BoundPolicy<P>> boundPolicies,
            Map<String, ParsedPolicy<P>> parsedByName) {

        boolean isCurrent(WatchCache policies, WatchCache bindings) {
            return policyChangeCount == policies.changeCount() && bindingChangeCount == bindings.changeCount();
        }
    }
}
