package io.davit.operator.runtime.reconcile.related;

import io.davit.operator.Ref;
import io.davit.operator.Selection;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.Input;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.DeletionLog;
import io.davit.operator.runtime.apply.InvalidResultException;
import io.davit.operator.runtime.apply.Location;
import io.davit.operator.runtime.explain.ResourceReport.Reference;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.informer.InformerFactory;
import io.davit.operator.runtime.informer.RelatedCache;
import io.davit.operator.runtime.informer.WatchScope;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Resolves the objects that an operator's {@code @Related} methods reference. */
public final class RelatedObjects {

    private record Source(
            Step step,
            Location location,
            RelatedCache<?> relatedCache,
            ReferenceIndex referenceIndex,
            Referrers referrers) {

        InformerCache<?> informerCache() {
            return relatedCache.informerCache();
        }

        void releaseReferences(Key resource) {
            referenceIndex.unregister(resource);
            referrers.release(resource);
            relatedCache.releaseReferences(resource);
        }

        Stream<Reference> referencesOf(Key resource) {
            boolean required = step.relatedAnnotation().required();
            String namespace = selectionNamespace(resource);
            return Stream.of(
                            referenceIndex
                                    .namesRegisteredBy(resource)
                                    .map(key -> reference(key.namespace(), key.name(), "", required)),
                            referrers
                                    .keysFor(resource)
                                    .filter(key -> namespace == null || namespace.equals(key.namespace()))
                                    .map(key -> reference(key.namespace(), key.name(), "", false)),
                            referenceIndex
                                    .labelsRegisteredBy(resource)
                                    .map(labels -> reference(namespace, null, selectorFor(labels), false)))
                    .flatMap(each -> each);
        }

        /** Returns the namespace to which a resource's selections are limited, if there is one. */
        @Nullable
        String selectionNamespace(Key resource) {
            return step.relatedAnnotation().anyNamespace()
                            || !informerCache().scope().kind().namespaced()
                    ? null
                    : location.namespaceOf(resource);
        }

        private String selectorFor(Map<String, String> labels) {
            return Stream.concat(
                            Stream.of(step.relatedAnnotation().selector()).filter(each -> !each.isEmpty()),
                            labels.entrySet().stream()
                                    .map(label -> label.getKey() + "=" + label.getValue())
                                    .sorted())
                    .collect(Collectors.joining(","));
        }

        private Reference reference(
                @Nullable String namespace, @Nullable String name, String selector, boolean required) {
            Kind<?> kind = informerCache().scope().kind();
            return new Reference(kind.apiVersion(), kind.name(), namespace, name, selector, required);
        }
    }

    private final Map<String, Source> sourcesByMethod = new LinkedHashMap<>();

    private final OperatorPlan plan;
    private final DeletionLog deletions;

    public RelatedObjects(
            OperatorPlan plan,
            Location location,
            InformerFactory informerFactory,
            Set<String> namespaces,
            DeletionLog deletions) {
        this.plan = plan;
        this.deletions = deletions;
        plan.steps(Role.RELATED).filter(location::holdsObjectsOf).forEach(step -> {
            Class<? extends HasMetadata> type = step.resultShape().type().asSubclass(HasMetadata.class);
            Set<String> watchedNamespaces =
                    !plan.namespaced() || step.relatedAnnotation().anyNamespace() ? location.namespaces() : namespaces;
            RelatedCache<?> cache = createCache(type, step, informerFactory, watchedNamespaces);
            sourcesByMethod.put(
                    step.name(),
                    new Source(
                            step,
                            location,
                            cache,
                            new ReferenceIndex(),
                            new Referrers(plan.type(), cache.informerCache())));
        });
    }

    private static <T extends HasMetadata> RelatedCache<T> createCache(
            Class<T> type, Step step, InformerFactory informerFactory, Set<String> namespaces) {
        WatchScope<T> scope =
                new WatchScope<>(Kind.of(type), step.relatedAnnotation().selector(), "", namespaces, "");
        return informerFactory.relatedCache(scope, step.method().getReturnType() == Selection.class);
    }

    public Collection<InformerCache<?>> informerCaches() {
        return sourcesByMethod.values().stream()
                .<InformerCache<?>>map(Source::informerCache)
                .distinct()
                .toList();
    }

    public InformerCache<?> informerCacheOf(Step step) {
        return sourceFor(step).informerCache();
    }

    /** Resolves a method's references, and registers the resource to be enqueued when they change. */
    public StepOutcome resolve(Arguments arguments, Object references, String method) {
        Step step = arguments.step();
        StepResult result = resolveReferences(Key.of(arguments.resource()), step, references, method);
        return switch (result) {
            case StepResult.Objects found ->
                StepOutcome.of(new StepResult.Objects(found.objects(), arguments.permit()));
            case StepResult.Absent absent ->
                new StepOutcome(
                        new StepResult.Absent(absent.cause(), absent.others(), absent.missing(), arguments.permit()),
                        reportsMissing(step) ? Report.of(absent.cause()) : Report.EMPTY);
            default -> StepOutcome.of(result);
        };
    }

    /** A method that takes an {@code Outcome} learns what is missing, and decides whether that is a problem. */
    private boolean reportsMissing(Step related) {
        return related.relatedAnnotation().required()
                && plan.steps().stream()
                        .flatMap(step -> step.inputs().stream())
                        .noneMatch(input -> input instanceof Input.OutcomeInput(Input.Result result)
                                && result.stepName().equals(related.name()));
    }

    private StepResult resolveReferences(Key resource, Step step, Object result, String method) {
        Source source = sourceFor(step);
        return switch (result) {
            case Optional<?> optional
            when optional.isEmpty() -> {
                source.releaseReferences(resource);
                yield new StepResult.Objects(List.of(), Permit.DELETE);
            }
            case Optional<?> optional -> resolveReferences(resource, step, optional.get(), method);
            case Ref<?> ref -> resolveByName(resource, step, List.of(ref), source, method);
            case List<?> refs -> resolveByName(resource, step, refs, source, method);
            case Selection<?> selection ->
                new StepResult.Objects(select(resource, selection, source, method), Permit.DELETE);
            default ->
                throw new InvalidResultException(
                        method + " returned a " + result.getClass().getSimpleName());
        };
    }

    private List<? extends HasMetadata> select(Key resource, Selection<?> selection, Source source, String method) {
        String namespace = source.selectionNamespace(resource);
        source.informerCache().requireKnown(namespace);
        Stream<? extends HasMetadata> objects;
        if (selection.reference() instanceof Selection.Reference<?> reference) {
            objects = source.referrers().find(resource, reference, method).stream()
                    .filter(object -> namespace == null
                            || namespace.equals(object.getMetadata().getNamespace()));
        } else {
            source.referenceIndex().registerLabels(resource, namespace, selection.labels());
            objects = source.relatedCache().listByLabels(resource, namespace, selection.labels()).stream();
        }
        return objects.filter(object -> !deletions.isStale(object)).toList();
    }

    private static StepResult resolveByName(Key resource, Step step, List<?> refs, Source source, String method) {
        Kind<?> kind = source.informerCache().scope().kind();
        Key[] keys = refs.stream()
                .map(each -> {
                    if (each instanceof Ref<?> ref) {
                        return resolveKey(resource, source, ref, kind, method);
                    }
                    throw new InvalidResultException(method + " returned a list with null; omit it");
                })
                .toArray(Key[]::new);
        source.referenceIndex().registerNames(resource, keys);
        for (Key key : keys) {
            source.informerCache().requireKnown(key.namespace());
        }
        List<HasMetadata> objects = new ArrayList<>();
        Map<Key, ? extends HasMetadata> existing = source.relatedCache().getByNames(resource, List.of(keys));
        List<Ref<?>> missing = new ArrayList<>();
        Key firstMissing = null;
        for (int i = 0; i < keys.length; i++) {
            if (existing.get(keys[i]) instanceof HasMetadata object) {
                objects.add(object);
            } else {
                missing.add((Ref<?>) refs.get(i));
                firstMissing = firstMissing == null ? keys[i] : firstMissing;
            }
        }
        if (firstMissing == null) {
            return new StepResult.Objects(objects, Permit.DELETE);
        }
        String message = kind.describe(firstMissing.namespace(), firstMissing.name()) + " does not exist";
        return new StepResult.Absent(
                new Problem(step.name(), Severity.WAITING, "Missing", message), objects, missing, Permit.DELETE);
    }

    private static Key resolveKey(Key resource, Source source, Ref<?> ref, Kind<?> kind, String method) {
        Location location = source.location();
        String namespace = kind.namespaced()
                ? location.resolveNamespace(
                        resource, ref.namespace(), source.step().usesAnyNamespace())
                : null;
        requireAllowedNamespace(location.namespaceOf(resource), source.step(), namespace, method);
        if (kind.namespaced() && namespace == null) {
            throw new InvalidResultException(
                    "%s references %s without a namespace; set one, because the resource is cluster-scoped"
                            .formatted(method, kind.describe(null, ref.name())));
        }
        Key key = new Key(namespace, ref.name());
        location.requireAllowed(key);
        return key;
    }

    private static void requireAllowedNamespace(
            @Nullable String resourceNamespace, Step step, @Nullable String namespace, String method) {
        if (resourceNamespace != null
                && namespace != null
                && !namespace.equals(resourceNamespace)
                && !step.relatedAnnotation().anyNamespace()) {
            throw new InvalidResultException(
                    "%s references an object in namespace %s; set anyNamespace = true if that is intended"
                            .formatted(method, namespace));
        }
    }

    /** Returns what the methods have last returned for the resource. */
    public List<Reference> referencesOf(Key resource) {
        return sourcesByMethod.values().stream()
                .flatMap(source -> source.referencesOf(resource))
                .distinct()
                .toList();
    }

    public List<Reference> referencesOf(Key resource, Step step) {
        return sourceFor(step).referencesOf(resource).toList();
    }

    public void releaseReferences(Key resource) {
        sourcesByMethod.values().forEach(source -> source.releaseReferences(resource));
    }

    /** Calls the listener with each change and the resources that it may concern. */
    public void onChange(BiConsumer<Key, String> listener) {
        for (Source source : sourcesByMethod.values()) {
            source.informerCache()
                    .onChange(change -> Stream.concat(
                                    source.referenceIndex().resourcesAffectedBy(change).stream(),
                                    source.referrers().onChange(Key.of(change.object())))
                            .forEach(resource -> listener.accept(
                                    resource, describe(source, change.object()) + " " + change.verb())));
        }
    }

    /** The object may have only metadata, which does not tell its kind. */
    private static String describe(Source source, HasMetadata object) {
        Key key = Key.of(object);
        return source.informerCache().scope().kind().describe(key.namespace(), key.name());
    }

    private Source sourceFor(Step step) {
        Source source = sourcesByMethod.get(step.name());
        if (source == null) {
            throw new IllegalStateException("no watch for " + step.name());
        }
        return source;
    }
}
