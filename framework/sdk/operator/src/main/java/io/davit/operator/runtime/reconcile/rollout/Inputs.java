package io.davit.operator.runtime.reconcile.rollout;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.explain.ResourceReport.Reference;
import io.davit.operator.runtime.state.StateAnnotation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a resource's objects are computed from, apart from the time and the running system.
 *
 * @param release null if the resource had no record, so that all inputs are unknown
 * @param spec a digest, with which a reverted edit is recognized
 * @param metadata a digest of the labels and annotations
 * @param related a digest for each reference, such as {@code Secret/shop/tls}
 */
record Inputs(
        @Nullable String release,
        long generation,
        @Nullable String spec,
        @Nullable String metadata,
        Map<String, String> related) {

    private static final int MAX_REFERENCES = 200;

    Inputs {
        related = RolloutState.sorted(related, MAX_REFERENCES);
    }

    /** Reads what is known before the methods run. */
    static Inputs of(ApiClient api, String release, HasMetadata resource) {
        ObjectMeta meta = resource.getMetadata();
        return new Inputs(
                release,
                Objects.requireNonNullElse(meta.getGeneration(), 0L),
                ObjectDigests.of(api.valueTree(((CustomResource<?, ?>) resource).getSpec())),
                ObjectDigests.of(
                        api.valueTree(Arrays.asList(meta.getLabels(), StateAnnotation.annotationsWithoutState(meta)))),
                Map.of());
    }

    /** Returns the digests of a {@code @Related} method's references. A missing object has one too, because it may appear. */
    static Map<String, String> digestsOf(
            ApiClient api, List<Reference> references, List<? extends HasMetadata> objects) {
        Map<Key, List<HasMetadata>> byKey = objects.stream().collect(Collectors.groupingBy(Key::of));
        Map<String, String> digests = new HashMap<>();
        for (Reference each : references) {
            Key key = new Key(
                    each.namespace(), Objects.requireNonNullElse(each.name(), "[" + each.labelSelector() + "]"));
            ObjectNode content = JsonNodeFactory.instance.objectNode();
            for (HasMetadata object : each.name() == null ? objects : byKey.getOrDefault(key, List.of())) {
                ObjectNode tree = api.tree(object);
                tree.withObjectProperty("metadata").retain("labels", "annotations");
                tree.findParents("conditions").forEach(parent -> ((ObjectNode) parent).remove("conditions"));
                content.set(object.getMetadata().getUid(), tree);
            }
            digests.put(each.kind() + "/" + key, ObjectDigests.of(content));
        }
        return digests;
    }

    boolean isEditOf(Inputs earlier) {
        return generation != earlier.generation && !Objects.equals(spec, earlier.spec);
    }

    /** A new reference is no change of its object. It follows from an edit, a release or another object. */
    Stream<String> changedIn(Map<String, String> later) {
        return later.keySet().stream()
                .filter(name -> related.get(name) instanceof String it && !it.equals(later.get(name)));
    }

    /** @param references selects those that count */
    boolean hasChangedSince(Inputs earlier, Predicate<String> references) {
        return generation != earlier.generation
                || !Objects.equals(metadata, earlier.metadata)
                || earlier.changedIn(related).anyMatch(references);
    }

    Inputs withSpecOf(Inputs other) {
        return new Inputs(release, other.generation, other.spec, metadata, related);
    }

    /** Records that the objects have a part of a later spec, so that a return to this one is an edit too. */
    Inputs withoutSpec() {
        return new Inputs(release, generation, null, metadata, related);
    }

    /** Adds the references that these inputs lack. */
    Inputs completedWith(Map<String, String> others) {
        Map<String, String> all = new HashMap<>(others);
        all.putAll(related);
        return new Inputs(release, generation, spec, metadata, all);
    }
}
