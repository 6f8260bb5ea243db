package io.davit.test;

import io.davit.model.text.YamlTabs;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads a test's YAML, given inline or as a file name. */
final class ManifestReader {

    private static final Pattern FILE_NAME_PATTERN = Pattern.compile("\\S+\\.(ya?ml|json)");
    private static final Pattern DOCUMENT_SEPARATOR_PATTERN = Pattern.compile("(?m)^---([ \\t].*)?$");

    private ManifestReader() {}

    /** The objects, one or more, as they were written. */
    static List<GenericKubernetesResource> read(String yamlOrFileName, Class<?> test, KubernetesSerialization yaml) {
        String content = YamlTabs.toSpaces(
                FILE_NAME_PATTERN.matcher(yamlOrFileName).matches() ? readFile(yamlOrFileName, test) : yamlOrFileName);
        List<GenericKubernetesResource> objects = DOCUMENT_SEPARATOR_PATTERN
                .splitAsStream(content)
                .filter(document -> document.lines().anyMatch(line -> !line.isBlank() && !line.startsWith("#")))
                .map(document -> parseObject(document, yaml))
                .toList();
        if (objects.isEmpty()) {
            throw new IllegalArgumentException("no object in '" + yamlOrFileName + "'");
        }
        return objects;
    }

    private static GenericKubernetesResource parseObject(String document, KubernetesSerialization yaml) {
        boolean isObject = yaml.unmarshal(document, Object.class) instanceof Map<?, ?> fields
                && fields.keySet().containsAll(Set.of("apiVersion", "kind", "metadata"));
        if (!isObject) {
            throw new IllegalArgumentException("no object with apiVersion, kind and metadata:\n" + document.strip());
        }
        return yaml.unmarshal(document, GenericKubernetesResource.class);
    }

    private static String readFile(String name, Class<?> test) {
        try (InputStream in = test.getResourceAsStream(name)) {
            if (in == null) {
                String expected = name.startsWith("/")
                        ? name
                        : "/" + test.getPackageName().replace('.', '/') + "/" + name;
                throw new IllegalArgumentException("no file '%s' in the package of %s: put it at src/test/resources%s"
                        .formatted(name, test.getSimpleName(), expected));
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + name, e);
        }
    }
}
