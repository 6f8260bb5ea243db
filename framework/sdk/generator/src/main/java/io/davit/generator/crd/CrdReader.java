package io.davit.generator.crd;

import io.fabric8.crd.generator.annotation.Annotations;
import io.fabric8.crd.generator.annotation.Labels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionBuilder;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionSpec;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.utils.KubernetesVersionPriority;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Builds one CRD from the classes that are versions of the same kind. */
final class CrdReader {

    private final List<String> errors = new ArrayList<>();
    private final VersionReader versionReader;
    private final Function<Class<?>, Optional<SourceCrd>> sourceCrdLookup;

    CrdReader(
            Function<Class<?>, Optional<SourceCrd>> sourceCrdLookup,
            Descriptions descriptions,
            EmbeddedTypes embeddedTypes,
            Consumer<String> warnings) {
        this.sourceCrdLookup = sourceCrdLookup;
        versionReader = new VersionReader(descriptions, embeddedTypes, new Diagnostics(errors, warnings));
    }

    List<CustomResourceDefinition> read(
            List<Class<?>> kinds, List<Class<?>> reconciled, Collection<? extends Class<?>> beans) {
        kinds.forEach(this::checkGroupAndVersion);
        if (!errors.isEmpty()) {
            throw new CrdGenerationException(errors);
        }
        Map<String, List<Class<?>>> byName = new TreeMap<>();
        kinds.forEach(kind -> byName.computeIfAbsent(CustomResource.getCRDName(kind), name -> new ArrayList<>())
                .add(kind));
        List<CustomResourceDefinition> crds = new ArrayList<>();
        byName.forEach((name, classes) -> {
            Optional<SourceCrd> source = sourceCrdLookup.apply(classes.getFirst());
            if (source.isPresent()) {
                crds.add(readAndValidateSourceCrd(source.get(), classes));
            } else {
                validateVersions(name, classes);
                CustomResourceDefinition crd =
                        buildCrd(classes, StandardConditions.areWrittenFor(classes.getFirst(), beans));
                if (classes.stream().anyMatch(reconciled::contains)) {
                    StatusSchema.addDefaultObservedGeneration(crd);
                }
                crds.add(crd);
            }
        });
        if (!errors.isEmpty()) {
            throw new CrdGenerationException(errors);
        }
        return List.copyOf(crds);
    }

    /** Reads some versions of a kind, none of which needs to be the storage version. */
    CustomResourceDefinition readVersions(List<Class<?>> versions) {
        CustomResourceDefinition crd = sourceCrdLookup
                .apply(versions.getFirst())
                .map(source -> readAndValidateSourceCrd(source, versions))
                .orElseGet(() -> buildCrd(versions, true));
        if (!errors.isEmpty()) {
            throw new CrdGenerationException(errors);
        }
        return crd;
    }

    /** Returns the existing CRD, and checks that the classes address the resources that it defines. */
    private CustomResourceDefinition readAndValidateSourceCrd(SourceCrd source, List<Class<?>> kinds) {
        CustomResourceDefinition crd = source.toCrd();
        CustomResourceDefinitionSpec spec = crd.getSpec();
        List<String> defined = spec.getVersions().stream()
                .map(CustomResourceDefinitionVersion::getName)
                .toList();
        for (Class<?> kind : kinds) {
            requireMatchesSourceCrd(
                    source,
                    kind,
                    "kind",
                    HasMetadata.getKind(kind),
                    List.of(spec.getNames().getKind()));
            requireMatchesSourceCrd(
                    source,
                    kind,
                    "plural",
                    HasMetadata.getPlural(kind),
                    List.of(String.valueOf(spec.getNames().getPlural())));
            requireMatchesSourceCrd(source, kind, "scope", scopeOf(kind), List.of(String.valueOf(spec.getScope())));
            requireMatchesSourceCrd(source, kind, "version", HasMetadata.getVersion(kind), defined);
        }
        return crd;
    }

    private void requireMatchesSourceCrd(
            SourceCrd source, Class<?> kind, String description, String declared, List<String> defined) {
        if (!defined.contains(declared)) {
            errors.add("%s has the %s %s, but its CRD in %s has %s; correct or regenerate the class"
                    .formatted(
                            kind.getSimpleName(), description, declared, source.file(), String.join(" and ", defined)));
        }
    }

    private void checkGroupAndVersion(Class<?> kind) {
        if (HasMetadata.getGroup(kind) == null || HasMetadata.getVersion(kind) == null) {
            errors.add(
                    "%s has no group or version; add @Group(\"example.com\") with a domain that you own, and @Version(\"v1\")"
                            .formatted(kind.getSimpleName()));
        }
    }

    private void validateVersions(String name, List<Class<?>> kinds) {
        requireSameAcrossVersions(name, kinds, "kind", HasMetadata::getKind);
        requireSameAcrossVersions(name, kinds, "singular", HasMetadata::getSingular);
        requireSameAcrossVersions(name, kinds, "scope", CrdReader::scopeOf);
        Map<String, List<Class<?>>> byName = kinds.stream().collect(Collectors.groupingBy(HasMetadata::getVersion));
        byName.forEach((version, classes) -> {
            if (classes.size() > 1) {
                errors.add("%s: %s are all %s; give each its own @Version"
                        .formatted(name, joinSimpleNames(classes), version));
            }
        });
        List<Class<?>> stored =
                kinds.stream().filter(CustomResource::getStorage).toList();
        if (stored.size() != 1) {
            errors.add(
                    stored.isEmpty()
                            ? "%s: no storage version; set @Version(storage = true) on one of %s"
                                    .formatted(name, joinSimpleNames(kinds))
                            : "%s: %s are all storage versions; set @Version(storage = false) on all but one"
                                    .formatted(name, joinSimpleNames(stored)));
        }
    }

    private void requireSameAcrossVersions(
            String name, List<Class<?>> kinds, String description, Function<Class<?>, String> attribute) {
        Map<String, List<Class<?>>> values =
                kinds.stream().collect(Collectors.groupingBy(attribute, TreeMap::new, Collectors.toList()));
        if (values.size() > 1) {
            errors.add("%s: its versions differ in their %s: %s"
                    .formatted(
                            name,
                            description,
                            values.entrySet().stream()
                                    .map(each -> each.getKey() + " (" + joinSimpleNames(each.getValue()) + ")")
                                    .collect(Collectors.joining(", "))));
        }
    }

    private static String joinSimpleNames(List<Class<?>> classes) {
        return classes.stream().map(Class::getSimpleName).sorted().collect(Collectors.joining(" and "));
    }

    private static String scopeOf(Class<?> kind) {
        return Namespaced.class.isAssignableFrom(kind) ? "Namespaced" : "Cluster";
    }

    private CustomResourceDefinition buildCrd(List<Class<?>> kinds, boolean hasStandardConditions) {
        Class<?> storageVersionClass =
                kinds.stream().filter(CustomResource::getStorage).findFirst().orElse(kinds.getFirst());
        List<CustomResourceDefinitionVersion> read = kinds.stream()
                .map(kind -> versionReader.read(kind, hasStandardConditions))
                .toList();
        return new CustomResourceDefinitionBuilder()
                .withNewMetadata()
                .withName(CustomResource.getCRDName(storageVersionClass))
                .withAnnotations(
                        parseKeyValuePairs(storageVersionClass.getAnnotation(Annotations.class), Annotations::value))
                .withLabels(parseKeyValuePairs(storageVersionClass.getAnnotation(Labels.class), Labels::value))
                .endMetadata()
                .withNewSpec()
                .withScope(scopeOf(storageVersionClass))
                .withGroup(HasMetadata.getGroup(storageVersionClass))
                .withNewNames()
                .withKind(HasMetadata.getKind(storageVersionClass))
                .withPlural(HasMetadata.getPlural(storageVersionClass))
                .withSingular(HasMetadata.getSingular(storageVersionClass))
                .withShortNames(CustomResource.getShortNames(storageVersionClass))
                .withCategories(CustomResource.getCategories(storageVersionClass))
                .endNames()
                .withVersions(KubernetesVersionPriority.sortByPriority(read, CustomResourceDefinitionVersion::getName))
                .endSpec()
                .build();
    }

    private static <A> Map<String, String> parseKeyValuePairs(
            @org.jspecify.annotations.Nullable A annotation, Function<A, String[]> values) {
        Map<String, String> pairs = new LinkedHashMap<>();
        if (annotation != null) {
            Arrays.stream(values.apply(annotation))
                    .map(each -> each.split("=", 2))
                    .forEach(pair -> pairs.put(pair[0].trim(), pair.length == 1 ? "" : pair[1].trim()));
        }
        return pairs;
    }
}
