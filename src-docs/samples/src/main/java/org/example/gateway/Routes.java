package org.example.gateway;

import static org.example.gateway.GatewayCondition.Type.ResolvedRefs;

import io.davit.operator.Operator;
import io.davit.operator.Outcome;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import java.util.List;
import java.util.Optional;

/** Reports whether a route's references are valid. It replaces {@link RouteReconciler}. */
@Operator(standardConditions = false, selector = "!former", formerFieldManagers = "routereconciler")
class Routes {

    @Related(required = false)
    Ref<Proxy> proxy(Route route) {
        return Ref.to(route.getSpec().proxy());
    }

    @Related
    List<Ref<Filter>> filters(Route route) {
        return route.getSpec().filters().stream().map(Ref::<Filter>to).toList();
    }

    @Reported
    GatewayCondition accepted(Route route, Optional<Proxy> proxy) {
        return GatewayCondition.accepted(proxy.isPresent());
    }

    @Reported
    GatewayCondition resolvedRefs(Route route, Outcome<List<Filter>> filters) {
        return switch (filters) {
            case Outcome.Success<?> found -> GatewayCondition.resolvedRefs(List.of());
            case Outcome.Missing<?> missing -> GatewayCondition.resolvedRefs(names(missing.references()));
            case Outcome.Pending<?> pending -> GatewayCondition.unknown(ResolvedRefs, pending.message());
            case Outcome.Failure<?> failure -> GatewayCondition.unknown(ResolvedRefs, failure.message());
        };
    }

    private static List<String> names(List<Ref<?>> references) {
        return references.stream().map(Ref::name).toList();
    }
}
