package io.davit.operator.plan;

import java.util.Set;
import java.util.stream.Stream;

/** The default field managers of the fabric8 client, which unrelated programs share. */
public final class SharedFieldManagers {

    private static final Set<String> NAMES = Set.of("fabric8", "fabric8-kubernetes-client");

    private SharedFieldManagers() {}

    public static boolean contains(String manager) {
        return NAMES.contains(manager);
    }

    /** Returns a warning for each of them that the operator declares as a former field manager. */
    public static Stream<String> warnings(OperatorPlan plan) {
        return plan.formerFieldManagers().stream()
                .filter(NAMES::contains)
                .sorted()
                .map(name -> ("%s: the former field manager %s is the default of every program that uses the fabric8"
                                + " client. The operator also takes over, and removes, what other such programs have"
                                + " written to its objects and to the status of its resources. Check their managedFields,"
                                + " and remove the name once every resource is migrated")
                        .formatted(plan.type().getSimpleName(), name));
    }
}
