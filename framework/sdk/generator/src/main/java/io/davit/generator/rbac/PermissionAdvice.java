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

/** Explains why an operator lacks a permission, in terms of its classes, and how to grant it. */
public final class PermissionAdvice {

    private static final Set<String> READS = Set.of("get", "list", "watch");
    private static final Set<String> WRITES = Set.of("create", "update", "patch", "delete");

    private final List<OperatorPlan> plans;
    private final List<String> names;

    private PermissionAdvice(List<OperatorPlan> plans, List<String> names) {
        this.plans = plans;
        this.names = names;
    }

    /**
     * @param classes the application's classes; only the methods of {@link Operator} classes are considered
     */
    public static PermissionAdvice in(Collection<? extends Class<?>> classes) {
        return new PermissionAdvice(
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
     * A denied request.
     *
     * @param resource a resource or subresource, such as {@code pods/log}
     * @param name the object to which the permission should be restricted, or empty for all
     * @param elsewhere whether the request was outside the watched namespaces
     * @param by the application code that sent the request, or null if the framework sent it
     */
    public record Refused(
            List<String> verbs,
            String group,
            String resource,
            String name,
            boolean elsewhere,
            @Nullable Caller by) {}

    /**
     * The application code that sent a request.
     *
     * @param place the source location, such as {@code Logs.java:23}
     */
    public record Caller(String type, String method, String place) {

        /**
         * @param method the JVM method name, which is synthetic for lambdas
         */
        public static Caller of(Class<?> type, String method, String place) {
            Class<?> named = type;
            while (named.getSimpleName().isEmpty() && named.getEnclosingClass() != null) {
                named = named.getEnclosingClass();
            }
            String[] parts = method.split("\\$", 3);
            return new Caller(named.getSimpleName(), parts.length == 3 ? parts[1] : method, place);
        }

        /** Returns the class and method, such as {@code Logs.read}. */
        public String code() {
            return type + (method.startsWith("<") ? "" : "." + method);
        }

        @Override
        public String toString() {
            return code() + " (" + place + ")";
        }
    }

    /**
     * Returns a message such as {@code WebPages may not create ingresses: no method returns them; return them from a
     * @Desired method, or …}.
     */
    public String of(Refused refused) {
        Caller by = refused.by();
        String rule = "add %s to %s".formatted(annotation(refused), by == null ? only() : by.type());
        String because = because(refused);
        return "%s may not %s %s%s%s"
                .formatted(
                        by == null ? operators() : by.toString(),
                        listed(refused.verbs()),
                        refused.resource() + (refused.name().isEmpty() ? "" : " " + refused.name()),
                        refused.elsewhere() && !isOfTheCluster(refused) ? " outside of the watched namespaces" : "",
                        because.isEmpty() ? "; if that is intended, " + rule : ": " + because + ", or " + rule);
    }

    private String operators() {
        return names.isEmpty() ? "the application" : String.join(", ", names);
    }

    private String only() {
        return names.size() == 1 ? operators() : "the class that sends the request";
    }

    private static boolean isOfTheCluster(Refused refused) {
        return DeclaredPermissions.isOfTheCluster(refused.resource());
    }

    /** Returns why the methods do not imply the permission and how they could, or an empty string if no method can. */
    private String because(Refused refused) {
        boolean writes = WRITES.containsAll(refused.verbs());
        if (refused.resource().contains("/") || plans.isEmpty() || !(writes || READS.containsAll(refused.verbs()))) {
            return "";
        }
        List<String> all = methods(refused, step -> true);
        if (all.isEmpty()) {
            return writes
                    ? "no method returns them; return them from a @Desired method"
                    : "no method returns or references them; reference them in a @Related method";
        }
        if (refused.elsewhere() && !isOfTheCluster(refused)) {
            return listed(all) + " covers only the resource's namespace; set anyNamespace = true";
        }
        if (writes && methods(refused, step -> step.role() == Role.DESIRED).isEmpty()) {
            return listed(all) + " only references them; return them from a @Desired method";
        }
        List<String> keeping = methods(
                refused, step -> step.role() == Role.DESIRED && step.desired().keep());
        return refused.verbs().contains("delete") && !keeping.isEmpty()
                ? listed(keeping) + " keeps them; remove keep = true"
                : "";
    }

    private List<String> methods(Refused refused, Predicate<Step> wanted) {
        List<String> methods = new ArrayList<>();
        for (OperatorPlan plan : plans) {
            plan.steps().stream()
                    .filter(step -> isAbout(step, refused) && wanted.test(step))
                    .forEach(step -> methods.add(plan.type().getSimpleName() + "." + step.name()));
        }
        return methods;
    }

    private static boolean isAbout(Step step, Refused refused) {
        return step.kinds().stream()
                .anyMatch(kind -> HasMetadata.getGroup(kind).equals(refused.group())
                        && HasMetadata.getPlural(kind).equals(refused.resource()));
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
