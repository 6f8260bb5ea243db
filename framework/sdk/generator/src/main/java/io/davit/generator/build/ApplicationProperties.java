package io.davit.generator.build;

import io.davit.generator.yaml.YamlDocuments;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.springframework.util.PropertyPlaceholderHelper;

/** The properties in an application's packaged configuration files, as they apply on Kubernetes without a profile. */
final class ApplicationProperties {

    private static final PropertyPlaceholderHelper PLACEHOLDER_HELPER =
            new PropertyPlaceholderHelper("${", "}", ":", null, true);

    private final Map<String, String> values = new HashMap<>();

    /** @param roots directories of class path resources; the first that has a file is used */
    ApplicationProperties(List<Path> roots) {
        for (String name : List.of("application", "config/application")) {
            for (String extension : List.of(".yaml", ".yml", ".properties")) {
                roots.stream()
                        .map(root -> root.resolve(name + extension))
                        .filter(Files::isRegularFile)
                        .findFirst()
                        .ifPresent(this::read);
            }
        }
    }

    /** Returns the value with its placeholders resolved, as far as the files define them. */
    String get(String name, String fallback) {
        return PLACEHOLDER_HELPER
                .replacePlaceholders(
                        values.getOrDefault(toRelaxedName(name), fallback), key -> values.get(toRelaxedName(key)))
                .strip();
    }

    void set(String name, String value) {
        values.put(toRelaxedName(name), value);
    }

    private void read(Path file) {
        if (!file.toString().endsWith(".properties")) {
            YamlDocuments.parse(file.toString(), TextFileDirectory.readText(file))
                    .forEach(this::addDocument);
            return;
        }
        try {
            for (String text :
                    Files.readString(file, StandardCharsets.ISO_8859_1).split("(?m)^[#!]---\\s*$")) {
                Properties document = new Properties();
                document.load(new StringReader(text));
                addDocument(document);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    private void addDocument(Object document) {
        Map<String, String> flat = new HashMap<>();
        flatten("", document, flat);
        if (flat.getOrDefault("spring.config.activate.onprofile", "default").matches("default|![-\\w]+")
                && flat.getOrDefault("spring.config.activate.oncloudplatform", "kubernetes")
                        .equalsIgnoreCase("kubernetes")) {
            values.putAll(flat);
        }
    }

    private static void flatten(String name, @Nullable Object value, Map<String, String> flat) {
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, nested) -> flatten((name.isEmpty() ? "" : name + ".") + key, nested, flat));
        } else {
            flat.put(toRelaxedName(name), Objects.toString(value, ""));
        }
    }

    private static String toRelaxedName(String name) {
        return name.replaceAll("[-_]", "").toLowerCase(Locale.ROOT);
    }
}
