package io.davit.generator.crd;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/** Generates CustomResourceDefinitions from an application's classes. */
public final class CrdGenerator {

    private CrdGenerator() {}

    /**
     * Returns one CRD per kind, sorted by name. Classes with the same group and kind are its versions.
     *
     * @param classes custom resources, and beans that refer to them: operators, java-operator-sdk reconcilers and
     *     conversions. Other classes are ignored, so an application may pass all of its beans
     * @throws CrdGenerationException listing all errors
     */
    public static List<CustomResourceDefinition> of(Collection<? extends Class<?>> classes) {
        return of(classes, warning -> {});
    }

    /**
     * Like {@link #of(Collection)}, and also reports warnings.
     *
     * @param warnings receives declared constraints that the API server cannot enforce
     */
    public static List<CustomResourceDefinition> of(Collection<? extends Class<?>> classes, Consumer<String> warnings) {
        return new CrdReader(warnings).read(KindClasses.in(classes));
    }
}
