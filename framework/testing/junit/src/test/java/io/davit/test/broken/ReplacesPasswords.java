package io.davit.test.broken;

import io.davit.operator.RbacRule;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.util.UUID;
import org.springframework.stereotype.Component;

/** Generates a password unless it finds a Secret that the order owns. */
@Component
@ControllerConfiguration
@RbacRule(
        resources = "secrets",
        verbs = {"get", "create", "patch", "delete"})
class ReplacesPasswords implements Reconciler<Order> {

    @Override
    public UpdateControl<Order> reconcile(Order order, Context<Order> context) {
        Secret login = new SecretBuilder()
                .withNewMetadata()
                .withNamespace(order.getMetadata().getNamespace())
                .withName(order.name())
                .endMetadata()
                .addToStringData("password", UUID.randomUUID().toString())
                .build();
        login.addOwnerReference(order);
        Secret existing = context.getClient().resource(login).get();
        if (existing == null || !existing.hasOwnerReferenceFor(order)) {
            context.getClient().resource(login).forceConflicts().serverSideApply();
        }
        order.setStatus(new Order.Status("done"));
        return UpdateControl.patchStatus(order);
    }
}
