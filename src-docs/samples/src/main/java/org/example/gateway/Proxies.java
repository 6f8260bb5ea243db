package org.example.gateway;

import io.davit.operator.Derived;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Problems;
import io.davit.operator.Problems.Severity;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.davit.operator.Selection;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.List;

/** Runs nginx with the routes that name a proxy. It replaces {@link ProxyReconciler}. */
@Operator(standardConditions = false, selector = "!former", formerFieldManagers = "proxyreconciler")
class Proxies {

    @Related
    Selection<Route> routes(Proxy proxy) {
        return Selection.referringTo(proxy, route -> route.getSpec().proxy());
    }

    @Related(required = false)
    List<Ref<Filter>> filters(Proxy proxy, List<Route> routes) {
        return routes.stream().flatMap(route -> route.getSpec().filters().stream()).map(Ref::<Filter>to).toList();
    }

    @Derived
    String config(Proxy proxy, List<Route> routes, List<Filter> filters) {
        return Nginx.config(routes, filters);
    }

    @Desired
    ConfigMap settings(Proxy proxy, String config) {
        return Nginx.configMap(proxy, config);
    }

    @Desired
    Deployment server(Proxy proxy, ConfigMap settings) {
        return Nginx.deployment(proxy, settings);
    }

    @Reported
    Proxy.Status status(Proxy proxy, List<Route> routes) {
        return new Proxy.Status(routes.size(), List.of());
    }

    @Reported
    GatewayCondition programmed(Proxy proxy, Problems problems) {
        Problems errors = problems.only(Severity.FAILED, Severity.STALLED);
        return errors.isEmpty()
                ? GatewayCondition.programmed(problems.isReady())
                : GatewayCondition.notProgrammed(errors.message());
    }
}
