package io.davit.operator.runtime.controller;

import io.davit.operator.client.ResourceController;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;

/** Runs a {@link ResourceController} as a {@link Controller} with one watch. */
public record ResourceControllerAdapter(ResourceController controller) implements Controller {

    @Override
    public String name() {
        return controller.name();
    }

    @Override
    public Reconciler start(Cluster cluster) {
        cluster.watch(controller.kind());
        return key -> new Result(controller.reconcile(cluster.api(), key.namespace(), key.name()));
    }
}
