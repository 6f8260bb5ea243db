package io.davit.test.broken;

import io.davit.operator.RbacRule;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.List;
import org.springframework.stereotype.Component;

/** Creates an invoice if its cache has none, and assumes that the cache is current once a Secret has arrived. */
@Component
@ControllerConfiguration
@RbacRule(
        resources = "secrets",
        verbs = {"list", "watch", "create", "patch"})
class BelievesItsCache implements Reconciler<Order> {

    private static final int POLL_INTERVAL_MILLIS = 1;

    @Override
    public List<EventSource<?, Order>> prepareEventSources(EventSourceContext<Order> context) {
        return List.of(
                new InformerEventSource<>(
                        InformerEventSourceConfiguration.from(ConfigMap.class, Order.class)
                                .build(),
                        context),
                new InformerEventSource<>(
                        InformerEventSourceConfiguration.from(Secret.class, Order.class)
                                .build(),
                        context));
    }

    @Override
    public UpdateControl<Order> reconcile(Order order, Context<Order> context) throws InterruptedException {
        if (context.getSecondaryResources(ConfigMap.class).isEmpty()) {
            context.getClient().resource(Invoices.withGeneratedName(order)).create();
        }
        if (context.getSecondaryResources(Secret.class).isEmpty()) {
            context.getClient().resource(keySecret(order)).serverSideApply();
        }
        while (context.getSecondaryResources(Secret.class).isEmpty()) {
            Thread.sleep(POLL_INTERVAL_MILLIS);
        }
        order.setStatus(new Order.Status("done"));
        return UpdateControl.patchStatus(order);
    }

    private static Secret keySecret(Order order) {
        return new SecretBuilder()
                .withMetadata(Invoices.withName(order.name(), order).getMetadata())
                .addToStringData("key", order.getSpec().item())
                .build();
    }
}
