package io.davit.builtin.batch;

import io.davit.builtin.pods.PodSpecDefaults;
import io.davit.builtin.rules.Defaulting;
import io.davit.model.meta.Meta;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Sets the defaults of Jobs. */
final class JobDefaults {

    private JobDefaults() {}

    static void apply(ObjectNode job) {
        ObjectNode spec = Defaulting.ensureObject(job, "spec");
        if (!isSet(spec, "completions") && !isSet(spec, "parallelism")) {
            spec.put("completions", 1);
        }
        Defaulting.defaultNumber(spec, "parallelism", 1);
        Defaulting.defaultNumber(spec, "backoffLimit", isSet(spec, "backoffLimitPerIndex") ? Integer.MAX_VALUE : 6);
        setDefaultLabels(job, spec);
        Defaulting.defaultStringIfAbsent(spec, "completionMode", "NonIndexed");
        Defaulting.defaultBoolean(spec, "suspend", false);
        Defaulting.defaultBoolean(spec, "manualSelector", false);
        Defaulting.defaultStringIfAbsent(
                spec, "podReplacementPolicy", isSet(spec, "podFailurePolicy") ? "Failed" : "TerminatingOrFailed");
        setTemplateDefaults(spec);
    }

    /** Sets the defaults that also apply to a Job template. The others are set when a Job is created from it. */
    static void setTemplateDefaults(ObjectNode spec) {
        for (ObjectNode rule : Defaulting.objectsInList(spec.path("podFailurePolicy"), "rules")) {
            Defaulting.objectsInList(rule, "onPodConditions")
                    .forEach(pattern -> Defaulting.defaultStringIfEmpty(pattern, "status", "True"));
        }
        PodSpecDefaults.apply(Defaulting.ensureObject(Defaulting.ensureObject(spec, "template"), "spec"));
    }

    /** Copies the pod template's labels to a Job that has none. */
    static void setDefaultLabels(ObjectNode job, ObjectNode spec) {
        JsonNode labels = spec.path("template").path("metadata").path("labels");
        if (labels.isObject() && !labels.isEmpty() && Meta.of(job).labels().isEmpty()) {
            Meta.of(job).node().set("labels", labels.deepCopy());
        }
    }

    private static boolean isSet(ObjectNode spec, String field) {
        JsonNode value = spec.get(field);
        return value != null && !value.isNull();
    }
}
