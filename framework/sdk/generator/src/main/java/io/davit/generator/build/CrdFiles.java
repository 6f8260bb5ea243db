package io.davit.generator.build;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.generator.crd.SourceCrd;
import io.davit.generator.yaml.Yaml;
import io.davit.model.text.YamlTabs;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads and writes CRD files, named as fabric8 and java-operator-sdk expect: {@code webpages.example.com-v1.yml}. */
final class CrdFiles {

    private static final String FILE_SUFFIX = "-v1.yml";

    private CrdFiles() {}

    static Map<String, String> render(Collection<CustomResourceDefinition> crds, CrdSources sources) {
        Map<String, String> files = new TreeMap<>();
        for (CustomResourceDefinition crd : crds) {
            String name = crd.getMetadata().getName();
            files.put(
                    name + FILE_SUFFIX,
                    sources.findByName(name)
                            .map(SourceCrd::toYaml)
                            .orElseGet(() -> SourceCrd.GENERATED_FILE_HEADER + Yaml.serialize(crd)));
        }
        return files;
    }

    /** Returns whether a file was written by an earlier run of the generator. */
    static boolean isGenerated(String name, String text) {
        return name.endsWith(FILE_SUFFIX)
                && (text.startsWith(SourceCrd.GENERATED_FILE_HEADER) || text.startsWith(SourceCrd.COPIED_FILE_HEADER));
    }

    /**
     * @param files file contents by name; files that are not YAML are skipped
     */
    static List<CustomResourceDefinition> read(Map<String, String> files) {
        KubernetesSerialization yaml = new KubernetesSerialization(new ObjectMapper(), false);
        return files.entrySet().stream()
                .filter(file -> file.getKey().endsWith(".yml") || file.getKey().endsWith(".yaml"))
                .map(file -> read(file.getKey(), file.getValue(), yaml))
                .toList();
    }

    private static CustomResourceDefinition read(String name, String text, KubernetesSerialization yaml) {
        try {
            CustomResourceDefinition crd = yaml.unmarshal(YamlTabs.toSpaces(text), CustomResourceDefinition.class);
            if (crd.getKind().equals("CustomResourceDefinition") && crd.getSpec() != null) {
                return crd;
            }
        } catch (RuntimeException e) {
            // Not a CRD; reported below.
        }
        throw new IllegalArgumentException(
                "%s: not a CustomResourceDefinition; a baseline must contain the CRDs of the last release, one per file"
                        .formatted(name));
    }
}
