package io.davit.test.broken;

import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import org.springframework.stereotype.Component;

/** Its cleanup reads a Secret without the permission to do so. */
@Component
@ControllerConfiguration
class ReleasesWithoutRight implements Reconciler<Order>, Cleaner<Order> {

    @Override
    public UpdateControl<Order> reconcile(Order order, Context<Order> context) {
        order.setStatus(new Order.Status("done"));
        return UpdateControl.patchStatus(order);
    }

    @Override
    public DeleteControl cleanup(Order order, Context<Order> context) {
        context.getClient().secrets().withName("warehouse-login").get();
        return DeleteControl.defaultDelete();
    }
}
