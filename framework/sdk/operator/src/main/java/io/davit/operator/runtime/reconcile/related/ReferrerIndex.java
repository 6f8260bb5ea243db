package io.davit.operator.runtime.reconcile.related;

import io.davit.operator.Ref;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.Unreadable;
import io.davit.operator.runtime.event.CredentialRedactor;
import io.davit.operator.runtime.informer.InformerCache;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Indexes the objects of a cache by the targets to which they refer. The author's function is known only once its
 * method has been called, so the index is built then, and follows the cache afterward.
 */
final class ReferrerIndex {
    private static final Logger LOG = LoggerFactory.getLogger(ReferrerIndex.class);

    private final InformerCache<?> cache;
    private final Function<Object, ? extends @Nullable Object> reader;
    private final boolean namespacedTargets;
    private final Map<Key, Set<Key>> referrersByTarget = new HashMap<>();
    private final Map<Key, Set<Key>> targetsByReferrer = new HashMap<>();
    private boolean built;

    ReferrerIndex(
            InformerCache<?> cache, Function<Object, ? extends @Nullable Object> reader, boolean namespacedTargets) {
        this.cache = cache;
        this.reader = reader;
        this.namespacedTargets = namespacedTargets;
    }

    /**
     * Returns the objects that refer to the target, sorted by name. One whose references can no longer be read is not
     * left out, because its absence could delete something: the function's exception is thrown instead.
     */
    List<HasMetadata> find(Key target) {
        return referrersOf(target).stream()
                .<HasMetadata>flatMap(key -> cache.get(key).stream())
                .filter(object -> Unreadable.findMarker(object).isPresent()
                        || targetsOf(object).contains(target))
                .sorted(InformerCache.BY_NAME)
                .toList();
    }

    synchronized List<Key> referrersOf(Key target) {
        if (!built) {
            cache.keys().forEach(this::update);
            built = true;
        }
        return List.copyOf(referrersByTarget.getOrDefault(target, Set.of()));
    }

    /** Indexes the current version of an object, and returns its former and its current targets. */
    synchronized Set<Key> update(Key referrer) {
        Set<Key> before = targetsByReferrer.getOrDefault(referrer, Set.of());
        Set<Key> after =
                cache.get(referrer).map(object -> readTargets(object, before)).orElse(Set.of());
        before.forEach(target -> referrersByTarget.computeIfPresent(target, (any, referrers) -> {
            referrers.remove(referrer);
            return referrers.isEmpty() ? null : referrers;
        }));
        after.forEach(target -> referrersByTarget
                .computeIfAbsent(target, any -> new HashSet<>())
                .add(referrer));
        targetsByReferrer.compute(referrer, (any, old) -> after.isEmpty() ? null : after);
        return Stream.concat(before.stream(), after.stream()).collect(Collectors.toSet());
    }

    private Set<Key> readTargets(HasMetadata object, Set<Key> lastKnown) {
        try {
            Set<Key> targets = targetsOf(object);
            return targets.isEmpty() && Unreadable.findMarker(object).isPresent() ? lastKnown : targets;
        } catch (RuntimeException e) {
            CredentialRedactor.logRedactedWarning(LOG, "Could not read the references of " + Kind.describe(object), e);
            return lastKnown;
        }
    }

    private Set<Key> targetsOf(HasMetadata object) {
        List<?> references = switch (reader.apply(object)) {
            case null -> List.of();
            case List<?> list -> list;
            case Object name -> List.of(Ref.to(name.toString()));
        };
        return references.stream().map(each -> keyOf((Ref<?>) each, object)).collect(Collectors.toSet());
    }

    private Key keyOf(Ref<?> reference, HasMetadata referrer) {
        String namespace =
                reference.namespace() == null ? referrer.getMetadata().getNamespace() : reference.namespace();
        return new Key(namespacedTargets ? namespace : null, reference.name());
    }
}
