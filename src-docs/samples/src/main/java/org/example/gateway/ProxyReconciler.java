package org.example.gateway;

import static io.davit.operator.Resources.name;
import static org.example.gateway.Reconcilers.list;
import static org.example.gateway.Reconcilers.patchStatus;
import static org.example.gateway.Reconcilers.stamp;
import static org.example.gateway.Reconcilers.watch;

import io.davit.operator.RbacRule;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.util.List;
import org.springframework.stereotype.Component;

/** The first implementation of {@link Proxies}, for the proxies with the label {@code former}. */
@Component
@ControllerConfiguration(informer = @Informer(labelSelector = "former"))
@RbacRule(apiGroups = "gateway.example.com", resources = {"routes", "filters"}, verbs = {"list", "watch"})
@RbacRule(apiGroups = "apps", resources = "deployments", verbs = {"list", "watch", "create", "patch"})
@RbacRule(resources = "configmaps", verbs = {"create", "patch"})
class ProxyReconciler implements Reconciler<Proxy> {

    @Override
    public List<EventSource<?, Proxy>> prepareEventSources(EventSourceContext<Proxy> context) {
        // A route's event does not say which proxy it named before.
        return List.of(
                watch(Route.class, context, (proxy, route) -> true),
                watch(Filter.class, context, (proxy, filter) -> true),
                watch(Deployment.class, context, (proxy, server) -> server.hasOwnerReferenceFor(proxy)));
    }

    @Override
    public UpdateControl<Proxy> reconcile(Proxy proxy, Context<Proxy> context) {
        List<Route> routes = list(Route.class, proxy, context).stream()
                .filter(route -> route.getSpec().proxy().equals(name(proxy)))
                .toList();
        String config = Nginx.config(routes, list(Filter.class, proxy, context));
        ConfigMap settings = apply(Nginx.configMap(proxy, config), proxy, context);
        Deployment server = apply(Nginx.deployment(proxy, settings), proxy, context);

        List<GatewayCondition> stored = proxy.getStatus() == null ? List.of() : proxy.getStatus().conditions();
        var programmed = stamp(GatewayCondition.programmed(isRolledOut(server)), proxy, stored);
        return patchStatus(proxy, new Proxy(), new Proxy.Status(routes.size(), List.of(programmed)));
    }

    private static <T extends HasMetadata> T apply(T object, Proxy proxy, Context<Proxy> context) {
        object.getMetadata().setNamespace(proxy.getMetadata().getNamespace());
        object.addOwnerReference(proxy);
        return context.getClient().resource(object).fieldManager("proxyreconciler").forceConflicts().serverSideApply();
    }

    private static boolean isRolledOut(Deployment server) {
        DeploymentStatus status = server.getStatus();
        Integer replicas = server.getSpec().getReplicas();
        return status != null
                && server.getMetadata().getGeneration().equals(status.getObservedGeneration())
                && replicas.equals(status.getReplicas())
                && replicas.equals(status.getUpdatedReplicas())
                && replicas.equals(status.getAvailableReplicas());
    }
}
