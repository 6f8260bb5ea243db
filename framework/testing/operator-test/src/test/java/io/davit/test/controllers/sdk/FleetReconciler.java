package io.davit.test.controllers.sdk;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.Workflow;
import io.javaoperatorsdk.operator.api.reconciler.dependent.Dependent;
import io.javaoperatorsdk.operator.api.reconciler.dependent.GarbageCollected;
import io.javaoperatorsdk.operator.processing.dependent.CRUDKubernetesBulkDependentResource;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.CRUDKubernetesDependentResource;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependent;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependentResource;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Has a log book and any number of ships as dependents, and no finalizer: the garbage collector deletes them. */
@Workflow(
        dependents = {
            @Dependent(type = FleetReconciler.LogBook.class),
            @Dependent(type = FleetReconciler.Ships.class),
        })
@ControllerConfiguration
final class FleetReconciler implements Reconciler<Fleet> {

    /** For whoever keeps logs: a ConfigMap with this label gets a lock. */
    static final String LOG_BOOK_LABEL = "example.com/log";

    private static final String SHIP_LABEL = "example.com/ship";

    @Override
    public UpdateControl<Fleet> reconcile(Fleet fleet, Context<Fleet> context) {
        return UpdateControl.noUpdate();
    }

    private static ConfigMap configMap(Fleet fleet, String suffix, String label) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(fleet.getMetadata().getNamespace())
                .withName(fleet.getMetadata().getName() + suffix)
                .addToLabels(label, "yes")
                .endMetadata()
                .build();
    }

    @KubernetesDependent(informer = @Informer(labelSelector = LOG_BOOK_LABEL))
    static final class LogBook extends CRUDKubernetesDependentResource<ConfigMap, Fleet> {

        @Override
        protected ConfigMap desired(Fleet fleet, Context<Fleet> context) {
            return configMap(fleet, "-log", LOG_BOOK_LABEL);
        }
    }

    @KubernetesDependent(informer = @Informer(labelSelector = SHIP_LABEL))
    static final class Ships extends KubernetesDependentResource<ConfigMap, Fleet>
            implements CRUDKubernetesBulkDependentResource<ConfigMap, Fleet>, GarbageCollected<Fleet> {

        @Override
        public Map<ResourceID, ConfigMap> desiredResources(Fleet fleet, Context<Fleet> context) {
            return IntStream.range(0, fleet.getSpec().ships())
                    .mapToObj(number -> configMap(fleet, "-ship-" + number, SHIP_LABEL))
                    .collect(Collectors.toMap(ResourceID::fromResource, Function.identity()));
        }

        @Override
        public Map<ResourceID, ConfigMap> getSecondaryResources(Fleet fleet, Context<Fleet> context) {
            return context.getSecondaryResourcesAsStream(ConfigMap.class)
                    .filter(map -> map.getMetadata().getLabels().containsKey(SHIP_LABEL))
                    .collect(Collectors.toMap(ResourceID::fromResource, Function.identity()));
        }
    }
}
