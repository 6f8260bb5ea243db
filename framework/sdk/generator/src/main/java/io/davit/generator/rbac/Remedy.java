package io.davit.generator.rbac;

import io.davit.generator.josdk.Reconcilers;
import io.davit.operator.Operator;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Tells authors why their operators lack a right, in the words of their classes, and what would grant it. */
public final class Remedy {

    private static final Set<String> READS = Set.of("get", "list", "watch");
    private static final Set<String> WRITES = Set.of("create", "update", "patch", "delete");

    private final List<OperatorPlan> plans;
    private final List<String> names;

    private Remedy(List<OperatorPlan> plans, List<String> names) {
        this.plans = plans;
        this.names = names;
    }

    /** @param classes of an application; those that are no {@link Operator} say nothing with their methods */
    public static Remedy in(Collection<? extends Class<?>> classes) {
        return new Remedy(
                classes.stream()
                        .filter(type -> type.isAnnotationPresent(Operator.class))
                        .map(OperatorPlan::of)
                        .toList(),
                classes.stream()
                        .filter(type -> type.isAnnotationPresent(Operator.class)
                                || Reconcilers.resourceOf(type).isPresent())
                        .<String>map(Class::getSimpleName)
                        .toList());
    }

    /**
     * What was refused.
     *
     * @param resource a resource or subresource, such as {@code pods/log}
     * @param name of the only object that the right has to be for; empty for all
     * @param elsewhere whether it was not in a namespace that the operators watch
     * @param by null if the operators' framework did what their methods say
     */
    public record Refused(
            List<String> verbs,
            String group,
            String resource,
            String name,
            boolean elsewhere,
            @Nullable Caller by) {}

    /**
     * Code of the application that asked for something.
     *
     * @param place such as {@code Logs.java:23}
     */
    public record Caller(String type, String method, String place) {

        /** @param method as the JVM calls it, which has names of its own for lambdas */
        public static Caller of(Class<?> type, String method, String place) {
            Class<?> named = type;
            while (named.getSimpleName().isEmpty() && named.getEnclosingClass() != null) {
                named = named.getEnclosingClass();
            }
            String[] parts = method.split("\\$", 3);
            return new Caller(named.getSimpleName(), parts.length == 3 ? parts[1] : method, place);
        }

        /** Such as {@code Logs.read}. */
        public String code() {
            return type + (method.startsWith("<") ? "" : "." + method);
        }

        @Override
        public String toString() {
            return code() + " (" + place + ")";
        }
    }

    /** A sentence such as {@code WebPages may not create ingresses: no method returns them; return them from a @Desired method, or …}. */
    public String of(Refused refused) {
        Caller by = refused.by();
        String rule = "write %s on %s".formatted(annotation(refused), by == null ? only() : by.type());
        String because = because(refused);
        return "%s may not %s %s%s%s"
                .formatted(
                        by == null ? operators() : by.toString(),
                        listed(refused.verbs()),
                        refused.resource() + (refused.name().isEmpty() ? "" : " " + refused.name()),
                        refused.elsewhere() && !isOfTheCluster(refused) ? " outside of the watched namespaces" : "",
                        because.isEmpty() ? "; if it has to, " + rule : ": " + because + ", or " + rule);
    }

    private String operators() {
        return names.isEmpty() ? "the application" : String.join(", ", names);
    }

    private String only() {
        return names.size() == 1 ? operators() : "the class that asks for it";
    }

    private static boolean isOfTheCluster(Refused refused) {
        return WrittenRights.isOfTheCluster(refused.resource());
    }

    /** Why the methods do not grant it, and how they could; empty where no method can. */
    private String because(Refused refused) {
        boolean writes = WRITES.containsAll(refused.verbs());
        if (refused.resource().contains("/") || plans.isEmpty() || !(writes || READS.containsAll(refused.verbs()))) {
            return "";
        }
        List<String> all = methods(refused, step -> true);
        if (all.isEmpty()) {
            return writes
                    ? "no method returns them; return them from a @Desired method"
                    : "no method returns or names them; name them in a @Related method";
        }
        if (refused.elsewhere() && !isOfTheCluster(refused)) {
            return listed(all) + " means those in the resource's namespace; say anyNamespace = true";
        }
        if (writes && methods(refused, step -> step.role() == Role.DESIRED).isEmpty()) {
            return listed(all) + " only names them; return them from a @Desired method";
        }
        List<String> keeping = methods(
                refused, step -> step.role() == Role.DESIRED && step.desired().keep());
        return refused.verbs().contains("delete") && !keeping.isEmpty()
                ? listed(keeping) + " keeps them; leave out keep = true"
                : "";
    }

    private List<String> methods(Refused refused, Predicate<Step> wanted) {
        List<String> methods = new ArrayList<>();
        for (OperatorPlan plan : plans) {
            plan.steps().stream()
                    .filter(step -> step.role() == Role.DESIRED || step.role() == Role.RELATED)
                    .filter(step -> isAbout(step, refused) && wanted.test(step))
                    .forEach(step -> methods.add(plan.type().getSimpleName() + "." + step.name()));
        }
        return methods;
    }

    private static boolean isAbout(Step step, Refused refused) {
        Class<?> kind = step.gives().type();
        return HasMetadata.getGroup(kind).equals(refused.group())
                && HasMetadata.getPlural(kind).equals(refused.resource());
    }

    private static String annotation(Refused refused) {
        List<String> parts = new ArrayList<>();
        if (!refused.group().isEmpty()) {
            parts.add("apiGroups = \"" + refused.group() + "\"");
        }
        parts.add("resources = \"" + refused.resource() + "\"");
        if (!refused.name().isEmpty()) {
            parts.add("resourceNames = \"" + refused.name() + "\"");
        }
        parts.add("verbs = " + texts(refused.verbs()));
        if (refused.elsewhere() && !isOfTheCluster(refused)) {
            parts.add("allNamespaces = true");
        }
        return "@RbacRule(" + String.join(", ", parts) + ")";
    }

    private static String texts(List<String> texts) {
        String quoted = texts.stream().map(text -> "\"" + text + "\"").collect(Collectors.joining(", "));
        return texts.size() == 1 ? quoted : "{" + quoted + "}";
    }

    private static String listed(List<String> texts) {
        return texts.size() < 2
                ? String.join("", texts)
                : String.join(", ", texts.subList(0, texts.size() - 1)) + " or " + texts.getLast();
    }
}
