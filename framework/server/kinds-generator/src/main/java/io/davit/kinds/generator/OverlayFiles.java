package io.davit.kinds.generator;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Reads the overlay files, which are hand-maintained resources in this package. */
final class OverlayFiles {

    private static final YAMLMapper YAML_MAPPER = new YAMLMapper();

    private OverlayFiles() {}

    static JsonNode readYaml(String file) throws IOException {
        try (InputStream in = open(file)) {
            return YAML_MAPPER.readTree(in);
        }
    }

    static List<String> readLines(String file) throws IOException {
        try (InputStream in = open(file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }

    private static InputStream open(String file) {
        InputStream in = OverlayFiles.class.getResourceAsStream(file);
        if (in == null) {
            throw new IllegalStateException("the overlay file " + file + " is missing");
        }
        return in;
    }
}
