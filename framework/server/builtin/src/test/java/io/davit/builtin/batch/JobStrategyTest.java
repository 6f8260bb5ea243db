package io.davit.builtin.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.error.FieldErrors;
import io.davit.model.json.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class JobStrategyTest {

    private final JobStrategy strategy = new JobStrategy();

    @Test
    void selectsPodsByJobUid() {
        ObjectNode job = createJob("'restartPolicy': 'Never'");
        assertThat(job.at("/spec/selector"))
                .isEqualTo(parseTree("{'matchLabels': {'batch.kubernetes.io/controller-uid': 'u'}}"));
        assertThat(job.at("/spec/template/metadata/labels"))
                .isEqualTo(parseTree("{'batch.kubernetes.io/controller-uid': 'u', 'batch.kubernetes.io/job-name': 'j',"
                        + " 'controller-uid': 'u', 'job-name': 'j'}"));
        assertThat(job.at("/metadata/labels")).isEqualTo(job.at("/spec/template/metadata/labels"));
        assertThat(validationErrors(job)).isEmpty();
    }

    @Test
    void requiresRestartPolicyOnFailureOrNever() {
        assertThat(validationErrors(createJob("'terminationGracePeriodSeconds': 5")))
                .containsExactly(
                        "spec.template.spec.restartPolicy: Required value: valid values: \"OnFailure\", \"Never\"");
    }

    @Test
    void rejectsPodTemplateUpdate() {
        ObjectNode old = createJob("'restartPolicy': 'Never'");
        ObjectNode job = old.deepCopy();
        ((ObjectNode) job.at("/spec/template/spec")).put("hostname", "h");
        FieldErrors errors = new FieldErrors();
        strategy.validateUpdate(job, old, errors);
        assertThat(errors.causes()).singleElement().satisfies(cause -> {
            assertThat(cause.field()).isEqualTo("spec.template");
            assertThat(cause.message()).endsWith("}}: field is immutable");
        });
    }

    @Test
    void startTimeChangesOnlyOnResume() {
        String suspended =
                "{'startTime': '2020-01-01T00:00:00Z', 'conditions': [{'type': 'Suspended', 'status': 'True'}]}";
        String resumed =
                "{'startTime': '2020-01-02T00:00:00Z', 'conditions': [{'type': 'Suspended', 'status': 'False'}]}";
        assertThat(rejectedStatusFields("{}", suspended, resumed)).isEmpty();
        assertThat(rejectedStatusFields("{}", resumed, resumed.replace("02T", "03T")))
                .containsExactly("status.startTime");
    }

    @Test
    void rejectsLowerSucceededCountUnlessElasticIndexedJob() {
        String spec = "{'completionMode': '%s', 'completions': 2, 'parallelism': %d}";
        assertThat(rejectedStatusFields(spec.formatted("Indexed", 2), "{'succeeded': 1}", "{}"))
                .isEmpty();
        assertThat(rejectedStatusFields(spec.formatted("Indexed", 1), "{'succeeded': 1}", "{}"))
                .containsExactly("status.succeeded");
        assertThat(rejectedStatusFields(spec.formatted("NonIndexed", 2), "{'succeeded': 1}", "{}"))
                .containsExactly("status.succeeded");
    }

    @Test
    void allowsStatusUpdateOfJobWithInvalidLegacyStatus() {
        String failed = "{'startTime': '2020-01-01T00:00:00Z', 'failed': %d, 'ready': 1, 'terminating': 1,"
                + " 'conditions': [{'type': 'Failed', 'status': 'True'}]}";
        assertThat(rejectedStatusFields("{}", failed.formatted(1), failed.formatted(2)))
                .isEmpty();
        assertThat(rejectedStatusFields("{}", "{}", failed.formatted(2)))
                .containsExactly("status.conditions", "status.terminating", "status.ready");
    }

    private List<String> rejectedStatusFields(String spec, String before, String after) {
        String job = "{'spec': %s, 'status': %s}";
        FieldErrors errors = new FieldErrors();
        strategy.validateStatus(parseTree(job.formatted(spec, after)), parseTree(job.formatted(spec, before)), errors);
        return errors.causes().stream().map(cause -> cause.field()).toList();
    }

    private List<String> validationErrors(ObjectNode job) {
        FieldErrors errors = new FieldErrors();
        strategy.validate(job, errors);
        return errors.causes().stream()
                .map(cause -> cause.field() + ": " + cause.message())
                .toList();
    }

    private ObjectNode createJob(String podSpec) {
        ObjectNode job = parseTree(
                "{'metadata': {'name': 'j', 'namespace': 'n', 'uid': 'u'}, 'spec': {'template': {'metadata': {},"
                        + " 'spec': {'containers': [{'name': 'c', 'image': 'i'}], " + podSpec + "}}}}");
        strategy.setDefaults(job);
        strategy.prepareForCreate(job);
        return job;
    }

    private static ObjectNode parseTree(String text) {
        return (ObjectNode) Json.parse(text.replace('\'', '"'));
    }
}
