package io.davit.test.broken;

import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.stereotype.Component;

/** Detects a changed item by comparing it with the first one that this process saw. */
@Component
@ControllerConfiguration
class InMemoryChangeDetectionReconciler implements Reconciler<Order> {

    private final Map<String, String> firstItemByOrderUid = new ConcurrentHashMap<>();

    @Override
    public UpdateControl<Order> reconcile(Order order, Context<Order> context) {
        String item = order.getSpec().item();
        String first = firstItemByOrderUid.computeIfAbsent(order.getMetadata().getUid(), uid -> item);
        order.setStatus(new Order.Status(first.equals(item) ? "ordered" : "changed"));
        return UpdateControl.patchStatus(order);
    }
}
