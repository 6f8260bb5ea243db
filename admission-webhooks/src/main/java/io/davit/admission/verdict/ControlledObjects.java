package io.davit.admission.verdict;

import io.davit.admission.manifest.Manifest;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.model.selector.LabelSelector;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Tells whether an object has the form in which its owner's controller creates objects. */
final class ControlledObjects {

    /** A longer name of an owner may be truncated to make room for an index and a random suffix. */
    private static final int MAX_NAME_PREFIX_LENGTH = 50;

    private static final List<String> GENERATED_JOB_LABELS =
            List.of("controller-uid", "job-name", "batch.kubernetes.io/controller-uid", "batch.kubernetes.io/job-name");

    private ControlledObjects() {}

    static boolean isNamedAfter(ObjectNode object, ObjectNode owner) {
        String prefix = Meta.of(owner).name() + "-";
        return Meta.of(object)
                .name()
                .startsWith(prefix.substring(0, Math.min(prefix.length(), MAX_NAME_PREFIX_LENGTH)));
    }

    /** Returns whether a workload selects a pod, and the pod's immutable name is derived from the workload's. */
    static boolean isPodOf(ObjectNode pod, ObjectNode workload) {
        JsonNode selector = workload.at("/spec/selector");
        boolean isLabelMap = Manifest.kindOf(workload).kind().equals("ReplicationController");
        return isNamedAfter(pod, workload)
                && LabelSelector.of(isLabelMap ? Json.object().set("matchLabels", selector) : selector)
                        .matches(Meta.of(pod).labels());
    }

    /** Returns whether a Job runs exactly the pods of a CronJob, as one from {@code kubectl create job --from} does. */
    static boolean isRunOf(ObjectNode job, ObjectNode cronJob) {
        JsonNode actual = job.path("spec");
        JsonNode declared = cronJob.at("/spec/jobTemplate/spec");
        return declared.propertyStream()
                        .allMatch(field -> field.getKey().equals("template")
                                || field.getValue().equals(actual.get(field.getKey())))
                && Stream.of("parallelism", "completions")
                        .allMatch(field -> actual.path(field).asInt(1)
                                == declared.path(field).asInt(1))
                && comparableTemplate(actual).equals(comparableTemplate(declared));
    }

    private static JsonNode comparableTemplate(JsonNode jobSpec) {
        JsonNode template = jobSpec.path("template").deepCopy();
        if (template instanceof ObjectNode fields) {
            fields.withObject("/metadata/labels").remove(GENERATED_JOB_LABELS);
        }
        return template;
    }
}
