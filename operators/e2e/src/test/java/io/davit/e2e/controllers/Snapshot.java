package io.davit.e2e.controllers;

import static io.davit.e2e.controllers.Json.textAt;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** The objects of a namespace, without what differs between two correct control planes: UIDs, times, hashes, generated names and the order of lists. */
final class Snapshot {

    private static final Set<String> IGNORED_FIELDS = Set.of(
            "uid",
            "namespace",
            "resourceVersion",
            "managedFields",
            "generation",
            "observedGeneration",
            "creationTimestamp",
            "lastTransitionTime",
            "lastUpdateTime",
            "lastProbeTime",
            "clusterIP",
            "clusterIPs",
            "endpoints.kubernetes.io/last-change-trigger-time");
    private static final Set<String> PRESENCE_ONLY_FIELDS = Set.of(
            "deletionTimestamp", "startTime", "completionTime", "controller-uid", "batch.kubernetes.io/controller-uid");

    /** Which of these reasons a rollout in progress has depends on how the controller's informers interleave. */
    private static final Set<String> IN_PROGRESS_REASONS =
            Set.of("NewReplicaSetCreated", "FoundNewReplicaSet", "ReplicaSetUpdated", "DeploymentResumed");

    private static final String IMAGE_POINTER = "/spec/containers/0/image";
    private static final int MAX_DIFFERENCES = 20;

    private final List<ObjectNode> objects;
    private final Map<String, String> aliases =
            new TreeMap<>(Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));
    private final Map<String, String> podsByAddress = new HashMap<>();
    private final Map<ObjectNode, String> keysByObject = new IdentityHashMap<>();
    private final Map<String, String> valuesByFieldPath = new TreeMap<>();

    /** @param deletedPods the endpoints of a Service that has lost its selector still refer to them */
    Snapshot(List<ObjectNode> all, List<ObjectNode> deletedPods) {
        deletedPods.forEach(this::registerAlias);
        all.forEach(this::registerAlias);
        // Kubernetes creates the revision of a terminating StatefulSet again when the garbage collector has deleted it.
        boolean terminating =
                all.stream().anyMatch(object -> Json.kind(object) == Kind.StatefulSet && Json.isTerminating(object));
        objects = all.stream()
                .filter(object -> !terminating || Json.kind(object) != Kind.ControllerRevision)
                .toList();
        Map<String, Integer> occurrences = new HashMap<>();
        Map<ObjectNode, JsonNode> normalized = new IdentityHashMap<>();
        objects.forEach(object -> normalized.put(object, normalize(withoutKnownDifferences(object))));
        addNodeColocationDigests(normalized);
        normalized.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.comparing(JsonNode::toString)))
                .forEach(entry -> {
                    String name = textAt(entry.getValue(), "/kind") + " " + Json.name(entry.getValue());
                    String key = name + " #" + occurrences.merge(name, 1, Integer::sum);
                    flatten(key + " ", entry.getValue());
                    keysByObject.put(entry.getKey(), key);
                });
    }

    /** The pods, in an order that is the same for equal snapshots. */
    List<ObjectNode> pods() {
        return objects.stream()
                .filter(object -> Json.kind(object) == Kind.Pod)
                .sorted(Comparator.comparing(keysByObject::get))
                .toList();
    }

    /** The node that a pod is bound to, or that its DaemonSet has chosen. */
    static String nodeName(JsonNode pod) {
        return pod.path("spec").has("nodeName")
                ? textAt(pod, "/spec/nodeName")
                : textAt(
                        pod,
                        "/spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution"
                                + "/nodeSelectorTerms/0/matchFields/0/values/0");
    }

    boolean matches(Snapshot other) {
        return valuesByFieldPath.equals(other.valuesByFieldPath);
    }

    /** Whether every controller has seen the latest spec of its objects, no DaemonSet is backing off, and the garbage collector has orphaned what it should. */
    boolean isFullyReconciled() {
        return objects.stream().allMatch(object -> {
            if (Json.isTerminating(object)) {
                return !object.at("/metadata/finalizers").toString().contains("orphan");
            }
            if (textAt(object, "/metadata/ownerReferences/0/kind").equals("DaemonSet")
                    && textAt(object, "/status/phase").equals("Failed")) {
                return false;
            }
            return !Json.kind(object).group().equals("apps")
                    || !object.has("spec")
                    || object.at("/metadata/generation").equals(object.at("/status/observedGeneration"));
        });
    }

    /** The fields that differ, this snapshot being Davit's. */
    String describeDifferences(Snapshot kubernetes) {
        Set<String> paths = new TreeSet<>(valuesByFieldPath.keySet());
        paths.addAll(kubernetes.valuesByFieldPath.keySet());
        Set<String> common = new TreeSet<>(keysByObject.values());
        common.retainAll(Set.copyOf(kubernetes.keysByObject.values()));
        return Stream.concat(
                        Stream.of("Davit:      " + summary(), "Kubernetes: " + kubernetes.summary()),
                        paths.stream()
                                .filter(key -> common.contains(key.substring(0, key.indexOf(" /"))))
                                .filter(key -> !Objects.equals(
                                        valuesByFieldPath.get(key), kubernetes.valuesByFieldPath.get(key)))
                                .limit(MAX_DIFFERENCES)
                                .map(key -> "%s: Davit %s, Kubernetes %s"
                                        .formatted(
                                                key,
                                                valuesByFieldPath.get(key),
                                                kubernetes.valuesByFieldPath.get(key))))
                .collect(joining("\n"));
    }

    private String summary() {
        return objects.stream()
                .map(object -> Stream.of(
                                keysByObject.get(object),
                                textAt(object, IMAGE_POINTER),
                                textAt(object, "/spec/replicas"),
                                textAt(object, "/status/phase"),
                                Json.kind(object) == Kind.Pod ? textAt(object, "/status/conditions/0/status") : "",
                                Json.isTerminating(object) ? "terminating" : "")
                        .filter(part -> !part.isEmpty())
                        .collect(joining(" ")))
                .sorted()
                .collect(joining(", "));
    }

    /** Replaces a hash with the image of its template, a generated name with its prefix, and an address with the name of its pod. */
    private void registerAlias(ObjectNode object) {
        String name = Json.name(object);
        String prefix = textAt(object, "/metadata/generateName");
        String hash = name.substring(name.lastIndexOf('-') + 1);
        switch (Json.kind(object)) {
            case ReplicaSet -> aliases.put(hash, textAt(object, "/spec/template" + IMAGE_POINTER));
            case ControllerRevision -> aliases.put(hash, textAt(object, "/data/spec/template" + IMAGE_POINTER));
            default -> {
                if (object.path("status").has("podIP")) {
                    podsByAddress.put(textAt(object, "/status/podIP"), name);
                }
                if (!prefix.isEmpty() && name.length() == prefix.length() + 5) {
                    aliases.put(name, prefix + "*");
                }
                String revision = textAt(object, "/metadata/labels/pod-template-hash")
                        + textAt(object, "/metadata/labels/controller-revision-hash");
                if (!revision.isEmpty()) {
                    aliases.putIfAbsent(
                            revision.substring(revision.lastIndexOf('-') + 1), textAt(object, IMAGE_POINTER));
                }
            }
        }
    }

    private ObjectNode withoutKnownDifferences(ObjectNode original) {
        ObjectNode object = original.deepCopy();
        // Davit does not update the status of these while they terminate. In Kubernetes it depends on a race with the
        // garbage collector.
        if (Json.isTerminating(object)
                && Set.of(Kind.StatefulSet, Kind.DaemonSet, Kind.Job).contains(Json.kind(object))) {
            object.remove("status");
        }
        switch (Json.kind(object)) {
            case Deployment ->
                object.at("/status/conditions")
                        .valueStream()
                        .filter(condition -> IN_PROGRESS_REASONS.contains(textAt(condition, "/reason")))
                        .forEach(condition ->
                                ((ObjectNode) condition).retain("type").put("reason", "in progress"));
            // Davit also puts the label of StatefulSet revisions on those of DaemonSets, as its first releases did.
            case ControllerRevision -> {
                ObjectNode labels = object.withObject("/metadata/labels");
                if (labels.has("controller-revision-hash")) {
                    labels.remove("controller.kubernetes.io/hash");
                }
            }
            // Since Kubernetes 1.36, suspending a Job clears its start time.
            case Job -> {
                if (object.at("/spec/suspend").asBoolean(false)) {
                    object.path("status").asObjectOpt().ifPresent(status -> status.remove("startTime"));
                }
            }
            case Pod -> {
                // The one time that matters: it decides whether a ready pod is available.
                object.put(
                        "readyLongAgo",
                        textAt(object, "/status/conditions/0/lastTransitionTime")
                                .equals(FakeKubelet.PAST_TIMESTAMP));
                // A DaemonSet replaces outdated pods in any order, whichever revision they have.
                if (object.at("/metadata/labels").has("pod-template-generation") && isOutdated(object)) {
                    object.withObject("/metadata/labels").retain("app");
                    object.withObject("/spec").retain("nodeName", "affinity");
                }
            }
            default -> {}
        }
        return object;
    }

    private boolean isOutdated(JsonNode pod) {
        return objects.stream()
                .noneMatch(
                        owner -> textAt(owner, "/spec/template" + IMAGE_POINTER).equals(textAt(pod, IMAGE_POINTER)));
    }

    /** The nodes of a pool are interchangeable, but which selected pods share a node matters. */
    private static void addNodeColocationDigests(Map<ObjectNode, JsonNode> normalized) {
        normalized.keySet().stream()
                .filter(object -> object.at("/metadata/labels").has("pod-template-generation"))
                .filter(pod -> pod.at("/metadata/labels").has("app"))
                .collect(groupingBy(Snapshot::nodeName))
                .values()
                .forEach(pods -> {
                    int digest = pods.stream()
                            .mapToInt(pod -> String.valueOf(normalized.get(pod)).hashCode())
                            .sum();
                    pods.forEach(pod ->
                            ((ObjectNode) Objects.requireNonNull(normalized.get(pod))).put("podsOfNode", digest));
                });
    }

    private JsonNode normalize(JsonNode node) {
        if (node.isString()) {
            String text = podsByAddress.getOrDefault(node.asString(), node.asString());
            for (Map.Entry<String, String> alias : aliases.entrySet()) {
                text = text.replace(alias.getKey(), alias.getValue());
            }
            return StringNode.valueOf(text.startsWith("node-") ? text.replaceFirst("\\d$", "") : text);
        }
        if (node.isArray()) {
            ArrayNode sorted = Json.MAPPER.createArrayNode();
            node.valueStream()
                    .map(this::normalize)
                    .sorted(Comparator.comparing(JsonNode::toString))
                    .forEach(sorted::add);
            return sorted;
        }
        if (!node.isObject()) {
            return node;
        }
        ObjectNode sorted = Json.MAPPER.createObjectNode();
        for (String name : new TreeSet<>(node.propertyNames())) {
            JsonNode value = node.path(name);
            if (PRESENCE_ONLY_FIELDS.contains(name)) {
                sorted.put(name, "present");
            } else if (!IGNORED_FIELDS.contains(name) && !value.isNull() && !(value.isArray() && value.isEmpty())) {
                sorted.set(name, normalize(value));
            }
        }
        return sorted;
    }

    private void flatten(String path, JsonNode node) {
        if (node.isObject()) {
            node.properties().forEach(field -> flatten(path + "/" + field.getKey(), field.getValue()));
        } else {
            valuesByFieldPath.put(path, node.toString());
        }
    }
}
