package io.davit.bench.operator.controllers;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Many objects of one owner, which is deleted in the background. */
final class GarbageCollectionScenario {

    private static final long TIMEOUT_MINUTES = 5;

    private final KubernetesClient client;
    private final String namespace;
    private final int dependentCount;
    private final ConfigMap owner;

    GarbageCollectionScenario(KubernetesClient client, String namespace, int dependentCount) {
        this.client = client;
        this.namespace = namespace;
        this.dependentCount = dependentCount;
        NamespacePopulator.createNamespace(client, namespace);
        owner = client.resource(configMap("owner")).create();
        NamespacePopulator.populate(client, dependentCount, number -> {
            ConfigMap dependent = configMap("dependent-" + number);
            dependent.addOwnerReference(owner);
            return dependent;
        });
    }

    /** Deletes the owner and returns the seconds until the last dependent is gone. */
    double measureOwnerDeletionSeconds() throws InterruptedException {
        CountDownLatch deleted = new CountDownLatch(dependentCount + 1);
        try (var _ = client.configMaps().inNamespace(namespace).watch(new DeletionCounter(deleted))) {
            long startTime = System.nanoTime();
            client.resource(owner)
                    .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                    .delete();
            if (!deleted.await(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
                throw new IllegalStateException(
                        deleted.getCount() + " dependents are left after " + TIMEOUT_MINUTES + " minutes");
            }
            return (System.nanoTime() - startTime) / 1e9;
        }
    }

    private ConfigMap configMap(String name) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(name)
                .endMetadata()
                .build();
    }

    private record DeletionCounter(CountDownLatch deleted) implements Watcher<ConfigMap> {

        @Override
        public void eventReceived(Action action, ConfigMap map) {
            if (action == Action.DELETED) {
                deleted.countDown();
            }
        }

        @Override
        public void onClose(WatcherException problem) {
            // The latch then times out and reports the failure.
        }
    }
}
