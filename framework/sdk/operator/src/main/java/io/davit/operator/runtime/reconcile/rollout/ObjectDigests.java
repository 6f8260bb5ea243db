package io.davit.operator.runtime.reconcile.rollout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Digest;
import io.davit.operator.runtime.apply.DesiredObject;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Applied;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The digests of what the methods have returned for a resource. They must stay the same across releases of Davit. */
final class ObjectDigests {

    private final ApiClient api;
    private final Map<String, DesiredObject<?>> objectsByName = new HashMap<>();
    private final Map<String, Fingerprint> digestsByName = new HashMap<>();

    ObjectDigests(ApiClient api) {
        this.api = api;
    }

    /** Returns a name such as {@code Deployment.apps/shop/web}. */
    static String nameOf(Class<?> type, Key key) {
        return prefixOf(type) + key;
    }

    static boolean isOfKind(String name, Class<?> type) {
        return name.startsWith(prefixOf(type));
    }

    private static String prefixOf(Class<?> type) {
        String group = HasMetadata.getGroup(type);
        return HasMetadata.getKind(type) + (group == null || group.isEmpty() ? "" : "." + group) + "/";
    }

    static String nameOf(DesiredObject<?> desired) {
        return nameOf(desired.object().getClass(), desired.key());
    }

    static String nameOf(HasMetadata live) {
        return nameOf(live.getClass(), Key.of(live));
    }

    void add(DesiredObject<?> desired) {
        String name = nameOf(desired);
        objectsByName.put(name, desired);
        digestsByName.remove(name);
    }

    ObjectDigests copy() {
        ObjectDigests copy = new ObjectDigests(api);
        objectsByName.values().forEach(copy::add);
        return copy;
    }

    private Fingerprint get(String name) {
        return digestsByName.computeIfAbsent(name, any -> compute(Objects.requireNonNull(objectsByName.get(name))));
    }

    boolean contains(String name) {
        return objectsByName.containsKey(name);
    }

    /**
     * Returns the record with these objects, apart from those that have never existed.
     *
     * @param exhaustive whether all methods have returned, so that there are no others
     */
    Applied recordIn(Applied before, boolean exhaustive) {
        Map<String, Fingerprint> digests = new HashMap<>(exhaustive ? Map.of() : before.objects());
        Map<String, Integer> replicas = new HashMap<>(exhaustive ? Map.of() : before.replicas());
        objectsByName.forEach((name, desired) -> {
            if (before.objects().containsKey(name)
                    || desired.cache().get(desired.key()).isPresent()) {
                digests.put(name, desired.object() instanceof Secret ? compute(desired) : get(name));
                replicas.compute(name, (any, old) -> LiveFields.replicasOf(desired.object()));
            }
        });
        return new Applied(before.inputs(), digests, replicas, before.progress());
    }

    /** Returns a digest of the objects whose update can restart pods or recreate them. */
    String revision() {
        ObjectNode content = JsonNodeFactory.instance.objectNode();
        objectsByName.forEach((name, desired) -> {
            if (desired.settings().recreate()
                    || Step.isWorkload(desired.object().getClass())) {
                content.put(name, get(name).text());
            }
        });
        return of(content);
    }

    static String of(JsonNode content) {
        return HexFormat.of().toHexDigits(Digest.compute(content));
    }

    Fingerprint compute(DesiredObject<?> desired) {
        return desired.isPreviousResult() ? Fingerprint.Marker.UNCHANGED : new Fingerprint.Hash(of(contentOf(desired)));
    }

    /** A Secret's UID is the salt, so that those who can read only the resource cannot test guesses of its data. */
    ObjectNode contentOf(DesiredObject<?> desired) {
        ObjectNode content = api.tree(desired.object()).without(List.of("apiVersion", "kind", "status"));
        ObjectNode metadata = content.withObjectProperty("metadata").retain("labels", "annotations");
        if (desired.object() instanceof Secret) {
            metadata.put(
                    "uid",
                    desired.cache()
                            .get(desired.key())
                            .map(live -> live.getMetadata().getUid())
                            .orElseGet(api.platform()::randomUuid));
        }
        return content;
    }
}
