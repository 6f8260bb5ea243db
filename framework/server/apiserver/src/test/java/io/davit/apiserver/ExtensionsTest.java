package io.davit.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.meta.Meta;
import io.davit.rbac.Action;
import io.davit.rbac.Authorizer;
import io.davit.rbac.Decision;
import io.davit.rbac.Rights;
import io.davit.rbac.User;
import io.davit.registry.extension.AdmissionRequest;
import io.davit.registry.extension.AdmissionStep;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** An application's own admission steps and authorizer. */
class ExtensionsTest {

    private static final String CONFIG_MAPS_PATH = "/api/v1/namespaces/default/configmaps";
    private static TestApiServer server;

    /** Labels the object with its author, and requires the team label that a later step adds. */
    private static final class AuthorLabelStep implements AdmissionStep {

        @Override
        public boolean isFirst() {
            return true;
        }

        @Override
        public void mutate(AdmissionRequest request) {
            Meta.of(request.object()).label("author", request.user().name());
        }

        @Override
        public void validate(AdmissionRequest request) {
            if (!Meta.of(request.object()).labels().containsKey("team")) {
                throw request.forbidden("it needs the label team");
            }
        }
    }

    /** Adds a team label to objects that the first step has labeled, except in kube-public. */
    private static final class TeamLabelStep implements AdmissionStep {

        @Override
        public void mutate(AdmissionRequest request) {
            String author = Meta.of(request.object()).labels().getOrDefault("author", "nobody");
            if (!request.namespace().equals("kube-public")) {
                Meta.of(request.object()).label("team", "of-" + author);
            }
        }

        @Override
        public void validate(AdmissionRequest request) {
            request.warn("validated " + request.operation() + " of "
                    + request.resource().resource());
        }
    }

    /** Knows only the field of autoscaling/v1, which is a list of metrics in v2. */
    private static final class CpuTargetStep implements AdmissionStep {

        private static final String FIELD = "targetCPUUtilizationPercentage";

        @Override
        public void mutate(AdmissionRequest request) {
            if (request.matchesResource("autoscaling", "v1", "horizontalpodautoscalers")
                    && request.object().path("spec").path(FIELD).asInt(0) < 10) {
                request.object().withObjectProperty("spec").put(FIELD, 10);
            }
        }

        @Override
        public void validate(AdmissionRequest request) {
            if (request.object().path("spec").path(FIELD).asInt(0) > 90) {
                throw request.forbidden("the target may be at most 90");
            }
        }
    }

    /** Allows Alice to read ConfigMaps regardless of RBAC, and denies all reads of {@code hidden}. */
    private record CustomAuthorizer(Authorizer rbac) implements Authorizer {

        @Override
        public Decision decide(User user, Action action) {
            if (action instanceof Action.OnResource on && on.resource().equals("configmaps")) {
                if (on.name().equals("hidden")) {
                    return new Decision.Deny("it is hidden");
                }
                if (user.name().equals("alice") && on.verb().equals("list")) {
                    return new Decision.Allow("alice reads");
                }
            }
            return rbac.decide(user, action);
        }

        @Override
        public Rights rights(User user, String namespace) {
            return rbac.rights(user, namespace);
        }
    }

    @BeforeAll
    static void start() {
        server = TestApiServer.start(options -> options.withAuthorizer(CustomAuthorizer::new)
                .withAdmissionSteps(List.of(new AuthorLabelStep(), new TeamLabelStep(), new CpuTargetStep())));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void admissionStepsMutateAndValidateInOrder() throws Exception {
        HttpResponse<String> created = createConfigMap("default", "changed");

        assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
        assertThat(created.body()).contains("\"author\":\"admin\"").contains("\"team\":\"of-admin\"");
        assertThat(created.headers().firstValue("Warning")).hasValue("299 - \"validated CREATE of configmaps\"");
    }

    @Test
    void admissionStepDenialUsesStandardForbiddenMessage() throws Exception {
        HttpResponse<String> rejected = createConfigMap("kube-public", "refused");

        assertThat(rejected.statusCode()).isEqualTo(403);
        assertThat(rejected.body()).contains("configmaps \\\"refused\\\" is forbidden: it needs the label team");
    }

    @Test
    void admissionStepForOneVersionHoldsForTheOthers() throws Exception {
        HttpResponse<String> rejected = createAutoscalerV2("high", 95);
        assertThat(rejected.statusCode()).isEqualTo(403);
        assertThat(rejected.body()).contains("the target may be at most 90");

        HttpResponse<String> raised = createAutoscalerV2("low", 1);
        assertThat(raised.statusCode()).as(raised.body()).isEqualTo(201);
        assertThat(raised.body()).contains("\"averageUtilization\":10");
        assertThat(raised.headers().allValues("Warning")).hasSize(1);
    }

    private static HttpResponse<String> createAutoscalerV2(String name, int cpuTarget) throws Exception {
        return server.send(
                "POST",
                "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers",
                """
                {"metadata": {"name": "%s"}, "spec": {"maxReplicas": 2,
                 "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"},
                 "metrics": [{"type": "Resource",
                   "resource": {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": %d}}}]}}
                """.formatted(name, cpuTarget),
                TestApiServer.ADMIN_TOKEN);
    }

    @Test
    void admissionStepsDoNotRunOnDelete() throws Exception {
        createConfigMap("default", "brief");

        assertThat(server.send("DELETE", CONFIG_MAPS_PATH + "/brief", "", TestApiServer.ADMIN_TOKEN)
                        .headers()
                        .firstValue("Warning"))
                .isEmpty();
    }

    @Test
    void customAuthorizerDecidesBeforeRbac() throws Exception {
        assertThat(server.send("GET", CONFIG_MAPS_PATH, "", TestApiServer.ALICE_TOKEN)
                        .statusCode())
                .isEqualTo(200);
        assertThat(server.send("GET", CONFIG_MAPS_PATH + "/any", "", TestApiServer.ALICE_TOKEN)
                        .statusCode())
                .isEqualTo(403);
        assertThat(server.send("GET", CONFIG_MAPS_PATH + "/hidden", "", TestApiServer.ADMIN_TOKEN)
                        .body())
                .contains("it is hidden");
    }

    private static HttpResponse<String> createConfigMap(String namespace, String name) throws Exception {
        return server.send(
                "POST",
                "/api/v1/namespaces/" + namespace + "/configmaps",
                "{\"metadata\":{\"name\":\"" + name + "\"}}",
                TestApiServer.ADMIN_TOKEN);
    }
}
