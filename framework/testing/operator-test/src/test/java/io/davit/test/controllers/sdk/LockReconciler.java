package io.davit.test.controllers.sdk;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.Workflow;
import io.javaoperatorsdk.operator.api.reconciler.dependent.Dependent;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.CRUDKubernetesDependentResource;

/** Gives each log book, whoever made it, a lock: a dependent whose owner is of a built-in kind. */
@Workflow(dependents = @Dependent(type = LockReconciler.Lock.class))
@ControllerConfiguration(informer = @Informer(labelSelector = FleetReconciler.LOG_BOOK_LABEL))
final class LockReconciler implements Reconciler<ConfigMap> {

    @Override
    public UpdateControl<ConfigMap> reconcile(ConfigMap log, Context<ConfigMap> context) {
        return UpdateControl.noUpdate();
    }

    static final class Lock extends CRUDKubernetesDependentResource<Secret, ConfigMap> {

        @Override
        protected Secret desired(ConfigMap log, Context<ConfigMap> context) {
            return new SecretBuilder()
                    .withNewMetadata()
                    .withNamespace(log.getMetadata().getNamespace())
                    .withName(log.getMetadata().getName() + "-lock")
                    .endMetadata()
                    .addToStringData("key", "secret")
                    .build();
        }
    }
}
