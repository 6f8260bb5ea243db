package io.davit.builtin.autoscaling;

import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.model.json.Json;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Sets the defaults of a HorizontalPodAutoscaler's spec. */
final class AutoscalerDefaults {

    private AutoscalerDefaults() {}

    static void apply(ObjectNode spec) {
        Defaulting.defaultNumber(spec, "minReplicas", 1);
        if (Field.of(spec).get("metrics").size() == 0) {
            spec.set("metrics", Json.array().add(AutoscalerConverter.createCpuMetric(80)));
        }
        if (spec.get("behavior") instanceof ObjectNode behavior) {
            ObjectNode up = Defaulting.ensureObject(behavior, "scaleUp");
            Defaulting.defaultNumber(up, "stabilizationWindowSeconds", 0);
            Defaulting.defaultStringIfAbsent(up, "selectPolicy", "Max");
            setDefaultPolicies(up, scalingPolicy("Pods", 4), scalingPolicy("Percent", 100));
            ObjectNode down = Defaulting.ensureObject(behavior, "scaleDown");
            Defaulting.defaultStringIfAbsent(down, "selectPolicy", "Max");
            setDefaultPolicies(down, scalingPolicy("Percent", 100));
        }
    }

    private static void setDefaultPolicies(ObjectNode scaling, ObjectNode... policies) {
        if (!scaling.hasNonNull("policies")) {
            ArrayNode list = Json.array();
            List.of(policies).forEach(list::add);
            scaling.set("policies", list);
        }
    }

    private static ObjectNode scalingPolicy(String type, int value) {
        return Json.object().put("type", type).put("value", value).put("periodSeconds", 15);
    }
}
