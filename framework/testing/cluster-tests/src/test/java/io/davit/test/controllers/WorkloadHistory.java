package io.davit.test.controllers;

import io.davit.await.Await;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The pods and ReplicaSets of a namespace as they were at each revision since some time. */
final class WorkloadHistory implements AutoCloseable {

    private final KubernetesClient client;
    private final String namespace;
    private final Map<String, HasMetadata> initialState = new HashMap<>();
    private final TreeMap<Long, Event> eventsByRevision = new TreeMap<>();
    private final List<Watch> watches = new ArrayList<>();

    private record Event(Watcher.Action action, HasMetadata object) {}

    private WorkloadHistory(KubernetesClient client, String namespace) {
        this.client = client;
        this.namespace = namespace;
    }

    static WorkloadHistory startRecording(KubernetesClient client, String namespace) {
        WorkloadHistory workloadHistory = new WorkloadHistory(client, namespace);
        workloadHistory.watch(client.pods().inNamespace(namespace));
        workloadHistory.watch(client.apps().replicaSets().inNamespace(namespace));
        return workloadHistory;
    }

    private <T extends HasMetadata, L extends KubernetesResourceList<T>> void watch(
            NonNamespaceOperation<T, L, ? extends Resource<T>> all) {
        L existing = all.list();
        existing.getItems().forEach(object -> initialState.put(objectKey(object), object));
        String revision = existing.getMetadata().getResourceVersion();
        watches.add(
                all.watch(new ListOptionsBuilder().withResourceVersion(revision).build(), new Watcher<>() {
                    @Override
                    public void eventReceived(Action action, T object) {
                        recordEvent(action, object);
                    }

                    @Override
                    public void onClose(WatcherException cause) {
                        // end() notices what is missing
                    }
                }));
    }

    private synchronized void recordEvent(Watcher.Action action, HasMetadata object) {
        eventsByRevision.put(resourceVersionOf(object), new Event(action, object));
    }

    /** Waits until the watches have brought what there is now. */
    void awaitSynced() throws InterruptedException {
        Collection<HasMetadata> last =
                new ArrayList<>(client.pods().inNamespace(namespace).list().getItems());
        last.addAll(client.apps().replicaSets().inNamespace(namespace).list().getItems());
        Await.atMost(Duration.ofSeconds(30))
                .alias("the watches catch up")
                .until(() -> last.stream().allMatch(this::isObserved));
    }

    private synchronized boolean isObserved(HasMetadata object) {
        HasMetadata first = initialState.get(objectKey(object));
        return eventsByRevision.containsKey(resourceVersionOf(object))
                || (first != null && resourceVersionOf(first) == resourceVersionOf(object));
    }

    /** How many pods were made with this value of the label {@code app}. */
    synchronized long createdPodCount(String app) {
        return eventsByRevision.values().stream()
                .filter(event -> event.action() == Watcher.Action.ADDED && event.object() instanceof Pod)
                .filter(event ->
                        app.equals(event.object().getMetadata().getLabels().get("app")))
                .count();
    }

    /** Shows each state, the oldest first. */
    synchronized void replay(Consumer<StateAtRevision> assertion) {
        Map<String, HasMetadata> existing = new HashMap<>(initialState);
        eventsByRevision.forEach((revision, event) -> {
            if (event.action() == Watcher.Action.DELETED) {
                existing.remove(objectKey(event.object()));
            } else {
                existing.put(objectKey(event.object()), event.object());
            }
            assertion.accept(new StateAtRevision(revision, existing.values()));
        });
    }

    /** What there was at a revision. */
    record StateAtRevision(long revision, Collection<HasMetadata> objects) {

        /** Those with the label {@code app}. */
        <T extends HasMetadata> List<T> list(Class<T> kind, String app) {
            return objects.stream()
                    .filter(kind::isInstance)
                    .map(kind::cast)
                    .filter(each -> app.equals(each.getMetadata().getLabels().get("app")))
                    .toList();
        }

        /** ReplicaSets with more pods that stay than they want, by name. One that has just shrunk may take its time. */
        List<String> replicaSetsWithSurplusPods(String app) {
            return list(ReplicaSet.class, app).stream()
                    .filter(set -> set.getStatus() != null
                            && set.getMetadata()
                                    .getGeneration()
                                    .equals(set.getStatus().getObservedGeneration()))
                    .filter(set -> list(Pod.class, app).stream()
                                    .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null
                                            && pod.getMetadata()
                                                    .getOwnerReferences()
                                                    .getFirst()
                                                    .getUid()
                                                    .equals(set.getMetadata().getUid()))
                                    .count()
                            > set.getSpec().getReplicas())
                    .map(set -> set.getMetadata().getName())
                    .toList();
        }

        /** How many pods are ready and stay. */
        int availablePodCount(String app) {
            return (int) list(Pod.class, app).stream()
                    .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                    .filter(pod -> pod.getStatus().getConditions().stream()
                            .anyMatch(each -> each.getType().equals("Ready")
                                    && each.getStatus().equals("True")))
                    .count();
        }
    }

    private static long resourceVersionOf(HasMetadata object) {
        return Long.parseLong(object.getMetadata().getResourceVersion());
    }

    private static String objectKey(HasMetadata object) {
        return object.getKind() + " " + object.getMetadata().getName();
    }

    @Override
    public void close() {
        watches.forEach(Watch::close);
    }
}
