package io.davit.generator.constraint;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Extracts constraints from annotations, expanding composed constraints. */
final class ConstraintReader {

    private static final Set<String> CONSTRAINT_PACKAGES = Set.of("jakarta.validation.", "javax.validation.");
    private static final String FABRIC8_PACKAGE = "io.fabric8.generator.annotation.";

    /** Caches which annotation types are constraints, because most are not and inspecting them is slow. */
    private static final ClassValue<Boolean> IS_CONSTRAINT = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return type.getName().startsWith(FABRIC8_PACKAGE)
                    || isConstraint(type)
                    || Arrays.stream(type.getDeclaredMethods())
                            .map(attribute -> attribute.getReturnType().getComponentType())
                            .anyMatch(part -> part != null && part.isAnnotation() && IS_CONSTRAINT.get(part));
        }
    };

    private ConstraintReader() {}

    /** Returns the constraints sorted by name, because the order of the annotations is not deterministic. */
    static List<Constraint> read(Iterable<? extends Annotation> annotations) {
        return StreamSupport.stream(annotations.spliterator(), false)
                .filter(each -> IS_CONSTRAINT.get(each.annotationType()))
                .sorted(Comparator.comparing(each -> each.annotationType().getName()))
                .flatMap(each -> read(AnnotationAttributes.of(each)))
                .distinct()
                .toList();
    }

    private static Stream<Constraint> read(AnnotationAttributes constraint) {
        if (constraint.values().get("value") instanceof Annotation[] repeated) {
            return Arrays.stream(repeated).map(AnnotationAttributes::of).flatMap(ConstraintReader::read);
        }
        String name = constraint.type().getName();
        if (name.startsWith(FABRIC8_PACKAGE)) {
            return BuiltInConstraints.toLimits(name.substring(FABRIC8_PACKAGE.length()), constraint)
                    .map(limit -> new Constraint(limit, null));
        }
        if (!isConstraint(constraint.type()) || !isInDefaultGroup(constraint)) {
            return Stream.empty();
        }
        Stream<Constraint> direct = CONSTRAINT_PACKAGES.stream()
                .map(library -> library + "constraints.")
                .filter(name::startsWith)
                .flatMap(start -> BuiltInConstraints.toLimits(name.substring(start.length()), constraint))
                .map(limit -> new Constraint(limit, ConstraintMessage.resolve(constraint)));
        List<Constraint> translated =
                Stream.concat(direct, composingConstraints(constraint)).toList();
        if (!translated.isEmpty() && !hasOwnValidator(constraint.type())) {
            return translated.stream();
        }
        String reason = "@%s runs only in the JVM; add a @ValidationRule"
                .formatted(constraint.type().getSimpleName());
        return Stream.concat(translated.stream(), Stream.of(new Constraint(new Limit.Unenforceable(reason), null)));
    }

    /** Hibernate Validator registers that of {@code @URL} without naming it in the annotation. */
    private static boolean hasOwnValidator(Class<?> type) {
        return type.getName().equals("org.hibernate.validator.constraints.URL")
                || Arrays.stream(type.getAnnotations())
                        .filter(each -> isBeanValidationType(each.annotationType(), "Constraint"))
                        .anyMatch(each -> AnnotationAttributes.of(each).values().get("validatedBy")
                                        instanceof Class<?>[] validators
                                && validators.length > 0);
    }

    static boolean isBeanValidation(Class<?> type) {
        return IS_CONSTRAINT.get(type) && !type.getName().startsWith(FABRIC8_PACKAGE);
    }

    private static boolean isConstraint(Class<?> type) {
        return Arrays.stream(type.getAnnotations())
                .anyMatch(each -> isBeanValidationType(each.annotationType(), "Constraint"));
    }

    private static boolean isBeanValidationType(Class<?> type, String name) {
        return CONSTRAINT_PACKAGES.stream().anyMatch(library -> type.getName().equals(library + name));
    }

    /** Returns whether the constraint is in the default validation group. Other groups are not always validated. */
    private static boolean isInDefaultGroup(AnnotationAttributes constraint) {
        return !(constraint.values().get("groups") instanceof Class<?>[] groups)
                || groups.length == 0
                || Arrays.stream(groups).anyMatch(group -> isBeanValidationType(group, "groups.Default"));
    }

    /** Returns the composing constraints of a constraint, with its attribute overrides applied. */
    private static Stream<Constraint> composingConstraints(AnnotationAttributes composed) {
        return Arrays.stream(composed.type().getAnnotations())
                .map(AnnotationAttributes::of)
                .map(part -> applyOverrides(part, composed))
                .flatMap(ConstraintReader::read);
    }

    private static AnnotationAttributes applyOverrides(AnnotationAttributes part, AnnotationAttributes composed) {
        AnnotationAttributes result = part;
        for (Method attribute : composed.type().getDeclaredMethods()) {
            String name = findOverriddenAttribute(attribute, part.type());
            Object value = composed.values().get(attribute.getName());
            if (name != null && value != null) {
                result = result.with(name, value);
            }
        }
        return result;
    }

    /** Returns the attribute of a composing constraint that this attribute overrides. */
    private static @Nullable String findOverriddenAttribute(Method attribute, Class<?> part) {
        return Arrays.stream(attribute.getAnnotations())
                .filter(each -> isBeanValidationType(each.annotationType(), "OverridesAttribute"))
                .map(AnnotationAttributes::of)
                .filter(each -> part.equals(each.values().get("constraint")))
                .map(each -> each.getString("name").isEmpty() ? attribute.getName() : each.getString("name"))
                .findFirst()
                .orElse(null);
    }
}
