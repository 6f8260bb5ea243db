package org.example.gateway;

import static io.davit.operator.Resources.name;
import static org.example.gateway.Reconcilers.list;
import static org.example.gateway.Reconcilers.patchStatus;
import static org.example.gateway.Reconcilers.stamp;
import static org.example.gateway.Reconcilers.watch;

import io.davit.operator.RbacRule;
import io.davit.operator.Resources;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.util.List;
import org.springframework.stereotype.Component;

/** The first implementation of {@link Routes}, for the routes with the label {@code former}. */
@Component
@ControllerConfiguration(informer = @Informer(labelSelector = "former"))
@RbacRule(apiGroups = "gateway.example.com", resources = {"proxies", "filters"}, verbs = {"list", "watch"})
class RouteReconciler implements Reconciler<Route> {

    @Override
    public List<EventSource<?, Route>> prepareEventSources(EventSourceContext<Route> context) {
        return List.of(
                watch(Proxy.class, context, (route, proxy) -> route.getSpec().proxy().equals(name(proxy))),
                watch(Filter.class, context, (route, filter) -> route.getSpec().filters().contains(name(filter))));
    }

    @Override
    public UpdateControl<Route> reconcile(Route route, Context<Route> context) {
        List<String> proxies = list(Proxy.class, route, context).stream().map(Resources::name).toList();
        List<String> filters = list(Filter.class, route, context).stream().map(Resources::name).toList();
        List<String> missing = route.getSpec().filters().stream().filter(it -> !filters.contains(it)).toList();

        List<GatewayCondition> stored = route.getStatus() == null ? List.of() : route.getStatus().conditions();
        var accepted = stamp(GatewayCondition.accepted(proxies.contains(route.getSpec().proxy())), route, stored);
        var resolvedRefs = stamp(GatewayCondition.resolvedRefs(missing), route, stored);
        return patchStatus(route, new Route(), new Route.Status(List.of(accepted, resolvedRefs)));
    }
}
