package io.davit.test.broken;

import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.util.UUID;
import org.springframework.stereotype.Component;

/** Names invoices after its process, so that the next process does not know them. */
@Component
@ControllerConfiguration
class UnstableNameReconciler implements Reconciler<Order> {

    private final String processId = UUID.randomUUID().toString();

    @Override
    public UpdateControl<Order> reconcile(Order order, Context<Order> context) {
        context.getClient()
                .resource(Invoices.withName(order.name() + "-" + processId, order))
                .serverSideApply();
        order.setStatus(new Order.Status("done"));
        return UpdateControl.patchStatus(order);
    }
}
