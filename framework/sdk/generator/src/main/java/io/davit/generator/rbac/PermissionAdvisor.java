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
public final class PermissionAdvisor {

    private static final Set<String> READ_VERBS = Set.of("get", "list", "watch");
    private static final Set<String> WRITE_VERBS = Set.of("create", "update", "patch", "delete");

    private final List<OperatorPlan> plans;
    private final List<String> operatorNames;

    private PermissionAdvisor(List<OperatorPlan> plans, List<String> operatorNames) {
        this.plans = plans;
        this.operatorNames = operatorNames;
    }

    /**
     * @param classes the application's classes; only the methods of {@link Operator} classes are considered
     */
    public static PermissionAdvisor forClasses(Collection<? extends Class<?>> classes) {
        return new PermissionAdvisor(
                classes.stream()
                        .filter(type -> type.isAnnotationPresent(Operator.class))
                        .map(OperatorPlan::of)
                        .toList(),
                classes.stream()
                        .filter(type -> type.isAnnotationPresent(Operator.class)
                                || Reconcilers.primaryResourceType(type).isPresent())
                        .<String>map(Class::getSimpleName)
                        .toList());
    }

    /**
     * A denied request.
     *
     * @param resource a resource or subresource, such as {@code pods/log}
     * @param name the object to which the permission should be restricted, or empty for all
     * @param outsideWatchedNamespaces whether the request was outside the watched namespaces
     * @param caller the application code that sent the request, or null if the framework sent it
     */
    public record DeniedRequest(
            List<String> verbs,
            String group,
            String resource,
            String name,
            boolean outsideWatchedNamespaces,
            @Nullable Caller caller) {}

    /**
     * The application code that sent a request.
     *
     * @param location the source location, such as {@code Logs.java:23}
     */
    public record Caller(String type, String method, String location) {

        /**
         * @param method the JVM method name, which is synthetic for lambdas
         */
        public static Caller of(Class<?> type, String method, String location) {
            Class<?> namedType = type;
            while (namedType.getSimpleName().isEmpty() && namedType.getEnclosingClass() != null) {
                namedType = namedType.getEnclosingClass();
            }
            String[] parts = method.split("\\$", 3);
            return new Caller(namedType.getSimpleName(), parts.length == 3 ? parts[1] : method, location);
        }

        /** Returns the class and method, such as {@code Logs.read}. */
        public String qualifiedMethod() {
            return type + (method.startsWith("<") ? "" : "." + method);
        }

        @Override
        public String toString() {
            return qualifiedMethod() + " (" + location + ")";
        }
    }

    /**
     * Returns a message such as {@code WebPages may not create ingresses: no method returns them; return them from a
     * @Desired method, or …}.
     */
    public String adviceFor(DeniedRequest denied) {
        Caller caller = denied.caller();
        String rule = "add %s to %s"
                .formatted(suggestAnnotation(denied), caller == null ? describeSingleOperator() : caller.type());
        String reason = explainWhyNotInferred(denied);
        return "%s may not %s %s%s%s"
                .formatted(
                        caller == null ? describeOperators() : caller.toString(),
                        joinWithOr(denied.verbs()),
                        denied.resource() + (denied.name().isEmpty() ? "" : " " + denied.name()),
                        denied.outsideWatchedNamespaces() && !isClusterScoped(denied)
                                ? " outside of the watched namespaces"
                                : "",
                        reason.isEmpty() ? "; if that is intended, " + rule : ": " + reason + ", or " + rule);
    }

    private String describeOperators() {
        return operatorNames.isEmpty() ? "the application" : String.join(", ", operatorNames);
    }

    private String describeSingleOperator() {
        return operatorNames.size() == 1 ? describeOperators() : "the class that sends the request";
    }

    private static boolean isClusterScoped(DeniedRequest denied) {
        return DeclaredPermissions.isClusterScoped(denied.resource());
    }

    /** Returns why the methods do not imply the permission and how they could, or an empty string if no method can. */
    private String explainWhyNotInferred(DeniedRequest denied) {
        boolean writes = WRITE_VERBS.containsAll(denied.verbs());
        if (denied.resource().contains("/") || plans.isEmpty() || !(writes || READ_VERBS.containsAll(denied.verbs()))) {
            return "";
        }
        List<String> all = findMatchingMethods(denied, step -> true);
        if (all.isEmpty() && hasMethodInTarget(denied)) {
            return "the methods for them apply only to targets; add one without the attribute in";
        }
        if (all.isEmpty()) {
            return writes
                    ? "no method returns them; return them from a @Desired method"
                    : "no method returns or references them; reference them in a @Related method";
        }
        if (denied.outsideWatchedNamespaces() && !isClusterScoped(denied)) {
            return joinWithOr(all) + " covers only the resource's namespace; set anyNamespace = true";
        }
        if (writes
                && findMatchingMethods(denied, step -> step.role() == Role.DESIRED)
                        .isEmpty()) {
            return joinWithOr(all) + " only references them; return them from a @Desired method";
        }
        List<String> keeping = findMatchingMethods(
                denied,
                step -> step.role() == Role.DESIRED && step.desiredAnnotation().keep());
        return denied.verbs().contains("delete") && !keeping.isEmpty()
                ? joinWithOr(keeping) + " keeps them; remove keep = true"
                : "";
    }

    private boolean hasMethodInTarget(DeniedRequest denied) {
        return plans.stream()
                .flatMap(plan -> plan.steps().stream())
                .anyMatch(step -> step.isInTarget() && matches(step, denied));
    }

    private List<String> findMatchingMethods(DeniedRequest denied, Predicate<Step> filter) {
        List<String> methods = new ArrayList<>();
        for (OperatorPlan plan : plans) {
            plan.steps().stream()
                    .filter(step -> !step.isInTarget() && matches(step, denied) && filter.test(step))
                    .forEach(step -> methods.add(plan.type().getSimpleName() + "." + step.name()));
        }
        return methods;
    }

    private static boolean matches(Step step, DeniedRequest denied) {
        return step.kinds().stream()
                .anyMatch(kind -> HasMetadata.getGroup(kind).equals(denied.group())
                        && HasMetadata.getPlural(kind).equals(denied.resource()));
    }

    private static String suggestAnnotation(DeniedRequest denied) {
        List<String> parts = new ArrayList<>();
        if (!denied.group().isEmpty()) {
            parts.add("apiGroups = \"" + denied.group() + "\"");
        }
        parts.add("resources = \"" + denied.resource() + "\"");
        if (!denied.name().isEmpty()) {
            parts.add("resourceNames = \"" + denied.name() + "\"");
        }
        parts.add("verbs = " + formatAnnotationValue(denied.verbs()));
        if (denied.outsideWatchedNamespaces() && !isClusterScoped(denied)) {
            parts.add("allNamespaces = true");
        }
        return "@RbacRule(" + String.join(", ", parts) + ")";
    }

    private static String formatAnnotationValue(List<String> values) {
        String quoted = values.stream().map(text -> "\"" + text + "\"").collect(Collectors.joining(", "));
        return values.size() == 1 ? quoted : "{" + quoted + "}";
    }

    private static String joinWithOr(List<String> values) {
        return values.size() < 2
                ? String.join("", values)
                : String.join(", ", values.subList(0, values.size() - 1)) + " or " + values.getLast();
    }
}
