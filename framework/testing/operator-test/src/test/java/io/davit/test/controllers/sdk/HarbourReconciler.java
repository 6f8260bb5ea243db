package io.davit.test.controllers.sdk;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.Workflow;
import io.javaoperatorsdk.operator.api.reconciler.dependent.Dependent;
import io.javaoperatorsdk.operator.api.reconciler.dependent.DependentResource;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.CRUDKubernetesDependentResource;
import io.javaoperatorsdk.operator.processing.dependent.workflow.Condition;
import java.util.Map;

/** Hoists a harbour's flag when the Deployment of its tower is available, and not before. */
@Workflow(
        dependents = {
            @Dependent(
                    name = "tower",
                    type = HarbourReconciler.Tower.class,
                    readyPostcondition = HarbourReconciler.Available.class),
            @Dependent(type = HarbourReconciler.Flag.class, dependsOn = "tower"),
        })
@ControllerConfiguration
final class HarbourReconciler implements Reconciler<Harbour> {

    @Override
    public UpdateControl<Harbour> reconcile(Harbour harbour, Context<Harbour> context) {
        return UpdateControl.noUpdate();
    }

    static final class Available implements Condition<Deployment, Harbour> {

        @Override
        public boolean isMet(DependentResource<Deployment, Harbour> tower, Harbour harbour, Context<Harbour> context) {
            return tower.getSecondaryResource(harbour, context).map(Deployment::getStatus).stream()
                    .flatMap(status -> status.getConditions().stream())
                    .anyMatch(each -> each.getType().equals("Available")
                            && each.getStatus().equals("True"));
        }
    }

    static final class Tower extends CRUDKubernetesDependentResource<Deployment, Harbour> {

        @Override
        protected Deployment desired(Harbour harbour, Context<Harbour> context) {
            Map<String, String> labels = Map.of("tower", harbour.getMetadata().getName());
            return new DeploymentBuilder()
                    .withNewMetadata()
                    .withNamespace(harbour.getMetadata().getNamespace())
                    .withName(harbour.getMetadata().getName() + "-tower")
                    .endMetadata()
                    .withNewSpec()
                    .withReplicas(2)
                    .withNewSelector()
                    .withMatchLabels(labels)
                    .endSelector()
                    .withNewTemplate()
                    .withNewMetadata()
                    .withLabels(labels)
                    .endMetadata()
                    .withNewSpec()
                    .addNewContainer()
                    .withName("tower")
                    .withImage(harbour.getSpec().image())
                    .endContainer()
                    .endSpec()
                    .endTemplate()
                    .endSpec()
                    .build();
        }
    }

    static final class Flag extends CRUDKubernetesDependentResource<ConfigMap, Harbour> {

        @Override
        protected ConfigMap desired(Harbour harbour, Context<Harbour> context) {
            return new ConfigMapBuilder()
                    .withNewMetadata()
                    .withNamespace(harbour.getMetadata().getNamespace())
                    .withName(harbour.getMetadata().getName() + "-flag")
                    .endMetadata()
                    .build();
        }
    }
}
