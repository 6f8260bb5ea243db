package io.davit.test.controllers.sdk;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.Workflow;
import io.javaoperatorsdk.operator.api.reconciler.dependent.Dependent;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.CRUDKubernetesDependentResource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Closes a dock before it goes, and remembers whether its gate was still there then. */
@Workflow(dependents = @Dependent(type = DockReconciler.Gate.class))
@ControllerConfiguration
final class DockReconciler implements Reconciler<Dock>, Cleaner<Dock> {

    private final Map<String, Boolean> gateExistedAtCleanupByDock = new ConcurrentHashMap<>();

    @Override
    public UpdateControl<Dock> reconcile(Dock dock, Context<Dock> context) {
        return UpdateControl.noUpdate();
    }

    @Override
    public DeleteControl cleanup(Dock dock, Context<Dock> context) {
        String name = dock.getMetadata().getName();
        boolean gate = context.getClient()
                        .configMaps()
                        .inNamespace(dock.getMetadata().getNamespace())
                        .withName(name + "-gate")
                        .get()
                != null;
        gateExistedAtCleanupByDock.put(name, gate);
        return DeleteControl.defaultDelete();
    }

    /** By the names of docks: whether the gate was there when the dock was closed. */
    Map<String, Boolean> gateExistedAtCleanupByDock() {
        return gateExistedAtCleanupByDock;
    }

    static final class Gate extends CRUDKubernetesDependentResource<ConfigMap, Dock> {

        @Override
        protected ConfigMap desired(Dock dock, Context<Dock> context) {
            return new ConfigMapBuilder()
                    .withNewMetadata()
                    .withNamespace(dock.getMetadata().getNamespace())
                    .withName(dock.getMetadata().getName() + "-gate")
                    .endMetadata()
                    .build();
        }
    }
}
