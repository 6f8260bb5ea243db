package io.davit.admission.verdict;

import static io.davit.admission.verdict.TestPolicies.compile;
import static io.davit.admission.verdict.TestPolicies.denials;
import static io.davit.admission.verdict.TestPolicies.parse;
import static io.davit.admission.verdict.TestPolicies.review;
import static io.davit.admission.verdict.TestPolicies.validating;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.library.BuiltInPolicies;
import io.davit.admission.manifest.Manifest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class ExemptWorkloadTest {

    private static final String TEMPLATE =
            "template: {metadata: {labels: {app: cart}}, spec: {containers: [{name: a, image: cart}]}}";

    @ParameterizedTest
    @CsvSource({"cart,legacy,true", "web,legacy,false", "cart,new,false"})
    void scalesOnlyAnExemptWorkload(String name, String tier, boolean admitted) {
        Manifest limit = validating("UPDATE", "replicationcontrollers/scale", "false");
        PolicySet policies = compile(
                List.of(limit, exception("own", "until: 2999-01-01, objectSelector: {matchLabels: {tier: legacy}}")));
        ObjectNode workload = object("v1", "ReplicationController", name, "labels: {tier: " + tier + "}", TEMPLATE);
        ObjectNode scale = object("autoscaling/v1", "Scale", name, "", "replicas: 7");
        ObjectNode review = review(scale, scale)
                .put("subResource", "scale")
                .set("resource", review(workload, null).get("resource"));

        assertThat(denials(policies, review, workload).isEmpty()).isEqualTo(admitted);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # the stored pod's name, label and image, and whether it may be debugged
            cart-0, cart, cart, true
            cart-0, cart, compliant:1, false
            other, cart, cart, false
            cart-0, other, cart, false
            """)
    void debugsOnlyThePodsOfAnExemptWorkload(String name, String label, String image, boolean admitted) {
        ObjectNode workload =
                object("apps/v1", "StatefulSet", "cart", "", "selector: {matchLabels: {app: cart}}, " + TEMPLATE);
        ObjectNode pod = object(
                "v1",
                "Pod",
                name,
                "labels: {app: " + label + "}, " + ownedBy("StatefulSet"),
                "containers: [{name: a, image: '" + image + "'}]");
        ObjectNode debugged = pod.deepCopy();
        debugged.withArray("/spec/ephemeralContainers")
                .addObject()
                .put("name", "debugger")
                .put("image", "busybox");
        PolicySet policies = imageTags("2999-01-01");

        assertThat(denials(policies, review(debugged, pod).put("subResource", "ephemeralcontainers"), workload)
                        .isEmpty())
                .isEqualTo(admitted);
        assertThat(denials(policies, review(debugged, null), workload)).isNotEmpty();
    }

    @Test
    void runsAnExemptCronJobByHandOnlyUnchanged() {
        ObjectNode cronJob = object("batch/v1", "CronJob", "cart", "", "jobTemplate: {spec: {" + TEMPLATE + "}}");
        PolicySet policies = imageTags("2999-01-01");
        Function<String, List<String>> run = spec -> denials(
                policies, review(object("batch/v1", "Job", "by-hand", ownedBy("CronJob"), spec), null), cronJob);

        assertThat(run.apply("parallelism: 1, " + TEMPLATE.replace("app: cart", "app: cart, job-name: by-hand")))
                .isEmpty();
        assertThat(run.apply(TEMPLATE.replace("name: a", "name: a, command: [sh]")))
                .isNotEmpty();
        assertThat(run.apply("parallelism: 50, " + TEMPLATE)).isNotEmpty();
    }

    @Test
    void namesTheExpiredExceptionInADenial() {
        assertThat(denials(
                        imageTags("2020-01-01"), review(object("apps/v1", "StatefulSet", "cart", "", TEMPLATE), null)))
                .singleElement()
                .asString()
                .endsWith("the exception legacy expired at 2020-01-02T00:00:00Z");
    }

    private static PolicySet imageTags(String until) {
        List<Manifest> manifests =
                new ArrayList<>(BuiltInPolicies.loadWithExamples("image-tags").manifests());
        manifests.add(exception("image-tags", "until: " + until));
        return compile(manifests);
    }

    private static Manifest exception(String policy, String fields) {
        return parse("""
                {apiVersion: davit.io/v1, kind: PolicyException, metadata: {name: legacy}, spec: {policies: [%s], reason: old,
                 namespaces: [shop], kinds: [CronJob, ReplicationController, StatefulSet], names: [cart], %s}}
                """.formatted(policy, fields));
    }

    private static String ownedBy(String kind) {
        return "ownerReferences: [{kind: " + kind + ", name: cart, uid: cart, controller: true}]";
    }

    private static ObjectNode object(String apiVersion, String kind, String name, String metadata, String spec) {
        return parse("{apiVersion: %s, kind: %s, metadata: {name: %s, uid: %s, namespace: shop, %s}, spec: {%s}}"
                        .formatted(apiVersion, kind, name, name, metadata, spec))
                .object();
    }
}
