package io.davit.operator.runtime.kubeconfig;

import com.fasterxml.jackson.databind.JsonMappingException;
import io.davit.model.text.YamlTabs;
import io.davit.operator.runtime.api.KubernetesJson;
import io.fabric8.kubernetes.api.model.Config;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.schema.CoreSchema;
import org.springframework.util.FileCopyUtils;

/**
 * Parses one file into fabric8's model. Errors name a line or a field and have no cause, because the parsers' own
 * messages quote the file, which contains credentials.
 */
final class KubeconfigParser {

    private KubeconfigParser() {}

    static Config parse(Path file) {
        Object document = loadYaml(file);
        if (document == null) {
            return new Config();
        }
        if (!(document instanceof Map)) {
            throw new KubeconfigException("the kubeconfig " + file + " is not a YAML mapping");
        }
        try {
            return new KubernetesJson().mapper().convertValue(document, Config.class);
        } catch (IllegalArgumentException e) {
            String field = e.getCause() instanceof JsonMappingException mapping
                            && !mapping.getPath().isEmpty()
                    ? " in " + fieldPath(mapping)
                    : "";
            throw new KubeconfigException("the kubeconfig " + file + " has a value of the wrong type" + field);
        }
    }

    private static @Nullable Object loadYaml(Path file) {
        String text = readText("the kubeconfig " + file, file);
        // Unlike fabric8's settings, the core schema resolves merge keys (<<) and ~, as kubectl does.
        LoadSettings settings = LoadSettings.builder()
                .setSchema(new CoreSchema())
                .setAllowDuplicateKeys(true)
                .build();
        try {
            return new Load(settings).loadFromString(YamlTabs.toSpaces(text));
        } catch (YamlEngineException e) {
            String line = e instanceof MarkedYamlEngineException marked
                    ? marked.getProblemMark()
                            .map(mark -> " at line " + (mark.getLine() + 1))
                            .orElse("")
                    : "";
            throw new KubeconfigException("the kubeconfig " + file + " is not valid YAML" + line);
        }
    }

    private static String fieldPath(JsonMappingException mapping) {
        return mapping.getPath().stream()
                .map(step -> step.getFieldName() == null ? "[" + step.getIndex() + "]" : "." + step.getFieldName())
                .collect(Collectors.joining())
                .replaceFirst("^\\.", "");
    }

    /**
     * Reads a file in UTF-8, or in the encoding of its byte-order mark.
     *
     * @param name the file's description in error messages
     */
    static String readText(String name, Path file) {
        try (Reader reader = new YamlUnicodeReader(Files.newInputStream(file))) {
            return FileCopyUtils.copyToString(reader);
        } catch (NoSuchFileException e) {
            throw new KubeconfigException(name + " does not exist", "", e);
        } catch (CharacterCodingException e) {
            throw new KubeconfigException(name + " is not in UTF-8", "save it again with this encoding", e);
        } catch (IOException e) {
            String reason = e instanceof AccessDeniedException ? "permission denied" : Objects.toString(e.getMessage());
            throw new KubeconfigException("cannot read " + name + ": " + reason, "", e);
        }
    }
}
