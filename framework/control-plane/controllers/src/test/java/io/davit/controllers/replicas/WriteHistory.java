package io.davit.controllers.replicas;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Who held the Lease, and who wrote, in the order of the store. */
final class WriteHistory implements AutoCloseable {

    private final NavigableMap<Long, String> holdersByResourceVersion = new ConcurrentSkipListMap<>();
    private final NavigableMap<Long, String> writersByResourceVersion = new ConcurrentSkipListMap<>();
    private final List<Watch> watches;

    WriteHistory(KubernetesClient client) {
        watches = List.of(
                client.leases()
                        .inNamespace("default")
                        .withName(Replica.LEASE_NAME)
                        .watch(new CallbackWatcher<Lease>(this::recordHolder)),
                client.configMaps().inNamespace("default").watch(new CallbackWatcher<ConfigMap>(this::recordWrite)));
    }

    /** The replica that holds the Lease; empty before the first one does. */
    String leaseHolder() {
        var last = holdersByResourceVersion.lastEntry();
        return last == null ? "" : last.getValue();
    }

    /** The replica that wrote last; empty before the first write. */
    String lastWriter() {
        var last = writersByResourceVersion.lastEntry();
        return last == null ? "" : last.getValue();
    }

    /** The replicas that wrote while another one held the Lease. */
    Set<String> nonLeaderWriters() {
        return writersByResourceVersion.entrySet().stream()
                .filter(write -> !write.getValue()
                        .equals(holdersByResourceVersion
                                .floorEntry(write.getKey())
                                .getValue()))
                .map(Map.Entry::getValue)
                .collect(Collectors.toSet());
    }

    private void recordHolder(Lease lease) {
        String identity = Objects.requireNonNullElse(lease.getSpec().getHolderIdentity(), "");
        holdersByResourceVersion.put(resourceVersion(lease), identity.replaceFirst("_.*", ""));
    }

    private void recordWrite(ConfigMap light) {
        String writer = light.getData() == null ? null : light.getData().get("writer");
        if (writer != null) {
            writersByResourceVersion.put(resourceVersion(light), writer);
        }
    }

    private static long resourceVersion(HasMetadata object) {
        return Long.parseLong(object.getMetadata().getResourceVersion());
    }

    @Override
    public void close() {
        watches.forEach(Watch::close);
    }

    private record CallbackWatcher<T>(Consumer<T> callback) implements Watcher<T> {

        @Override
        public void eventReceived(Action action, T object) {
            if (action == Action.ADDED || action == Action.MODIFIED) {
                callback.accept(object);
            }
        }

        @Override
        public void onClose(WatcherException problem) {
            throw new IllegalStateException("a watch ended", problem);
        }
    }
}
