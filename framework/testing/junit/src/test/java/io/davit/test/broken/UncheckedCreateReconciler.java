package io.davit.test.broken;

import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import org.springframework.stereotype.Component;

/** Relies on its status, and never checks whether an invoice exists. */
@Component
@ControllerConfiguration
class UncheckedCreateReconciler implements Reconciler<Order> {

    @Override
    public UpdateControl<Order> reconcile(Order order, Context<Order> context) {
        if (order.getStatus() != null) {
            return UpdateControl.noUpdate();
        }
        context.getClient().resource(Invoices.withGeneratedName(order)).create();
        order.setStatus(new Order.Status("done"));
        return UpdateControl.patchStatus(order);
    }
}
