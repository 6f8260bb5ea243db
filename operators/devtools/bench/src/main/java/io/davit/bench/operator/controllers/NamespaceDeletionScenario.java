package io.davit.bench.operator.controllers;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** A namespace with objects of twenty kinds, running pods among them. Its ConfigMaps have a finalizer, which a client removes as soon as they are being deleted. */
final class NamespaceDeletionScenario {

    static final int KIND_COUNT = 20;

    private static final int TIMEOUT_MINUTES = 5;

    private final KubernetesClient client;
    private final HasMetadata namespace;

    NamespaceDeletionScenario(KubernetesClient client, String name, int count) {
        this.client = client;
        this.namespace = NamespacePopulator.createNamespace(client, name);
        client.resources(ServiceAccount.class)
                .inNamespace(name)
                .withName("default")
                .waitUntilCondition(Objects::nonNull, TIMEOUT_MINUTES, TimeUnit.MINUTES); // pods need it
        List<HasMetadata> kinds = client.load(NamespaceDeletionScenario.class.getResourceAsStream("kinds.yaml"))
                .items();
        NamespacePopulator.populate(client, count, number -> {
            HasMetadata kind = kinds.get(number % kinds.size());
            GenericKubernetesResource object =
                    client.getKubernetesSerialization().convertValue(kind, GenericKubernetesResource.class);
            object.getMetadata().setNamespace(name);
            object.getMetadata().setName("object-" + number);
            return object;
        });
        client.pods()
                .inNamespace(name)
                .withField("status.phase", "Running")
                .informOnCondition(running -> !running.isEmpty())
                .orTimeout(TIMEOUT_MINUTES, TimeUnit.MINUTES)
                .join();
    }

    /** Deletes the namespace and returns the seconds until it is gone. */
    double measureDeletionSeconds() {
        String name = namespace.getMetadata().getName();
        try (ExecutorService releasing = Executors.newFixedThreadPool(2);
                var _ = client.configMaps().inNamespace(name).watch(new FinalizerRemover(client, releasing))) {
            long startTime = System.nanoTime();
            client.resource(namespace).delete();
            client.resource(namespace).waitUntilCondition(Objects::isNull, TIMEOUT_MINUTES, TimeUnit.MINUTES);
            return (System.nanoTime() - startTime) / 1e9;
        }
    }

    private record FinalizerRemover(KubernetesClient client, ExecutorService threads) implements Watcher<ConfigMap> {

        private static final PatchContext MERGE_PATCH_CONTEXT = PatchContext.of(PatchType.JSON_MERGE);

        @Override
        public void eventReceived(Action action, ConfigMap map) {
            if (action == Action.MODIFIED && !map.getFinalizers().isEmpty()) {
                threads.execute(
                        () -> client.resource(map).patch(MERGE_PATCH_CONTEXT, "{\"metadata\":{\"finalizers\":null}}"));
            }
        }

        @Override
        public void onClose(WatcherException problem) {
            // The namespace then remains, and the wait for its deletion fails.
        }
    }
}
