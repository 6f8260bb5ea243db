package io.davit.test.broken;

import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.stereotype.Component;

/** Survives every fault, but rejects an order whose name this process has seen before. */
@Component
@ControllerConfiguration
class NameReuseRejectingReconciler implements Reconciler<Order> {

    private final Map<String, String> firstUidByOrderName = new ConcurrentHashMap<>();

    @Override
    public UpdateControl<Order> reconcile(Order order, Context<Order> context) {
        String uid = order.getMetadata().getUid();
        boolean isFirst =
                firstUidByOrderName.computeIfAbsent(order.name(), name -> uid).equals(uid);
        order.setStatus(new Order.Status(isFirst ? "done" : "refused"));
        return UpdateControl.patchStatus(order);
    }
}
