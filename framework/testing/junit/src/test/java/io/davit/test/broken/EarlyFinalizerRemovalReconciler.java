package io.davit.test.broken;

import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.util.List;
import org.springframework.stereotype.Component;

/** Removes the finalizer before it has released the order's reservation. */
@Component
@ControllerConfiguration
class EarlyFinalizerRemovalReconciler implements Reconciler<Order>, Cleaner<Order> {

    private final Warehouse warehouse;

    EarlyFinalizerRemovalReconciler(Warehouse warehouse) {
        this.warehouse = warehouse;
    }

    @Override
    public UpdateControl<Order> reconcile(Order order, Context<Order> context) {
        warehouse.reserve(order.getSpec().item());
        order.setStatus(new Order.Status("done"));
        return UpdateControl.patchStatus(order);
    }

    @Override
    public DeleteControl cleanup(Order order, Context<Order> context) {
        context.getClient().resource(order).edit(existing -> {
            existing.getMetadata().setFinalizers(List.of());
            return existing;
        });
        warehouse.release(order.getSpec().item());
        return DeleteControl.noFinalizerRemoval();
    }
}
