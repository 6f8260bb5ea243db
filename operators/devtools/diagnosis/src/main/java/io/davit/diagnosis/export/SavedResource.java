package io.davit.diagnosis.export;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.diagnosis.tree.ClusterReader;
import io.davit.diagnosis.tree.LiveObject;
import io.davit.diagnosis.tree.ObjectTree.Found;
import io.davit.diagnosis.tree.OperatorPods;
import io.davit.diagnosis.tree.TreeReader;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.runtime.explain.ResourceReport;
import io.davit.operator.runtime.reconcile.dependent.ObjectId;
import io.davit.operator.runtime.reconcile.dependent.ObjectUsage;
import io.davit.operator.runtime.state.RedactedState;
import io.davit.operator.runtime.state.StateAnnotation;
import io.davit.operator.runtime.state.StateKeys;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A resource with the objects that its operator's decisions depend on, without secrets.
 *
 * @param json a {@code List} whose first item is the resource
 * @param notes what was replaced, what may still be sensitive, and what is missing
 */
public record SavedResource(String json, int objectCount, List<String> notes) {

    /** They decide whether the API server accepts the operator's requests. */
    private static final List<List<String>> NAMESPACE_POLICIES = List.of(
            List.of("v1", "ResourceQuota"), List.of("v1", "LimitRange"), List.of("policy/v1", "PodDisruptionBudget"));

    /** @param included further objects that the operator reads */
    public static SavedResource read(ClusterReader cluster, TreeReader.Result tree, List<LiveObject> included) {
        List<LiveObject> objects = collect(cluster, tree, included);
        List<String> notes = new ArrayList<>();
        List<Redaction.State> states = objects.stream()
                .flatMap(object -> readStates(cluster, tree, object))
                .toList();
        Redaction.Result redacted = Redaction.redact(
                objects,
                states,
                ContainerOutput.read(objects, path -> cluster.api().open(path, "*/*")));

        notes.add(
                "Replaced: the values of Secrets, the strings in encrypted state, and the output of containers. Last-applied annotations are left out.");
        if (!redacted.copies().isEmpty()) {
            notes.add("Also replaced: copies of Secret values in " + String.join(", ", redacted.copies()) + ".");
        }
        notes.add(
                "Review before sharing: specs, ConfigMaps, environment variables, annotations, status messages, Events, node names,"
                        + " addresses, checksums that other tools computed, and the numbers, constants and map keys in state."
                        + " A copy of a Secret's value stays if it has fewer than %d characters or consists of names in the file."
                                .formatted(Placeholders.MIN_SEARCHED_LENGTH));
        cluster.gaps().forEach(gap -> notes.add("Incomplete: could not read " + gap + "."));
        if (tree.operators().reports().isEmpty()) {
            notes.add(
                    "Incomplete: no Davit operator has reported the related objects. Add what the operator reads with --include.");
        }
        if (tree.operators().reports().stream()
                .anyMatch(each -> !each.report().targets().isEmpty())) {
            notes.add("Incomplete: the objects in targets are left out.");
        }
        states.stream()
                .filter(state -> state.content().isEmpty())
                .forEach(state -> notes.add(
                        "Incomplete: the key of %s could not be read, so a test starts without the external state of %s."
                                .formatted(state.annotation().operatorName(), state.object())));

        ObjectNode list =
                JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "List");
        list.putArray("items").addAll(redacted.objects());
        return new SavedResource(list.toString(), objects.size(), notes);
    }

    private static List<LiveObject> collect(ClusterReader cluster, TreeReader.Result tree, List<LiveObject> included) {
        List<LiveObject> members = Stream.concat(tree.root().withDescendants().map(Found::object), included.stream())
                .toList();
        List<LiveObject> withData = ClusterReader.inParallel(
                        members,
                        object -> object.is("Secret")
                                ? cluster.tryGetWithData(object.type(), object.key())
                                : Optional.of(object))
                .stream()
                .flatMap(Optional::stream)
                .toList();
        List<String> namespaces = members.stream()
                .flatMap(object -> Stream.ofNullable(object.namespace()))
                .distinct()
                .toList();
        Stream<LiveObject> policies = NAMESPACE_POLICIES.stream()
                .flatMap(kind -> cluster.findType(kind.getFirst(), kind.getLast()).stream())
                .flatMap(type -> namespaces.stream().flatMap(namespace -> cluster.tryList(type, namespace).stream()));
        Stream<LiveObject> events = tree.root().withDescendants().flatMap(each -> each.events().stream());
        Map<String, LiveObject> byUid = new LinkedHashMap<>();
        Stream.of(withData.stream(), readPrerequisites(cluster, members, namespaces), policies, events)
                .flatMap(each -> each)
                .forEach(object -> byUid.putIfAbsent(
                        object.uid(),
                        new LiveObject(object.type(), object.json().deepCopy())));
        return List.copyOf(byUid.values());
    }

    /** Returns what the objects name: namespaces, storage classes, and the service accounts and configuration of pods. */
    private static Stream<LiveObject> readPrerequisites(
            ClusterReader cluster, List<LiveObject> members, List<String> namespaces) {
        Set<ObjectId> ids = new LinkedHashSet<>();
        namespaces.forEach(name -> ids.add(new ObjectId(Namespace.class, new Key(null, name))));
        for (LiveObject member : members) {
            if (member.is("PersistentVolumeClaim")
                    && !member.text("/spec/storageClassName").isEmpty()) {
                ids.add(new ObjectId(StorageClass.class, new Key(null, member.text("/spec/storageClassName"))));
            }
            ObjectUsage.usedBy(member.toModel()).stream()
                    .sorted(Comparator.comparing(ObjectId::toString))
                    .forEach(ids::add);
        }
        return ClusterReader.inParallel(
                        List.copyOf(ids),
                        id -> cluster.findType(HasMetadata.getApiVersion(id.type()), HasMetadata.getKind(id.type()))
                                .flatMap(type -> cluster.tryGetWithData(type, id.key())))
                .stream()
                .flatMap(Optional::stream);
    }

    private static Stream<Redaction.State> readStates(
            ClusterReader cluster, TreeReader.Result tree, LiveObject object) {
        return object.json()
                .at("/metadata/annotations")
                .propertyStream()
                .flatMap(annotation -> RedactedState.operatorOf(annotation.getKey()).stream())
                .map(operator -> {
                    Optional<String> keySecret = findKeySecret(cluster, tree, operator);
                    StateAnnotation annotation = new StateAnnotation(
                            operator,
                            object.resourceName(),
                            new StateKeys(cluster.api(), keySecret.orElse(""), Clock.systemUTC()));
                    try {
                        return new Redaction.State(
                                object,
                                annotation,
                                keySecret.map(any -> annotation.read(
                                        object.key(), object.toModel().getMetadata())));
                    } catch (KubernetesClientException e) {
                        return new Redaction.State(object, annotation, Optional.empty());
                    }
                });
    }

    /** Returns the Secret that the operator has reported, or else the only one with the default name. */
    private static Optional<String> findKeySecret(ClusterReader cluster, TreeReader.Result tree, String operator) {
        return tree.operators().reports().stream()
                .map(OperatorPods.PodReport::report)
                .filter(report -> operator.equals(report.operator()))
                .map(ResourceReport::keySecret)
                .findFirst()
                .or(() -> {
                    try {
                        List<HasMetadata> secrets = cluster.listMetadata(
                                cluster.coreType("Secret"),
                                null,
                                "fieldSelector",
                                "metadata.name=" + ExternalPlan.encryptionKeySecretName(operator));
                        return secrets.size() == 1
                                ? Optional.of(Key.of(secrets.getFirst()).toString())
                                : Optional.empty();
                    } catch (KubernetesClientException e) {
                        return Optional.empty();
                    }
                });
    }
}
