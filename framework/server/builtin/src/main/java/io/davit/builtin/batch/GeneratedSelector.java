package io.davit.builtin.batch;

import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.SemanticEquality;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.model.name.Labels;
import io.davit.model.selector.LabelSelector;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Generates a Job's selector and the matching labels of its pods, unless {@code manualSelector} is set.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/job/#specifying-your-own-pod-selector">Pod selector</a>
 */
final class GeneratedSelector {

    private static final String LEGACY_UID_LABEL = "controller-uid";
    private static final String LEGACY_NAME_LABEL = "job-name";
    private static final String UID_LABEL = "batch.kubernetes.io/controller-uid";
    private static final String NAME_LABEL = "batch.kubernetes.io/job-name";

    private GeneratedSelector() {}

    static void applyTo(ObjectNode job) {
        ObjectNode spec = Defaulting.ensureObject(job, "spec");
        if (spec.path("manualSelector").asBoolean(false)) {
            return;
        }
        ObjectNode template = Defaulting.ensureObject(Defaulting.ensureObject(spec, "template"), "metadata");
        JsonNode jobLabels = job.path("metadata").get("labels");
        boolean inheritsTemplateLabels =
                jobLabels == null || jobLabels.isEmpty() || SemanticEquality.equal(jobLabels, template.get("labels"));
        ObjectNode labels = Defaulting.ensureObject(template, "labels");
        expectedLabels(job).forEach((key, value) -> Defaulting.defaultStringIfAbsent(labels, key, value));
        // A name that is not a valid label value is reported only once, for the template.
        if (inheritsTemplateLabels && Labels.value(Meta.of(job).name()).isEmpty()) {
            Meta.of(job).node().set("labels", labels.deepCopy());
        }
        ObjectNode selector = Defaulting.ensureObject(spec, "selector");
        ObjectNode matchLabels = Defaulting.ensureObject(selector, "matchLabels");
        Defaulting.defaultStringIfAbsent(matchLabels, UID_LABEL, Meta.of(job).uid());
        selector.set("matchLabels", withSortedKeys(matchLabels));
        template.set("labels", withSortedKeys(labels));
    }

    /** Returns whether a Job has only the labels that were generated for its template. */
    static boolean hasOnlyGeneratedLabels(ObjectNode job) {
        JsonNode labels = job.path("metadata").path("labels");
        return labels.has(UID_LABEL)
                && labels.equals(
                        job.path("spec").path("template").path("metadata").path("labels"));
    }

    /** Sorts a map by key, as error messages show it. */
    private static ObjectNode withSortedKeys(ObjectNode map) {
        TreeMap<String, JsonNode> entries = new TreeMap<>();
        map.properties().forEach(entry -> entries.put(entry.getKey(), entry.getValue()));
        ObjectNode sorted = Json.object();
        entries.forEach(sorted::set);
        return sorted;
    }

    private static Map<String, String> expectedLabels(ObjectNode job) {
        Map<String, String> all = new LinkedHashMap<>();
        all.put(LEGACY_UID_LABEL, Meta.of(job).uid());
        all.put(LEGACY_NAME_LABEL, Meta.of(job).name());
        all.put(UID_LABEL, Meta.of(job).uid());
        all.put(NAME_LABEL, Meta.of(job).name());
        return all;
    }

    static void validateGeneratedSelector(ObjectNode object, FieldValidator fieldValidator) {
        Field spec = Field.of(object).get("spec");
        Field selector = spec.get("selector");
        if (spec.get("manualSelector").isTrue() || selector.isAbsent()) {
            return;
        }
        Field labels = spec.get("template").get("metadata").get("labels");
        Map<String, String> expected = expectedLabels(object);
        expected.forEach((key, value) -> {
            Field label = labels.getMapValue(key);
            if (label.isAbsent()) {
                fieldValidator.required(label, "must be '" + value + "'");
            } else if (!label.text().equals(value)) {
                fieldValidator.errors().invalid(label.path(), labels.valueForError(), "must be '" + value + "'");
            }
        });
        try {
            if (!LabelSelector.of(selector.value()).matches(expected)) {
                fieldValidator.invalid(selector, "`selector` not auto-generated");
            }
        } catch (ApiException notValid) {
            // Selector validation reports this error.
            return;
        }
    }
}
