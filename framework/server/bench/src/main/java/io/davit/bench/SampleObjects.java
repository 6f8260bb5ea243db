package io.davit.bench;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The objects of one run: ConfigMaps, or custom resources of the same size for CRD-only servers.
 *
 * @param runName a unique name for the run
 * @param usesCustomResources whether they are custom resources
 */
record SampleObjects(String runName, boolean usesCustomResources) {

    private static final String NAMESPACES_PATH = "/api/v1/namespaces";
    private static final String SCHEMA = """
            {"type":"object","properties":{"data":{"type":"object","additionalProperties":{"type":"string"}}}}""";

    static SampleObjects of(boolean custom) {
        return new SampleObjects("bench-" + Long.toString(System.currentTimeMillis(), 36), custom);
    }

    /** A CRD-only server cannot create namespaces, so custom resources use one that every cluster has. */
    String namespace() {
        return usesCustomResources ? "default" : runName;
    }

    /** The API group of this run's custom resources. */
    String group() {
        return runName + ".davit.io";
    }

    /** Creates the namespaces or CRDs. */
    void createPrerequisites(LoadTarget target) {
        if (usesCustomResources) {
            BenchCrds.create(target, group(), "Sample", SCHEMA);
            BenchCrds.create(target, group(), "Signal", SCHEMA);
        } else {
            target.create(NAMESPACES_PATH, Payload.namespace(runName)).block(LoadTarget.TIMEOUT);
            target.create(NAMESPACES_PATH, Payload.namespace(runName + "-watched"))
                    .block(LoadTarget.TIMEOUT);
        }
    }

    /** Returns the paths of the objects that {@link #createPrerequisites} creates. */
    List<String> prerequisitePaths() {
        return usesCustomResources
                ? List.of(BenchCrds.crdPath(group(), "Sample"), BenchCrds.crdPath(group(), "Signal"))
                : List.of(NAMESPACES_PATH + "/" + runName, NAMESPACES_PATH + "/" + runName + "-watched");
    }

    /** The collection that is filled, read and listed. */
    String collectionPath() {
        return usesCustomResources
                ? BenchCrds.collectionPath(group(), "Sample", namespace())
                : NAMESPACES_PATH + "/" + runName + "/configmaps";
    }

    /** The collection that is watched. */
    String watchPath() {
        return usesCustomResources
                ? BenchCrds.collectionPath(group(), "Signal", namespace())
                : NAMESPACES_PATH + "/" + runName + "-watched/configmaps";
    }

    byte[] objectJson(String name) {
        return withKind(Payload.configMap(name), "Sample");
    }

    /**
     * @param resourceVersion the version of the object to replace; empty for an unconditional write
     */
    byte[] objectJson(String name, int generation, String resourceVersion) {
        return withKind(Payload.configMap(name, generation, resourceVersion), "Sample");
    }

    byte[] watchedObjectJson(String name) {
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
