package io.davit.bench.operator.controllers;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.function.IntFunction;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** Creates namespaces with many objects. */
final class NamespacePopulator {

    private static final int CONCURRENCY = 16;

    private NamespacePopulator() {}

    static HasMetadata createNamespace(KubernetesClient client, String name) {
        return client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .build())
                .create();
    }

    static void populate(KubernetesClient client, int count, IntFunction<HasMetadata> object) {
        IntStream.range(0, count)
                .mapToObj(object)
                .gather(Gatherers.mapConcurrent(
                        CONCURRENCY, each -> client.resource(each).create()))
                .forEach(created -> {});
    }
}
