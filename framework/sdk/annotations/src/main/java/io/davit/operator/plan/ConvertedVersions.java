package io.davit.operator.plan;

import io.davit.operator.Conversion;
import io.davit.operator.FieldConversion;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.stream.Stream;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;

/** The two classes between which a {@link Conversion} or a {@link FieldConversion} converts. */
public record ConvertedVersions(Class<?> first, Class<?> second) {

    /** Returns the conversion that a class implements, and those that its factory methods return. */
    public static Stream<ConvertedVersions> declaredBy(Class<?> type) {
        Stream<ResolvableType> implemented = Modifier.isAbstract(type.getModifiers())
                ? Stream.empty()
                : Stream.of(ResolvableType.forClass(type).as(Conversion.class));
        return Stream.concat(implemented, factoryMethods(type).map(ResolvableType::forMethodReturnType))
                .map(each -> new ConvertedVersions(
                        each.getGeneric(0).toClass(), each.getGeneric(1).toClass()))
                .filter(each -> each.classes().allMatch(version -> HasMetadata.getVersion(version) != null));
    }

    private static Stream<Method> factoryMethods(Class<?> type) {
        try {
            return Stream.of(type.getDeclaredMethods())
                    .filter(method -> method.getReturnType() == FieldConversion.class)
                    .filter(method ->
                            MergedAnnotations.from(method).isPresent("org.springframework.context.annotation.Bean"));
        } catch (NoClassDefFoundError e) {
            return Stream.empty(); // Spring cannot call the factory methods of such a class either
        }
    }

    public Stream<Class<?>> classes() {
        return Stream.of(first, second);
    }

    public String crdName() {
        return CustomResource.getCRDName(first);
    }
}
