package io.davit.bench;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The objects of one run: ConfigMaps, or custom resources of the same size for servers that have no other kinds.
 *
 * @param run a name that no other run has
 * @param custom whether they are custom resources
 */
record Samples(String run, boolean custom) {

    private static final String NAMESPACES = "/api/v1/namespaces";
    private static final String SCHEMA = """
            {"type":"object","properties":{"data":{"type":"object","additionalProperties":{"type":"string"}}}}""";

    static Samples of(boolean custom) {
        return new Samples("bench-" + Long.toString(System.currentTimeMillis(), 36), custom);
    }

    /** A server of custom resources alone can't make namespaces, so they go where every cluster has one. */
    String namespace() {
        return custom ? "default" : run;
    }

    /** The API group of this run's custom resources. */
    String group() {
        return run + ".davit.io";
    }

    /** Makes namespaces or definitions. */
    void prepare(Target target) {
        if (custom) {
            Definitions.create(target, group(), "Sample", SCHEMA);
            Definitions.create(target, group(), "Signal", SCHEMA);
        } else {
            target.create(NAMESPACES, Payload.namespace(run)).block(Target.PATIENCE);
            target.create(NAMESPACES, Payload.namespace(run + "-watched")).block(Target.PATIENCE);
        }
    }

    /** The paths of what {@link #prepare} makes. */
    List<String> prepared() {
        return custom
                ? List.of(Definitions.path(group(), "Sample"), Definitions.path(group(), "Signal"))
                : List.of(NAMESPACES + "/" + run, NAMESPACES + "/" + run + "-watched");
    }

    /** The collection that is filled, read and listed. */
    String collection() {
        return custom ? Definitions.collection(group(), "Sample", namespace()) : NAMESPACES + "/" + run + "/configmaps";
    }

    /** The collection that is watched. */
    String watched() {
        return custom
                ? Definitions.collection(group(), "Signal", namespace())
                : NAMESPACES + "/" + run + "-watched/configmaps";
    }

    byte[] object(String name) {
        return typed(Payload.configMap(name), "Sample");
    }

    /** @param resourceVersion that of the object which it replaces; empty for any */
    byte[] object(String name, int edition, String resourceVersion) {
        return typed(Payload.configMap(name, edition, resourceVersion), "Sample");
    }

    byte[] watchedObject(String name) {
        return typed(Payload.configMap(name), "Signal");
    }

    private byte[] typed(byte[] configMap, String kind) {
        return !custom
                ? configMap
                : new String(configMap, StandardCharsets.UTF_8)
                        .replace("\"v1\",\"kind\":\"ConfigMap\"", "\"" + group() + "/v1\",\"kind\":\"" + kind + "\"")
                        .getBytes(StandardCharsets.UTF_8);
    }
}
