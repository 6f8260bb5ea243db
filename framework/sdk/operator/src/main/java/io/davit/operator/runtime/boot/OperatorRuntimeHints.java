package io.davit.operator.runtime.boot;

import io.davit.operator.Conversion;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.TargetCluster;
import io.davit.operator.Webhook;
import io.davit.operator.josdk.ConfigurationServiceCustomizer;
import io.davit.operator.plan.ConvertedVersions;
import io.davit.operator.runtime.cluster.JosdkCustomizers;
import io.fabric8.kubernetes.client.CustomResource;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.beans.factory.aot.BeanRegistrationAotContribution;
import org.springframework.beans.factory.aot.BeanRegistrationAotProcessor;
import org.springframework.beans.factory.support.RegisteredBean;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Registers {@link RuntimeHints} during Spring's AOT processing: for the methods of operators and webhooks, and for the
 * resources and results that they take and return, which are serialized as JSON.
 */
final class OperatorRuntimeHints implements BeanRegistrationAotProcessor {

    /** Their type arguments are resource classes. */
    private static final List<Class<?>> GENERIC_INTERFACES = List.of(Conversion.class, Reconciler.class);

    @Override
    public @Nullable BeanRegistrationAotContribution processAheadOfTime(RegisteredBean bean) {
        Class<?> type = ClassUtils.getUserClass(bean.getBeanClass());
        if (ConfigurationServiceCustomizer.class.isAssignableFrom(type)) {
            return (generation, code) -> JosdkCustomizers.registerHints(generation.getRuntimeHints());
        }
        boolean applies = ConvertedVersions.declaredBy(type).findAny().isPresent()
                || AnnotatedElementUtils.hasAnnotation(type, Operator.class)
                || AnnotatedElementUtils.hasAnnotation(type, Webhook.class)
                || GENERIC_INTERFACES.stream().anyMatch(each -> each.isAssignableFrom(type));
        return applies ? (generation, code) -> register(type, generation.getRuntimeHints()) : null;
    }

    private static void register(Class<?> type, RuntimeHints hints) {
        Set<Class<?>> serialized = new HashSet<>();
        ConvertedVersions.declaredBy(type)
                .flatMap(ConvertedVersions::classes)
                .forEach(each -> collect(ResolvableType.forClass(each), serialized));
        GENERIC_INTERFACES.forEach(
                each -> collectTypeArguments(ResolvableType.forClass(type).as(each), serialized));
        for (Method method : ReflectionUtils.getUniqueDeclaredMethods(type, OperatorRuntimeHints::isCalledByDavit)) {
            hints.reflection().registerType(method.getDeclaringClass(), MemberCategory.INVOKE_DECLARED_METHODS);
            serializedTypes(method, type).forEach(each -> collect(each, serialized));
        }
        new BindingReflectionHintsRegistrar()
                .registerReflectionHints(hints.reflection(), serialized.toArray(Type[]::new));
        hints.resources().registerPattern("META-INF/fabric8/*").registerPattern("META-INF/davit/*");
    }

    private static boolean isCalledByDavit(Method method) {
        return Stream.of(method.getAnnotations())
                .anyMatch(each -> each.annotationType().getPackageName().equals(Operator.class.getPackageName()));
    }

    private static List<ResolvableType> serializedTypes(Method method, Class<?> owner) {
        List<ResolvableType> types = new ArrayList<>(List.of(ResolvableType.forMethodReturnType(method, owner)));
        for (int i = 0; i < method.getParameterCount(); i++) {
            types.add(ResolvableType.forMethodParameter(method, i, owner));
        }
        Desired desired = method.getAnnotation(Desired.class);
        if (desired != null) {
            Stream.of(desired.kinds()).map(ResolvableType::forClass).forEach(types::add);
        }
        TargetCluster target = method.getAnnotation(TargetCluster.class);
        if (target != null) {
            Stream.of(target.retired()).map(ResolvableType::forClass).forEach(types::add);
        }
        return types;
    }

    /** Spring does not resolve the type variables of the inherited {@code getSpec()} and {@code getStatus()}. */
    private static void collect(ResolvableType type, Set<Class<?>> classes) {
        if (classes.add(type.toClass())) {
            collectTypeArguments(type.as(CustomResource.class), classes);
        }
        if (type.getType() instanceof ParameterizedType) {
            collectTypeArguments(type, classes);
        }
    }

    private static void collectTypeArguments(ResolvableType type, Set<Class<?>> classes) {
        Stream.of(type.getGenerics()).forEach(each -> collect(each, classes));
    }
}
