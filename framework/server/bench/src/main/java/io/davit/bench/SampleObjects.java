package io.davit.bench;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The objects of one run: ConfigMaps, or custom resources of the same size for CRD-only servers.
 *
 * @param run a unique name for the run
 * @param usesCustomResources whether they are custom resources
 */
record SampleObjects(String run, boolean usesCustomResources) {

    private static final String NAMESPACES = "/api/v1/namespaces";
    private static final String SCHEMA = """
            {"type":"object","properties":{"data":{"type":"object","additionalProperties":{"type":"string"}}}}""";

    static SampleObjects of(boolean custom) {
        return new SampleObjects("bench-" + Long.toString(System.currentTimeMillis(), 36), custom);
    }

    /** A CRD-only server cannot create namespaces, so custom resources use one that every cluster has. */
    String namespace() {
        return usesCustomResources ? "default" : run;
    }

    /** The API group of this run's custom resources. */
    String group() {
        return run + ".davit.io";
    }

    /** Creates the namespaces or CRDs. */
    void prepare(LoadTarget target) {
        if (usesCustomResources) {
            BenchCrds.create(target, group(), "Sample", SCHEMA);
            BenchCrds.create(target, group(), "Signal", SCHEMA);
        } else {
            target.create(NAMESPACES, Payload.namespace(run)).block(LoadTarget.TIMEOUT);
            target.create(NAMESPACES, Payload.namespace(run + "-watched")).block(LoadTarget.TIMEOUT);
        }
    }

    /** Returns the paths of the objects that {@link #prepare} creates. */
    List<String> preparedPaths() {
        return usesCustomResources
                ? List.of(BenchCrds.crdPath(group(), "Sample"), BenchCrds.crdPath(group(), "Signal"))
                : List.of(NAMESPACES + "/" + run, NAMESPACES + "/" + run + "-watched");
    }

    /** The collection that is filled, read and listed. */
    String collectionPath() {
        return usesCustomResources
                ? BenchCrds.collectionPath(group(), "Sample", namespace())
                : NAMESPACES + "/" + run + "/configmaps";
    }

    /** The collection that is watched. */
    String watchPath() {
        return usesCustomResources
                ? BenchCrds.collectionPath(group(), "Signal", namespace())
                : NAMESPACES + "/" + run + "-watched/configmaps";
    }

    byte[] object(String name) {
        return withKind(Payload.configMap(name), "Sample");
    }

    /**
     * @param resourceVersion the version of the object to replace; empty for an unconditional write
     */
    byte[] object(String name, int generation, String resourceVersion) {
        return withKind(Payload.configMap(name, generation, resourceVersion), "Sample");
    }

    byte[] watchedObject(String name) {
        return withKind(Payload.configMap(name), "Signal");
    }

    private byte[] withKind(byte[] configMap, String kind) {
        return !usesCustomResources
                ? configMap
                : new String(configMap, StandardCharsets.UTF_8)
                        .replace("\"v1\",\"kind\":\"ConfigMap\"", "\"" + group() + "/v1\",\"kind\":\"" + kind + "\"")
                        .getBytes(StandardCharsets.UTF_8);
    }
}
