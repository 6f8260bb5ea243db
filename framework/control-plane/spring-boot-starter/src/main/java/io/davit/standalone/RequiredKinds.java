package io.davit.standalone;

import io.davit.model.GroupResource;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.boot.StartFailure;
import io.davit.operator.runtime.cluster.MissingKinds;
import io.davit.registry.resource.Catalog;
import io.davit.standalone.chart.ServedResources;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Rejects operators that need a kind which the server does not serve. No one else would install it while they wait. */
final class RequiredKinds {

    private RequiredKinds() {}

    static void verify(List<OperatorPlan> operators, StandaloneServer server) {
        Set<GroupResource> unserved = server.parts().unserved();
        Catalog catalog = server.parts().assembly().server().registry().catalog();
        List<String> crds = server.parts().installer().crdNames();
        Set<GroupResource> declared = new HashSet<>();
        Set<String> problems = new TreeSet<>();
        for (OperatorPlan plan : operators) {
            plan.steps().stream()
                    .filter(step -> !step.isInTarget())
                    .flatMap(step -> step.kinds().stream())
                    .map(RequiredKinds::resourceOf)
                    .forEach(declared::add);
            MissingKinds.requiredKinds(plan)
                    .filter(kind -> !crds.contains(HasMetadata.getFullResourceName(kind)))
                    .map(RequiredKinds::resourceOf)
                    .filter(resource -> unserved.contains(resource)
                            || catalog.findAnyVersion(resource.group(), resource.resource()) == null)
                    .forEach(resource -> problems.add(plan.type().getSimpleName() + " needs " + resource));
        }
        // Low-level controllers and java-operator-sdk reconcilers declare only their permissions.
        server.chart()
                .resourcesWithVerb("create")
                .filter(resource -> unserved.contains(resource) && !declared.contains(resource))
                .forEach(resource -> problems.add("an RBAC rule is for creating " + resource));
        if (!problems.isEmpty()) {
            throw new StartFailure(
                    "The application's API server does not serve these kinds:\n\n    "
                            + String.join("\n    ", problems),
                    "For a built-in kind, set davit.standalone.workloads or davit.standalone.additional-resources. For another, add its CRD to src/main/chart/files/crds."
                            + " To use a cluster instead, set davit.standalone.enabled=false.");
        }
    }

    private static GroupResource resourceOf(Class<?> kind) {
        return ServedResources.parse(HasMetadata.getFullResourceName(kind));
    }
}
