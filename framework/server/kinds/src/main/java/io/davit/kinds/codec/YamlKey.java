package io.davit.kinds.codec;

import io.davit.model.error.Quoted;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Formats a list or map that is used as a key in Go syntax, for kube-apiserver's error message. The usual cause is an
 * unrendered template such as <code>name: {{ .Values.name }}</code>.
 */
final class YamlKey {

    private YamlKey() {}

    static String format(JsonNode value) {
        if (value.isArray()) {
            return value.valueStream().map(YamlKey::format).collect(Collectors.joining(", ", "[]interface {}{", "}"));
        }
        if (value.isObject()) {
            return value.propertyStream()
                    .sorted(java.util.Map.Entry.comparingByKey())
                    .map(member -> Quoted.of(member.getKey()) + ":" + format(member.getValue()))
                    .collect(Collectors.joining(", ", "map[interface {}]interface {}{", "}"));
        }
        return value.isNull() ? "interface {}(nil)" : Quoted.value(value);
    }
}
