package io.davit.generator.crd;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/** The custom resource definitions of an application's classes. */
public final class Definitions {

    private Definitions() {}

    /**
     * One definition for each kind, sorted by name. Classes with the same group and kind are its versions.
     *
     * @param classes custom resources, and beans that tell of some: operators, reconcilers of java-operator-sdk, conversions. Others are
     *     ignored, so an application may give all its beans
     * @throws DefinitionMistakes with all mistakes at once
     */
    public static List<CustomResourceDefinition> of(Collection<? extends Class<?>> classes) {
        return of(classes, warning -> {});
    }

    /**
     * The same.
     *
     * @param warnings is told what a server will not check though the classes ask for it
     */
    public static List<CustomResourceDefinition> of(Collection<? extends Class<?>> classes, Consumer<String> warnings) {
        return new DefinitionReader(warnings).read(KindClasses.in(classes));
    }
}
