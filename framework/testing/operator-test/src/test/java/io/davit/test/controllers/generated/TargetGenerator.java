package io.davit.test.controllers.generated;

import io.davit.operator.plan.Role;
import io.davit.test.controllers.generated.Method.Parameter;
import io.davit.test.lifecycle.Dice;
import java.util.ArrayList;
import java.util.List;

/** Moves some methods of a generated operator into a target, and adds a few that take results across the two clusters. */
final class TargetGenerator {

    private static final String REGION = "region";

    private TargetGenerator() {}

    static Blueprint withTarget(Blueprint operator, long seed) {
        Dice dice = new Dice(Long.reverse(seed)); // not the numbers of the operator with this seed
        List<Method> methods = new ArrayList<>(List.of(method(REGION, Form.TARGET_CLUSTER)));
        for (Method method : operator.methods()) {
            methods.add(canMove(method, operator) && dice.percent(65) ? method.in(REGION) : method);
        }
        // The first is pruned by some specs, and the second must not be while the first is unknown.
        methods.add(method("remote", Form.OPTIONAL_SECRET).in(REGION));
        methods.add(method("local", Form.OPTIONAL_SECRET, new Parameter("Optional<Secret>", "remote")));
        // A move must wait for this one.
        methods.add(method("server", Form.DEPLOYMENT, new Parameter("@RestartOnChange Optional<Secret>", "local"))
                .in(REGION));
        return new Blueprint(operator.attribute(), List.copyOf(methods), operator.replicas());
    }

    /** Guarded and partial objects stay at home, and so does what they need in their own cluster. */
    private static boolean canMove(Method method, Blueprint operator) {
        Form form = method.form();
        boolean neededAtHome = operator.methods().stream()
                .filter(other ->
                        other.parameters().stream().anyMatch(it -> it.name().equals(method.name())))
                .anyMatch(other -> other.form() == Form.PARTIAL || (other.form() == Form.PODS && form == Form.CLAIMS));
        return (form.role == Role.DESIRED || form.role == Role.RELATED)
                && !form.isGuarded()
                && form != Form.BUDGET
                && form != Form.FEED
                && !neededAtHome;
    }

    private static Method method(String name, Form form, Parameter... parameters) {
        return new Method(name, form, List.of(), "", List.of(parameters));
    }
}
