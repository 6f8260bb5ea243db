package io.davit.apiserver.configuration;

import io.davit.kinds.codec.YamlBody;
import io.davit.model.configuration.Section;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import java.nio.charset.StandardCharsets;
import tools.jackson.databind.JsonNode;

/** Parses a YAML or JSON configuration file. */
public final class ConfigurationParser {

    private static final String API_GROUP_PREFIX = "apiserver.config.k8s.io/";

    private ConfigurationParser() {}

    /**
     * Returns the root object, after checking its apiVersion and kind.
     *
     * @throws ConfigurationException if the text is not a YAML or JSON object
     */
    public static Section read(String yaml, String kind, FieldErrors errors) {
        Section root = new Section(parseTree(yaml, kind), FieldPath.root(), errors);
        root.requireKind(kind, API_GROUP_PREFIX + "v1", API_GROUP_PREFIX + "v1beta1", API_GROUP_PREFIX + "v1alpha1");
        return root;
    }

    /**
     * Parses an object of any kind.
     *
     * @param description its name in error messages
     * @throws ConfigurationException if the text contains no object
     */
    public static JsonNode parseTree(String yaml, String description) {
        try {
            YamlBody body = YamlBody.read(yaml.getBytes(StandardCharsets.UTF_8));
            if (!body.duplicateKeyErrors().isEmpty()) {
                throw new ConfigurationException("duplicate keys: " + String.join(", ", body.duplicateKeyErrors()));
            }
            if (!body.root().isObject()) {
                throw new ConfigurationException("the file contains no " + description);
            }
            return body.root();
        } catch (YamlBody.InvalidYamlException e) {
            throw new ConfigurationException("invalid YAML: " + e.message());
        }
    }
}
