package io.davit.storage.encryption;

import io.davit.model.GroupResource;
import io.davit.model.configuration.Section;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.internal.TextDecoder;
import io.davit.model.text.YamlTabs;
import io.davit.storage.StoreException;
import io.davit.storage.encryption.provider.Provider;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Parses an EncryptionConfiguration. Error messages never quote a value that could be a key. */
final class EncryptionConfigurationReader {

    private static final YAMLMapper YAML_MAPPER = YAMLMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private EncryptionConfigurationReader() {}

    /**
     * @throws StoreException if the configuration is invalid
     */
    static EncryptionConfiguration parse(Path file, byte[] content) {
        FieldErrors errors = new FieldErrors();
        Section root = new Section(parseTree(file, content), FieldPath.root(), errors);
        root.requireKind("EncryptionConfiguration", "apiserver.config.k8s.io/v1");
        Map<GroupResource, List<Provider>> providers = new HashMap<>();
        ProviderReader reader = new ProviderReader();
        for (Section rule : requireNonEmpty(root, "resources")) {
            readRule(rule, reader, providers);
        }
        root.end();
        if (!errors.isEmpty()) {
            providers.values().stream().flatMap(List::stream).distinct().forEach(Provider::close);
            throw invalidConfigurationError(file, errors.inOneLine());
        }
        return new EncryptionConfiguration(Map.copyOf(providers));
    }

    private static void readRule(Section rule, ProviderReader reader, Map<GroupResource, List<Provider>> providers) {
        List<GroupResource> resources = ResourceNames.read(rule);
        List<Provider> read = reader.readAll(requireNonEmpty(rule, "providers"));
        rule.end();
        for (GroupResource resource : resources) {
            ResourceNames.matchingWildcards(resource).stream()
                    .filter(providers::containsKey)
                    .findFirst()
                    .ifPresent(masking -> rule.errors()
                            .invalid(
                                    rule.at("resources"),
                                    ResourceNames.format(resource),
                                    "masked by earlier rule \"" + ResourceNames.format(masking) + "\""));
            List<Provider> all = new ArrayList<>(providers.getOrDefault(resource, List.of()));
            all.addAll(read);
            providers.put(resource, List.copyOf(all));
        }
    }

    static List<Section> requireNonEmpty(Section parent, String name) {
        List<Section> sections = parent.sections(name);
        if (sections.isEmpty()) {
            parent.errors().required(parent.at(name), "at least one is required");
        }
        return sections;
    }

    /**
     * Parses the file without propagating the parser's exception, whose message may quote a line that contains a key.
     */
    @SuppressWarnings("UnusedException")
    private static JsonNode parseTree(Path file, byte[] content) {
        try {
            return YAML_MAPPER.readTree(YamlTabs.toSpaces(TextDecoder.decode(content)));
        } catch (IOException e) {
            throw invalidConfigurationError(file, "it is not encoded in UTF-8; save it with that encoding");
        } catch (JacksonException e) {
            TokenStreamLocation at = e.getLocation();
            throw invalidConfigurationError(
                    file,
                    at == null || at.getLineNr() < 1
                            ? "invalid YAML"
                            : "invalid YAML at line " + at.getLineNr() + ", column " + at.getColumnNr());
        }
    }

    private static StoreException invalidConfigurationError(Path file, String description) {
        return new StoreException("the encryption configuration " + file + " is invalid: " + description);
    }
}
