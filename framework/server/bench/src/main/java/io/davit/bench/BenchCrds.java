package io.davit.bench;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import reactor.util.retry.Retry;

/** Creates namespaced CRDs with the single version {@code v1}. */
final class BenchCrds {

    static final String CRDS_PATH = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

    private BenchCrds() {}

    /** Creates a CRD and waits until it is served. */
    static void create(LoadTarget target, String group, String kind, String schema) {
        String crdJson = """
                {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"name":"%1$s.%2$s"},\
                "spec":{"group":"%2$s","scope":"Namespaced","names":{"plural":"%1$s","kind":"%3$s"},"versions":[{"name":"v1",\
                "served":true,"storage":true,"schema":{"openAPIV3Schema":%4$s}}]}}""".formatted(toPlural(kind), group, kind, schema);
        target.create(CRDS_PATH, crdJson.getBytes(StandardCharsets.UTF_8)).block(LoadTarget.TIMEOUT);
        target.get(collectionPath(group, kind, "default"))
                .retryWhen(Retry.fixedDelay(1000, Duration.ofMillis(10)))
                .block(LoadTarget.TIMEOUT);
    }

    static String crdPath(String group, String kind) {
        return CRDS_PATH + "/" + toPlural(kind) + "." + group;
    }

    /** Returns the collection path of a kind. */
    static String collectionPath(String group, String kind, String namespace) {
        return "/apis/" + group + "/v1/namespaces/" + namespace + "/" + toPlural(kind);
    }

    private static String toPlural(String kind) {
        return kind.toLowerCase(Locale.ROOT) + "s";
    }
}
