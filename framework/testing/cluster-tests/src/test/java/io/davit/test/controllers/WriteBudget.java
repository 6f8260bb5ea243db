package io.davit.test.controllers;

import io.davit.operator.client.ClusterClient;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.api.ClientVariant;
import io.davit.operator.runtime.controller.ControlPlaneCluster;
import io.davit.operator.runtime.leaderelection.LeaderWriteInterceptor;
import io.davit.operator.runtime.leaderelection.Leadership;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicInteger;

/** How many writes some controllers have left, together. After the last they can change nothing any more, as if their process had been killed. */
final class WriteBudget implements Leadership {

    private final AtomicInteger remainingWrites;

    WriteBudget(int writes) {
        remainingWrites = new AtomicInteger(writes);
    }

    /** Asked once before each write. */
    @Override
    public boolean isLeading() {
        return remainingWrites.getAndUpdate(writes -> Math.max(0, writes - 1)) > 0;
    }

    boolean isExhausted() {
        return remainingWrites.get() == 0;
    }

    @Override
    public void start() {}

    @Override
    public void close() {}

    Controller wrap(Controller controller) {
        return new Controller() {
            @Override
            public String name() {
                return controller.name();
            }

            @Override
            public Reconciler start(Cluster cluster) {
                return controller.start(limitWrites(cluster));
            }
        };
    }

    private Cluster limitWrites(Cluster cluster) {
        KubernetesClient client = ClientVariant.derive(cluster.client(), "leader", new LeaderWriteInterceptor(this));
        ClusterClient api = cluster.api().through(client);
        return (Cluster) Proxy.newProxyInstance(
                Cluster.class.getClassLoader(),
                new Class<?>[] {ControlPlaneCluster.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "client" -> client;
                    case "api" -> api;
                    default -> method.invoke(cluster, arguments);
                });
    }
}
