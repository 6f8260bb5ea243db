package io.davit.test.broken;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.stereotype.Component;

/** Tracks unpaid invoices only in memory. */
@Component
@ControllerConfiguration
class InMemoryWaitReconciler implements Reconciler<Order> {

    private final Set<String> unpaidOrderNames = ConcurrentHashMap.newKeySet();

    @Override
    public List<EventSource<?, Order>> prepareEventSources(EventSourceContext<Order> context) {
        return List.of(new InformerEventSource<>(
                InformerEventSourceConfiguration.from(ConfigMap.class, Order.class)
                        .build(),
                context));
    }

    @Override
    public UpdateControl<Order> reconcile(Order order, Context<Order> context) {
        ConfigMap invoice = context.getSecondaryResource(ConfigMap.class).orElse(null);
        if (invoice == null) {
            unpaidOrderNames.add(order.name());
            context.getClient().resource(Invoices.withName(order.name(), order)).serverSideApply();
        } else if (invoice.getData().containsKey("paid") && unpaidOrderNames.remove(order.name())) {
            order.setStatus(new Order.Status("done"));
            return UpdateControl.patchStatus(order);
        }
        return UpdateControl.noUpdate();
    }
}
