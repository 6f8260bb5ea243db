package io.davit.generator.josdk;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/** Introspects java-operator-sdk {@code Reconciler} classes. */
public final class Reconcilers {

    private static final String JOSDK_PACKAGE = "io.javaoperatorsdk.operator.";
    private static final String RECONCILER_CLASS = JOSDK_PACKAGE + "api.reconciler.Reconciler";
    private static final String WORKFLOW_CLASS = JOSDK_PACKAGE + "api.reconciler.Workflow";
    private static final String DEPENDENT_CLASS = JOSDK_PACKAGE + "api.reconciler.dependent.DependentResource";
    private static final String CREATOR_CLASS = JOSDK_PACKAGE + "processing.dependent.Creator";
    private static final String UPDATER_CLASS = JOSDK_PACKAGE + "processing.dependent.Updater";
    private static final String DELETER_CLASS = JOSDK_PACKAGE + "api.reconciler.dependent.Deleter";
    private static final String CRD_PRESENT_CONDITION_CLASS =
            JOSDK_PACKAGE + "processing.dependent.workflow.CRDPresentActivationCondition";

    private Reconcilers() {}

    /**
     * A dependent resource in a reconciler's {@code @Workflow}.
     *
     * @param name the name of the dependent resource class
     * @param kind the type that it manages, which may be external to the cluster
     */
    public record Dependent(String name, Class<?> kind, boolean creates, boolean updates, boolean deletes) {

        /** Returns whether the class identifies a Kubernetes kind, unlike an external or a generic resource. */
        public boolean isTypedKubernetesResource() {
            return HasMetadata.class.isAssignableFrom(kind)
                    && kind != GenericKubernetesResource.class
                    && !Modifier.isAbstract(kind.getModifiers());
        }
    }

    /** Returns the kind that a class reconciles, or empty if it is not a reconciler or is a generic one. */
    public static Optional<Class<?>> primaryResourceType(Class<?> type) {
        return findSupertype(type, RECONCILER_CLASS)
                .<Class<?>>map(reconciler -> typeArgument(reconciler, 0))
                .filter(kind -> !Modifier.isAbstract(type.getModifiers()) && !Modifier.isAbstract(kind.getModifiers()));
    }

    /** Returns whether the reconciler's workflow activates a dependent resource only if its CRD exists. */
    public static boolean usesCrdPresentCondition(Class<?> reconciler) {
        return dependentAnnotations(reconciler)
                .anyMatch(dependent -> findSupertype(
                                (Class<?>) attributeValue(dependent, "activationCondition"),
                                CRD_PRESENT_CONDITION_CLASS)
                        .isPresent());
    }

    private static Stream<Annotation> dependentAnnotations(Class<?> reconciler) {
        return Arrays.stream(reconciler.getAnnotations())
                .filter(each -> each.annotationType().getName().equals(WORKFLOW_CLASS))
                .flatMap(workflow -> Arrays.stream((Annotation[]) attributeValue(workflow, "dependents")));
    }

    public static Stream<Dependent> dependentsOf(Class<?> reconciler) {
        return dependentAnnotations(reconciler)
                .map(dependent -> (Class<?>) attributeValue(dependent, "type"))
                .flatMap(type -> findSupertype(type, DEPENDENT_CLASS).stream()
                        .map(as -> toDependent(type, typeArgument(as, 0))));
    }

    private static Dependent toDependent(Class<?> type, Class<?> kind) {
        return new Dependent(
                type.getSimpleName(),
                kind,
                findSupertype(type, CREATOR_CLASS).isPresent(),
                findSupertype(type, UPDATER_CLASS).isPresent(),
                findSupertype(type, DELETER_CLASS).isPresent());
    }

    /** Returns the named supertype of a class, with its type arguments resolved. */
    private static Optional<JavaType> findSupertype(Class<?> type, String name) {
        return supertypes(TypeFactory.defaultInstance().constructType(type))
                .filter(each -> each.getRawClass().getName().equals(name))
                .findFirst();
    }

    private static Stream<JavaType> supertypes(JavaType type) {
        Stream<JavaType> directSupertypes =
                Stream.concat(Stream.ofNullable(type.getSuperClass()), type.getInterfaces().stream());
        return Stream.concat(Stream.of(type), directSupertypes.flatMap(Reconcilers::supertypes));
    }

    private static Class<?> typeArgument(JavaType type, int index) {
        return type.containedTypeOrUnknown(index).getRawClass();
    }

    private static Object attributeValue(Annotation annotation, String attribute) {
        try {
            return annotation.annotationType().getMethod(attribute).invoke(annotation);
        } catch (NoSuchMethodException | IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException("unsupported version of java-operator-sdk: " + annotation, e);
        }
    }
}
