package io.davit.diagnosis.tree;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.diagnosis.tree.ObjectTree.Found;
import io.davit.diagnosis.tree.ObjectTree.Relation;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.HomeOwnershipMetadata;
import io.davit.operator.runtime.apply.OwnershipMetadata;
import io.davit.operator.runtime.discovery.ServerResource;
import io.davit.operator.runtime.explain.ResourceReport.Reference;
import io.davit.operator.runtime.state.StateAnnotation;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds what belongs to a resource: objects with an owner reference to it, those that Davit tracks by a label, the PVCs
 * of workloads, and the related objects that its operator reports.
 */
public final class TreeReader {

    /** Each resource costs a port forward to every operator. */
    private static final int MAX_ASKED_RESOURCES = 20;

    /** @param operators what the operators have reported about the root */
    public record Result(Found root, OperatorPods.Responses operators) {}

    private record Target(ServerResource type, Key key, Relation relation) {

        String id() {
            return type.groupResource() + "/" + key;
        }
    }

    private record Fetched(
            Target target,
            Optional<LiveObject> object,
            @Nullable KubernetesClientException failure) {}

    private final ClusterReader cluster;
    private final OperatorPods operators;
    private final Set<String> visited = new HashSet<>();
    private final Map<String, Map<String, List<Target>>> ownedByNamespace = new HashMap<>();
    private final Map<String, Map<String, List<LiveObject>>> eventsByNamespace = new HashMap<>();
    private int askedResources;

    private TreeReader(ClusterReader cluster, OperatorPods operators) {
        this.cluster = cluster;
        this.operators = operators;
    }

    public static Result read(ClusterReader cluster, OperatorPods operators, LiveObject resource) {
        TreeReader reader = new TreeReader(cluster, operators);
        reader.visited.add(new Target(resource.type(), resource.key(), Relation.DEPENDENT).id());
        OperatorPods.Responses responses = operators.ask(resource);
        return new Result(reader.expand(resource, Relation.DEPENDENT, responses.reports()), responses);
    }

    private Found expand(LiveObject object, Relation relation, List<OperatorPods.PodReport> reports) {
        List<ObjectTree> children = new ArrayList<>(readAll(Stream.concat(owned(object), tracked(object, reports))));
        // Last, so that a PVC is shown below its pod.
        children.addAll(readAll(
                cluster.findType("v1", "PersistentVolumeClaim").stream().flatMap(type -> claims(object, type))));
        children.addAll(readAll(remainingContent(object)));
        children.addAll(readAll(reports.stream()
                .flatMap(each -> each.report().related().stream())
                .flatMap(this::resolve)));
        return new Found(object, relation, eventsOf(object), children);
    }

    private List<ObjectTree> readAll(Stream<Target> targets) {
        List<Target> unvisited = targets.sorted(Comparator.comparing(Target::relation)
                        .thenComparing(each -> each.type().kind())
                        .thenComparing(each -> each.key().toString()))
                .filter(each -> visited.add(each.id()))
                .toList();
        return ClusterReader.inParallel(unvisited, this::fetch).stream()
                .map(this::toTree)
                .toList();
    }

    private Fetched fetch(Target target) {
        try {
            return new Fetched(target, cluster.get(target.type(), target.key()), null);
        } catch (KubernetesClientException e) {
            cluster.addGap(target.type(), target.key(), e);
            return new Fetched(target, Optional.empty(), e);
        }
    }

    private ObjectTree toTree(Fetched fetched) {
        Relation relation = fetched.target().relation();
        String name = fetched.target().type().kind() + " " + fetched.target().key();
        if (fetched.failure() instanceof KubernetesClientException failure) {
            return new ObjectTree.Unknown(name, relation, ClusterReader.describe(failure));
        }
        if (fetched.object().isEmpty()) {
            return new ObjectTree.Missing(name, relation);
        }
        LiveObject object = fetched.object().get();
        if (relation != Relation.DEPENDENT && !(relation == Relation.REQUIRED && object.isCustomResource())) {
            return new Found(object, relation, List.of(), List.of());
        }
        boolean ask = !operatorNames(object).isEmpty() && askedResources++ < MAX_ASKED_RESOURCES;
        return expand(object, relation, ask ? operators.ask(object).reports() : List.of());
    }

    /** A cluster-scoped owner may own objects in any namespace; a namespaced one only in its own. */
    private Stream<Target> owned(LiveObject owner) {
        String namespace = owner.namespace();
        if (namespace == null && !owner.isCustomResource() && visited.size() > 1) {
            return Stream.empty(); // not worth listing the whole cluster for a dependent such as a ClusterRole
        }
        return ownedByNamespace
                .computeIfAbsent(Objects.requireNonNullElse(namespace, ""), any -> indexByOwner(namespace))
                .getOrDefault(owner.uid(), List.of())
                .stream();
    }

    private Map<String, List<Target>> indexByOwner(@Nullable String namespace) {
        Map<String, List<Target>> targetsByOwner = new HashMap<>();
        List<ServerResource> types = namespace == null ? cluster.ownableTypes() : namespacedTypes();
        forEachObject(
                types,
                namespace,
                "",
                (type, object) -> object.getMetadata()
                        .getOwnerReferences()
                        .forEach(owner -> targetsByOwner
                                .computeIfAbsent(owner.getUid(), any -> new ArrayList<>())
                                .add(new Target(type, Key.of(object), Relation.DEPENDENT))));
        return targetsByOwner;
    }

    /** Returns Davit's dependents without an owner reference: kept, restored, cluster-scoped, or in another namespace. */
    private Stream<Target> tracked(LiveObject resource, List<OperatorPods.PodReport> reports) {
        Set<String> names = new TreeSet<>(operatorNames(resource));
        reports.forEach(each -> names.add(each.report().operator()));
        ServerResource resourceType = resource.type();
        Kind<?> kind = new Kind<>(
                GenericKubernetesResource.class,
                resourceType.apiVersion(),
                resourceType.kind(),
                resourceType.plural(),
                resourceType.namespaced());
        List<Target> targets = new ArrayList<>();
        for (String name : names) {
            OwnershipMetadata ownership = new HomeOwnershipMetadata(name, kind);
            BiConsumer<ServerResource, HasMetadata> collect = (type, object) -> {
                if (object.getMetadata().getLabels().containsKey(ownership.componentLabelKey())
                        && ownership.findPrimaryKey(object).equals(Optional.of(resource.key()))) {
                    targets.add(new Target(type, Key.of(object), Relation.DEPENDENT));
                }
            };
            // The namespace has been listed already, and may be all that the user can read.
            if (resource.namespace() != null) {
                forEachObject(namespacedTypes(), resource.namespace(), "", collect);
            }
            forEachObject(
                    cluster.ownableTypes(),
                    null,
                    resource.namespace() == null ? "" : ownership.labelSelector(),
                    collect);
        }
        return targets.stream();
    }

    /** Returns the names of the Davit operators that may manage the object, from the traces that they leave. */
    private static Set<String> operatorNames(LiveObject object) {
        JsonNode metadata = object.json().path("metadata");
        Stream<String> annotators = metadata.path("annotations")
                .propertyStream()
                .map(Map.Entry::getKey)
                .filter(StateAnnotation::isBookkeeping)
                .map(key -> key.substring(0, key.indexOf('/')));
        Stream<String> statusWriters = metadata.path("managedFields")
                .valueStream()
                .filter(entry -> object.isCustomResource()
                        && entry.path("operation").asText().equals("Apply")
                        && entry.path("subresource").asText().equals("status"))
                .map(entry -> entry.path("manager").asText());
        Stream<String> finalizers = metadata.path("finalizers")
                .valueStream()
                .map(each -> each.asText().split("/", 2)[0])
                .filter(object.resourceName()::equals);
        return Stream.of(annotators, statusWriters, finalizers)
                .flatMap(each -> each)
                .filter(name -> name.matches("[a-z0-9]([-.a-z0-9]*[a-z0-9])?"))
                .collect(Collectors.toSet());
    }

    private void forEachObject(
            List<ServerResource> types,
            @Nullable String namespace,
            String selector,
            BiConsumer<ServerResource, HasMetadata> action) {
        List<List<HasMetadata>> lists =
                ClusterReader.inParallel(types, type -> cluster.tryListMetadata(type, namespace, selector));
        for (int i = 0; i < types.size(); i++) {
            for (HasMetadata object : lists.get(i)) {
                action.accept(types.get(i), object);
            }
        }
    }

    /** Returns a pod's PVCs, or those of a StatefulSet, which keeps them after their pods are gone. */
    private Stream<Target> claims(LiveObject object, ServerResource type) {
        Stream<String> used = object.is("Pod")
                ? object.json()
                        .at("/spec/volumes")
                        .valueStream()
                        .map(volume ->
                                volume.at("/persistentVolumeClaim/claimName").asText())
                : Stream.empty();
        Stream<String> retained = object.type().groupResource().equals("statefulsets.apps")
                ? object.json()
                        .at("/spec/volumeClaimTemplates")
                        .valueStream()
                        .map(template -> template.at("/metadata/name").asText() + "-" + object.name() + "-")
                        .flatMap(prefix -> cluster.tryListMetadata(type, object.namespace(), "").stream()
                                .map(claim -> claim.getMetadata().getName())
                                .filter(name -> name.startsWith(prefix)
                                        && name.substring(prefix.length()).matches("[0-9]+")))
                : Stream.empty();
        return Stream.concat(used, retained)
                .filter(name -> !name.isEmpty())
                .map(name -> new Target(type, new Key(object.namespace(), name), Relation.DEPENDENT));
    }

    /** Returns the objects whose finalizers hold up the deletion of a namespace. */
    private Stream<Target> remainingContent(LiveObject namespace) {
        List<Target> targets = new ArrayList<>();
        if (namespace.is("Namespace") && namespace.isBeingDeleted()) {
            forEachObject(namespacedTypes(), namespace.name(), "", (type, object) -> {
                if (object.isMarkedForDeletion()) {
                    targets.add(new Target(type, Key.of(object), Relation.DEPENDENT));
                }
            });
        }
        return targets.stream();
    }

    private List<ServerResource> namespacedTypes() {
        return cluster.ownableTypes().stream()
                .filter(ServerResource::namespaced)
                .toList();
    }

    private Stream<Target> resolve(Reference reference) {
        Relation relation = reference.required() ? Relation.REQUIRED : Relation.OPTIONAL;
        return cluster.findType(reference.apiVersion(), reference.kind()).stream()
                .flatMap(type -> reference.name() instanceof String name
                        ? Stream.of(new Target(type, new Key(reference.namespace(), name), relation))
                        : cluster.tryListMetadata(type, reference.namespace(), reference.labelSelector()).stream()
                                .map(object -> new Target(type, Key.of(object), relation)));
    }

    private List<LiveObject> eventsOf(LiveObject object) {
        return eventsByNamespace
                .computeIfAbsent(
                        Objects.requireNonNullElse(object.namespace(), "default"),
                        namespace -> cluster.tryList(cluster.coreType("Event"), namespace).stream()
                                .sorted(Comparator.comparing(TreeReader::lastSeen))
                                .collect(Collectors.groupingBy(event -> event.text("/involvedObject/uid"))))
                .getOrDefault(object.uid(), List.of());
    }

    private static String lastSeen(LiveObject event) {
        return Stream.of("/series/lastObservedTime", "/lastTimestamp", "/eventTime", "/metadata/creationTimestamp")
                .map(event::text)
                .filter(time -> !time.isEmpty())
                .findFirst()
                .orElse("");
    }
}
