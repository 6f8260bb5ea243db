package io.davit.builtin.pods;

import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.model.json.Json;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Formats pod specs for error messages as kube-apiserver does. */
public final class PodSpecPrinter {

    private static final List<String> SECURITY_CONTEXT_FIELDS =
            List.of("hostNetwork", "hostPID", "hostIPC", "shareProcessNamespace", "hostUsers");

    private PodSpecPrinter() {}

    public static JsonNode formatSpec(JsonNode spec) {
        return GoStructFormat.format("PodSpec", toInternalPodSpec(spec));
    }

    public static JsonNode formatTemplate(JsonNode template) {
        ObjectNode copy = template instanceof ObjectNode object ? object.deepCopy() : Json.object();
        copy.set("spec", toInternalPodSpec(copy.path("spec")));
        return GoStructFormat.format("PodTemplateSpec", copy);
    }

    /** Returns a line-by-line diff of two specs. */
    static String diff(JsonNode before, JsonNode after) {
        return GoStructFormat.diff("PodSpec", toInternalPodSpec(before), toInternalPodSpec(after));
    }

    private static ObjectNode toInternalPodSpec(JsonNode spec) {
        ObjectNode copy = spec instanceof ObjectNode object ? object.deepCopy() : Json.object();
        for (String field : SECURITY_CONTEXT_FIELDS) {
            JsonNode value = copy.get(field);
            if (value != null && !value.isNull()) {
                Defaulting.ensureObject(copy, "securityContext").set(field, value);
            }
        }
        return copy;
    }
}
