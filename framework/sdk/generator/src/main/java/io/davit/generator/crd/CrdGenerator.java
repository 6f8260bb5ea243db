package io.davit.generator.crd;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Generates CustomResourceDefinitions from an application's classes.
 *
 * <p>It reads fabric8's annotations, but does not use fabric8's generator. Rejecting the values that a class cannot
 * deserialize needs the Java type and the annotations of each field, which a generated CRD no longer has.
 */
public final class CrdGenerator {

    private CrdGenerator() {}

    /**
     * Returns one CRD per kind, sorted by name. Classes with the same group and kind are its versions. A kind that has
     * a {@link SourceCrd} on the class path gets that CRD.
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
        return of(classes, sourcesOnClassPath(classes, warnings), warnings);
    }

    /**
     * Like {@link #of(Collection, Consumer)}, with other sources than the class path.
     *
     * @param sources returns the existing CRD of a custom resource class
     */
    public static List<CustomResourceDefinition> of(
            Collection<? extends Class<?>> classes,
            Function<Class<?>, Optional<SourceCrd>> sources,
            Consumer<String> warnings) {
        return of(classes, sources, new Descriptions(List.of()), warnings);
    }

    /** Like {@link #of(Collection, Function, Consumer)}, with other descriptions than those on the class path. */
    public static List<CustomResourceDefinition> of(
            Collection<? extends Class<?>> classes,
            Function<Class<?>, Optional<SourceCrd>> sources,
            Descriptions descriptions,
            Consumer<String> warnings) {
        return of(classes, sources, descriptions, EmbeddedTypes.fromClassPath(), warnings);
    }

    /** Like {@link #of(Collection, Function, Descriptions, Consumer)}, with a build's choice for embedded types. */
    public static List<CustomResourceDefinition> of(
            Collection<? extends Class<?>> classes,
            Function<Class<?>, Optional<SourceCrd>> sources,
            Descriptions descriptions,
            EmbeddedTypes embeddedTypes,
            Consumer<String> warnings) {
        return new CrdReader(sources, descriptions, embeddedTypes, warnings)
                .read(KindClasses.find(classes), KindClasses.findReconciledKinds(classes), classes);
    }

    /**
     * Returns the CRDs of these kinds only, for a test. A status gets no default from an operator.
     *
     * @param beans the application's beans, which determine whose contract the status is
     */
    public static List<CustomResourceDefinition> ofKinds(
            Collection<? extends Class<?>> kinds, Collection<? extends Class<?>> beans) {
        return readerForTests(beans).read(KindClasses.find(kinds), KindClasses.findReconciledKinds(kinds), beans);
    }

    /** Returns a CRD with the schemas of these versions of one kind, for a test. It may lack a storage version. */
    public static CustomResourceDefinition ofVersions(List<Class<?>> versions) {
        return readerForTests(versions).readVersions(versions);
    }

    private static CrdReader readerForTests(Collection<? extends Class<?>> beans) {
        return new CrdReader(
                sourcesOnClassPath(beans, warning -> {}),
                new Descriptions(List.of()),
                EmbeddedTypes.fromClassPath(),
                warning -> {});
    }

    private static Function<Class<?>, Optional<SourceCrd>> sourcesOnClassPath(
            Collection<? extends Class<?>> classes, Consumer<String> warnings) {
        return kind -> new PackagedCrds(classes, warnings).find(kind, PackagedCrds.directoriesOnClassPath(kind));
    }
}
