package io.davit.app.project;

import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.Manifests;
import io.davit.app.cli.CommandException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import javax.lang.model.SourceVersion;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A CRD for which a new project gets an operator.
 *
 * @param version the version that the operator reconciles: the storage version if it is served
 */
record ExistingCrd(String group, String kind, boolean namespaced, String version, ObjectNode schema) {

    /** Reads the CRDs of a file, and ignores its other objects. */
    static List<ExistingCrd> read(Path file) {
        if (!Files.isRegularFile(file)) {
            throw new CommandException("--crd: " + file + " is not a file");
        }
        List<ExistingCrd> crds = Manifests.read(file).stream()
                .filter(manifest -> manifest.kind().kind().equals("CustomResourceDefinition"))
                .map(ExistingCrd::of)
                .toList();
        if (crds.isEmpty()) {
            throw new CommandException("--crd: " + file + " has no CustomResourceDefinition");
        }
        if (crds.stream().map(ExistingCrd::kind).distinct().count() < crds.size()) {
            throw new CommandException("--crd: " + file + " defines a kind more than once");
        }
        return crds;
    }

    private static ExistingCrd of(Manifest manifest) {
        if (!manifest.object().path("apiVersion").asString("").equals("apiextensions.k8s.io/v1")) {
            throw invalidCrdError(manifest, "convert the CRD to apiextensions.k8s.io/v1");
        }
        JsonNode spec = manifest.object().path("spec");
        JsonNode version = spec.path("versions")
                .valueStream()
                .filter(each -> each.path("served").asBoolean(false))
                .max(Comparator.comparing(each -> each.path("storage").asBoolean(false)))
                .orElseThrow(() -> invalidCrdError(manifest, "the CRD serves no version"));
        if (!(version.at("/schema/openAPIV3Schema") instanceof ObjectNode schema)) {
            throw invalidCrdError(manifest, "the CRD has no schema.openAPIV3Schema");
        }
        ExistingCrd crd = new ExistingCrd(
                spec.path("group").asString(""),
                spec.at("/names/kind").asString(""),
                !spec.path("scope").asString("").equals("Cluster"),
                version.path("name").asString(""),
                schema);
        if (!SourceVersion.isName(crd.className())) {
            throw invalidCrdError(
                    manifest, "the CRD's group, version and kind do not form a Java class name: " + crd.className());
        }
        return crd;
    }

    private static CommandException invalidCrdError(Manifest manifest, String reason) {
        return new CommandException("--crd: %s:%d: %s".formatted(manifest.file(), manifest.line(), reason));
    }

    /** Returns the name of the class that fabric8's java-generator writes. */
    String className() {
        return String.join(".", List.of(group.replace('-', '_').split("\\.")).reversed()) + "." + version + "." + kind;
    }
}
