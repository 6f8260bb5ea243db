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
            spec.set("metrics", Json.array().add(AutoscalerConverter.cpuMetric(80)));
        }
        if (spec.get("behavior") instanceof ObjectNode behavior) {
            ObjectNode up = Defaulting.ensureObject(behavior, "scaleUp");
            Defaulting.defaultNumber(up, "stabilizationWindowSeconds", 0);
            Defaulting.defaultStringPointer(up, "selectPolicy", "Max");
            defaultPolicies(up, policy("Pods", 4), policy("Percent", 100));
            ObjectNode down = Defaulting.ensureObject(behavior, "scaleDown");
            Defaulting.defaultStringPointer(down, "selectPolicy", "Max");
            defaultPolicies(down, policy("Percent", 100));
        }
    }

    private static void defaultPolicies(ObjectNode scaling, ObjectNode... policies) {
        if (!scaling.hasNonNull("policies")) {
            ArrayNode list = Json.array();
            List.of(policies).forEach(list::add);
            scaling.set("policies", list);
        }
    }

    private static ObjectNode policy(String type, int value) {
        return Json.object().put("type", type).put("value", value).put("periodSeconds", 15);
    }
}
