package io.davit.generator.build;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.davit.generator.crd.PackagedCrds;
import io.davit.generator.crd.SourceCrd;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.client.CustomResource;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The existing CRDs of a contract-first project. */
final class CrdSources {

    private final List<SourceCrd> sourceCrds = new ArrayList<>();
    private final Map<String, SourceCrd> matchedCrdsByName = new HashMap<>();
    private final GeneratorSettings settings;
    private final PackagedCrds packagedCrds;
    private final Consumer<String> warnings;

    CrdSources(GeneratorSettings settings, Collection<Class<?>> classes, Consumer<String> warnings) {
        this.settings = settings;
        this.packagedCrds = new PackagedCrds(classes, warnings);
        this.warnings = warnings;
        settings.crdSources().stream()
                .map(source -> source.toAbsolutePath().normalize())
                .distinct()
                .forEach(this::read);
    }

    private void read(Path source) {
        List<SourceCrd> crds = new ArrayList<>();
        if (Files.isRegularFile(source)) {
            crds.addAll(SourceCrd.parse(source.toString(), TextFileDirectory.readText(source)));
        }
        new TextFileDirectory(source)
                .read(name -> name.endsWith(".yaml") || name.endsWith(".yml") || name.endsWith(".json"))
                .forEach((name, text) -> crds.addAll(SourceCrd.parse(source + "/" + name, text)));
        if (crds.isEmpty()) {
            throw new IllegalArgumentException("crdSources: %s %s"
                    .formatted(source, Files.exists(source) ? "has no CustomResourceDefinition" : "does not exist"));
        }
        sourceCrds.addAll(crds);
    }

    /** Returns the source of a kind's CRD, or nothing if the CRD is to be generated. */
    Optional<SourceCrd> findForKind(Class<?> kind) {
        List<SourceCrd> matching =
                sourceCrds.stream().filter(each -> each.defines(kind)).toList();
        if (matching.stream().map(SourceCrd::toYaml).distinct().count() > 1) {
            throw new IllegalArgumentException("crdSources: %s define %s differently; keep one"
                    .formatted(
                            String.join(
                                    " and ",
                                    matching.stream().map(SourceCrd::file).toList()),
                            kind.getSimpleName()));
        }
        Optional<SourceCrd> source =
                matching.stream().findFirst().or(() -> packagedCrds.find(kind, crdDirectories(kind)));
        source.ifPresent(crd -> matchedCrdsByName.put(crd.name(), crd));
        if (source.isEmpty() && isFabric8Generated(kind)) {
            warnings.accept(
                    ("%s appears to be generated from a CRD, but that CRD is not in crdSources. The CRD that is generated from the"
                                    + " class instead lacks validation rules, defaults and subresources; add the original to crdSources")
                            .formatted(kind.getSimpleName()));
        }
        return source;
    }

    /** Returns the project's resources and its dependencies. Its output has only what an earlier build wrote. */
    private List<URI> crdDirectories(Class<?> kind) {
        List<Path> outputs = Stream.concat(
                        settings.classes().stream().map(root -> root.resolve(PackagedCrds.DIRECTORY)),
                        Stream.ofNullable(settings.crdDirectory()))
                .map(directory -> directory.toAbsolutePath().normalize())
                .toList();
        return Stream.concat(
                        settings.sources().stream()
                                .map(root -> root.resolve(PackagedCrds.DIRECTORY)
                                        .toAbsolutePath()
                                        .normalize()
                                        .toUri()),
                        PackagedCrds.directoriesOnClassPath(kind).stream())
                .filter(directory ->
                        !"file".equals(directory.getScheme()) || !outputs.contains(PackagedCrds.toPath(directory)))
                .toList();
    }

    /** Returns the source that {@link #findForKind} has found for a CRD name. */
    Optional<SourceCrd> findByName(String name) {
        return Optional.ofNullable(matchedCrdsByName.get(name));
    }

    /** Recognizes the output of fabric8's java-generator by its annotations; class files lack {@code @Generated}. */
    private static boolean isFabric8Generated(Class<?> kind) {
        TypeFactory types = TypeFactory.defaultInstance();
        JavaType[] parts = types.findTypeParameters(types.constructType(kind), CustomResource.class);
        Class<?> spec = parts.length == 0 ? Void.class : parts[0].getRawClass();
        JsonDeserialize deserialize = spec.getDeclaredAnnotation(JsonDeserialize.class);
        return deserialize != null
                && deserialize.using() == JsonDeserializer.None.class
                && KubernetesResource.class.isAssignableFrom(spec)
                && spec.isAnnotationPresent(JsonPropertyOrder.class)
                && spec.getName().equals(kind.getName() + "Spec");
    }
}
