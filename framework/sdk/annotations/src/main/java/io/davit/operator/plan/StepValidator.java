package io.davit.operator.plan;

import io.davit.operator.Desired;
import io.davit.operator.Ready;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Validates the methods of an operator, apart from parameter resolution. */
final class StepValidator {

    private static final Pattern PART = Pattern.compile("[a-z0-9]([-a-z0-9]{0,28}[a-z0-9])?");
    static final int SPEC = 0;
    private static final int STATUS = 1;

    private final Class<?> type;
    private final Class<? extends HasMetadata> resource;
    private final List<Step> steps;
    private final List<String> mistakes;

    StepValidator(Class<?> type, Class<? extends HasMetadata> resource, List<Step> steps, List<String> mistakes) {
        this.type = type;
        this.resource = resource;
        this.steps = steps;
        this.mistakes = mistakes;
    }

    void check() {
        steps.forEach(this::check);
        partsAreDistinct();
        atMostOne(Role.CLEANUP, step -> true, "@Cleanup");
        atMostOne(Role.DEFAULTS, step -> true, "@Defaults");
        atMostOne(Role.REPORTED, step -> step.gives().type() != Condition.class, "the status");
    }

    private void check(Step step) {
        switch (step.role()) {
            case DEFAULTS -> {
                takesTheResourceAlone(step);
                returns(step, SPEC, "the spec");
            }
            case CHECK -> takesTheResourceAlone(step);
            case RELATED -> {
                takesTheResourceAlone(step);
                returnsAKind(step);
            }
            case DESIRED -> {
                returnsAKind(step);
                part(step);
                cascade(step);
            }
            case EXTERNAL -> external(step);
            case REPORTED -> {
                if (step.gives().type() != Condition.class) {
                    returns(step, STATUS, "the status or a Condition");
                }
            }
            case CLEANUP -> {}
        }
        Stream.of(step.method().getParameters()).forEach(parameter -> readiness(step, parameter));
    }

    private void takesTheResourceAlone(Step step) {
        if (step.inputs().stream().skip(1).anyMatch(input -> !(input instanceof Input.Asked))) {
            mistakes.add(at(step) + " must take only the resource; " + reason(step.role()));
        }
    }

    private static String reason(Role role) {
        return role == Role.RELATED
                ? "it is also used to map a changed object to its resources"
                : "it runs before all other methods";
    }

    private void returnsAKind(Step step) {
        Class<?> kind = step.gives().type();
        if (!HasMetadata.class.isAssignableFrom(kind) || Modifier.isAbstract(kind.getModifiers())) {
            mistakes.add("%s returns %s; return one kind, such as ConfigMap, an Optional or a List of it"
                    .formatted(at(step), step.gives()));
        }
    }

    private void part(Step step) {
        String part = step.desired().value();
        if (!part.isEmpty() && !PART.matcher(part).matches()) {
            mistakes.add("%s: '%s' is not a valid name suffix; use at most 30 lower case letters, digits and '-'"
                    .formatted(at(step), part));
        }
    }

    private void cascade(Step step) {
        if (step.desired().cascade() != Desired.Cascade.AUTO && !step.desired().recreate()) {
            mistakes.add(at(step) + ": cascade applies to recreation only; add recreate = true");
        }
    }

    private void external(Step step) {
        if (!step.external().keep() && steps.stream().noneMatch(other -> other.role() == Role.CLEANUP)) {
            mistakes.add(at(step) + " manages an external resource; add a @Cleanup method or set keep = true");
        }
        if (Interval.parse(step.external().every()).isEmpty()) {
            mistakes.add("%s: every = '%s' is not a valid interval; use a value such as 30s, 10m or 1h"
                    .formatted(at(step), step.external().every()));
        }
        if (step.external().endless() && !step.runsInBackground()) {
            mistakes.add(at(step) + " is endless; add a Progress parameter to report its result");
        }
    }

    /** Checks that a method returning the spec or status uses the type that the resource class declares. */
    private void returns(Step step, int argument, String what) {
        if (!CustomResource.class.isAssignableFrom(resource)) {
            mistakes.add("%s: %s is not a custom resource, so the operator cannot return %s"
                    .formatted(at(step), resource.getSimpleName(), what));
            return;
        }
        Type named = argument(resource, argument);
        boolean mayBeEmpty = argument == STATUS && step.gives().many() == Shape.Many.OPTIONAL;
        Type given = mayBeEmpty ? step.gives().type() : step.method().getGenericReturnType();
        if (named != null && named != given) {
            mistakes.add("%s returns %s; %s of %s is %s"
                    .formatted(
                            at(step),
                            step.gives(),
                            what,
                            resource.getSimpleName(),
                            named instanceof Class<?> known ? known.getSimpleName() : named.getTypeName()));
        }
    }

    /** Returns the spec or status type argument of a custom resource class. */
    static @Nullable Type argument(Class<?> resource, int index) {
        for (Class<?> at = resource; at != null; at = at.getSuperclass()) {
            if (at.getGenericSuperclass() instanceof ParameterizedType generic
                    && generic.getRawType() == CustomResource.class) {
                return generic.getActualTypeArguments()[index];
            }
        }
        return null;
    }

    private void readiness(Step step, Parameter parameter) {
        if (parameter.isAnnotationPresent(Ready.class)
                && !HasMetadata.class.isAssignableFrom(
                        Shape.of(parameter.getParameterizedType()).type())) {
            mistakes.add("%s: @Ready applies only to Kubernetes objects, not to '%s'"
                    .formatted(at(step), parameter.getName()));
        }
    }

    private void partsAreDistinct() {
        Map<String, List<Step>> parts = steps.stream()
                .filter(step -> step.role() == Role.DESIRED)
                .collect(Collectors.groupingBy(
                        step -> step.gives().type().getName() + " "
                                + step.desired().value(),
                        LinkedHashMap::new,
                        Collectors.toList()));
        parts.values().stream().filter(same -> same.size() > 1).forEach(same -> {
            String names = same.stream().map(Step::name).sorted().collect(Collectors.joining(" and ."));
            String last = same.stream().map(Step::name).sorted().toList().getLast();
            mistakes.add("%s.%s both return a %s; distinguish them with @Desired(\"%s\")"
                    .formatted(
                            type.getSimpleName(),
                            names,
                            same.getFirst().gives().type().getSimpleName(),
                            last));
        });
    }

    private void atMostOne(Role role, Predicate<Step> which, String what) {
        List<String> names = steps.stream()
                .filter(step -> step.role() == role && which.test(step))
                .map(Step::name)
                .sorted()
                .toList();
        if (names.size() > 1) {
            mistakes.add("%s.%s: only one method can be or return %s"
                    .formatted(type.getSimpleName(), String.join(" and .", names), what));
        }
    }

    private String at(Step step) {
        return type.getSimpleName() + "." + step.name();
    }
}
