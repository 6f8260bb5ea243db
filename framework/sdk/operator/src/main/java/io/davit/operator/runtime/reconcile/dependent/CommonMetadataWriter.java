package io.davit.operator.runtime.reconcile.dependent;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.CommonMetadata;
import io.davit.operator.runtime.api.ApiClient;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Adds the application's {@link CommonMetadata} to a returned object. */
final class CommonMetadataWriter {

    private CommonMetadataWriter() {}

    /** Returns a copy, or the object itself if there is nothing to add. */
    static HasMetadata addTo(HasMetadata object, HasMetadata resource, CommonMetadata common, ApiClient api) {
        Map<String, Map<String, String>> additions = new LinkedHashMap<>();
        additions.put("/metadata/labels", common.labels(resource));
        additions.put("/metadata/annotations", common.annotations(resource));
        if (mutablePodTemplateOf(object) instanceof String template) {
            additions.put(template + "/metadata/labels", common.podTemplateLabels(resource));
            additions.put(template + "/metadata/annotations", common.podTemplateAnnotations(resource));
        }
        additions.values().removeIf(Map::isEmpty);
        if (additions.isEmpty()) {
            return object;
        }
        ObjectNode tree = api.tree(object);
        additions.forEach((pointer, entries) -> new TreeMap<>(entries).forEach(tree.withObject(pointer)::put));
        return api.value(tree, object.getClass());
    }

    private static @Nullable String mutablePodTemplateOf(HasMetadata object) {
        if (object instanceof Pod || object instanceof Job || ObjectUsage.podSpecOf(object) == null) {
            return null;
        }
        return object instanceof CronJob ? "/spec/jobTemplate/spec/template" : "/spec/template";
    }
}
