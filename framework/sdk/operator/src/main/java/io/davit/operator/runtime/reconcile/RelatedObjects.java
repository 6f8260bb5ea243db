package io.davit.operator.runtime.reconcile;

import io.davit.operator.Ref;
import io.davit.operator.Selection;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.InvalidResultException;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.informer.InformerFactory;
import io.davit.operator.runtime.informer.RelatedCache;
import io.davit.operator.runtime.informer.WatchScope;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Resolves the objects that an operator's {@code @Related} methods reference. */
final class RelatedObjects {

    private record Source(RelatedCache<?> objects, ReferenceIndex references) {

        InformerCache<?> informer() {
            return objects.informer();
        }

        void forget(Key resource) {
            references.forget(resource);
            objects.forget(resource);
        }
    }

    private final Map<String, Source> sources = new LinkedHashMap<>();

    RelatedObjects(OperatorPlan plan, InformerFactory shared, Set<String> namespaces) {
        plan.steps(Role.RELATED).forEach(step -> {
            Class<? extends HasMetadata> type = step.resultShape().type().asSubclass(HasMetadata.class);
            Set<String> where = !plan.namespaced() || step.related().anyNamespace() ? Set.of() : namespaces;
            sources.put(step.name(), new Source(watch(type, step, shared, where), new ReferenceIndex()));
        });
    }

    private static <T extends HasMetadata> RelatedCache<T> watch(
            Class<T> type, Step step, InformerFactory shared, Set<String> namespaces) {
        WatchScope<T> scope = new WatchScope<>(Kind.of(type), step.related().selector(), "", namespaces, "");
        return shared.relatedCache(scope, step.method().getReturnType() == Selection.class);
    }

    Collection<InformerCache<?>> informerCaches() {
        return sources.values().stream()
                .<InformerCache<?>>map(Source::informer)
                .distinct()
                .toList();
    }

    /** The result of resolving a reference. */
    sealed interface Resolution {

        record Objects(List<? extends HasMetadata> objects) implements Resolution {}

        /**
         * A referenced object does not exist.
         *
         * @param objects the referenced objects that exist
         */
        record Missing(String object, List<? extends HasMetadata> objects) implements Resolution {}
    }

    /** Resolves a method's references and registers the resource to be enqueued when they change. */
    Resolution find(Key resource, Step step, Object result, String method) {
        Source source = sourceFor(step);
        return switch (result) {
            case Optional<?> optional
            when optional.isEmpty() -> {
                source.forget(resource);
                yield new Resolution.Objects(List.of());
            }
            case Optional<?> optional -> find(resource, step, optional.get(), method);
            case Ref<?> ref -> resolveByName(resource, step, List.of(ref), source, method);
            case List<?> refs -> resolveByName(resource, step, refs, source, method);
            case Selection<?> selection -> {
                source.references().registerLabels(resource, selection.labels());
                String namespace = step.related().anyNamespace()
                                || !source.informer().scope().kind().namespaced()
                        ? null
                        : resource.namespace();
                yield new Resolution.Objects(source.objects().listByLabels(resource, namespace, selection.labels()));
            }
            default ->
                throw new InvalidResultException(
                        method + " returned a " + result.getClass().getSimpleName());
        };
    }

    private static Resolution resolveByName(Key resource, Step step, List<?> refs, Source source, String method) {
        Kind<?> kind = source.informer().scope().kind();
        Key[] keys = refs.stream()
                .map(each -> {
                    if (each instanceof Ref<?> ref) {
                        return resolveKey(resource, step, ref, kind, method);
                    }
                    throw new InvalidResultException(method + " returned a list with null; omit it");
                })
                .toArray(Key[]::new);
        source.references().registerNames(resource, keys);
        List<HasMetadata> objects = new ArrayList<>();
        Map<Key, ? extends HasMetadata> existing = source.objects().getByNames(resource, List.of(keys));
        List<Key> missing = new ArrayList<>();
        for (Key key : keys) {
            Optional.ofNullable(existing.get(key)).ifPresentOrElse(objects::add, () -> missing.add(key));
        }
        return missing.isEmpty()
                ? new Resolution.Objects(objects)
                : new Resolution.Missing(
                        kind.describe(
                                missing.getFirst().namespace(),
                                missing.getFirst().name()),
                        objects);
    }

    private static Key resolveKey(Key resource, Step step, Ref<?> ref, Kind<?> kind, String method) {
        String namespace = !kind.namespaced() ? null : ref.namespace() == null ? resource.namespace() : ref.namespace();
        rejectOtherNamespace(resource, step, namespace, method);
        if (kind.namespaced() && namespace == null) {
            throw new InvalidResultException(
                    "%s references %s without a namespace; set one, because the resource is cluster-scoped"
                            .formatted(method, kind.describe(null, ref.name())));
        }
        return new Key(namespace, ref.name());
    }

    private static void rejectOtherNamespace(Key resource, Step step, @Nullable String namespace, String method) {
        String homeNamespace = resource.namespace();
        if (homeNamespace != null
                && namespace != null
                && !namespace.equals(homeNamespace)
                && !step.related().anyNamespace()) {
            throw new InvalidResultException(
                    "%s references an object in namespace %s; set anyNamespace = true if that is intended"
                            .formatted(method, namespace));
        }
    }

    void forget(Key resource) {
        sources.values().forEach(source -> source.forget(resource));
    }

    /** Calls the listener with each change and the resources that it may concern. */
    void onChange(BiConsumer<Key, String> listener) {
        sources.values()
                .forEach(source -> source.informer()
                        .onChange(change -> source.references()
                                .resourcesAffectedBy(change)
                                .forEach(resource -> listener.accept(
                                        resource, describe(source, change.object()) + " " + change.verb()))));
    }

    /** The object may have only metadata, which does not tell its kind. */
    private static String describe(Source source, HasMetadata object) {
        Key key = Key.of(object);
        return source.informer().scope().kind().describe(key.namespace(), key.name());
    }

    private Source sourceFor(Step step) {
        Source source = sources.get(step.name());
        if (source == null) {
            throw new IllegalStateException("no watch for " + step.name());
        }
        return source;
    }
}
