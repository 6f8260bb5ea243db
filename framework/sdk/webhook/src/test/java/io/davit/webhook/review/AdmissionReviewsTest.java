package io.davit.webhook.review;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.operator.Admission;
import io.davit.operator.Check;
import io.davit.operator.Operator;
import io.davit.operator.Stalled;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.webhook.Boat;
import io.davit.webhook.Boats;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.NoSuchElementException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class AdmissionReviewsTest {

    private final ObjectMapper mapper = new KubernetesJson().mapper();
    private final AdmissionReviews reviews = new AdmissionReviews(mapper, ConstraintCheck.none());
    private final AdmissionWebhook boatWebhook = AdmissionWebhook.of(
                    Map.of(OperatorPlan.of(Boats.class), new Boats()), Map.of())
            .getFirst();

    private static byte[] reviewJson(String user, String old, String spec) {
        return """
                {"apiVersion":"admission.k8s.io/v1","kind":"AdmissionReview","request":{"uid":"1","name":"ada",
                 "kind":{"group":"harbour.example.com","version":"v1","kind":"Boat"},"dryRun":true,
                 "userInfo":{"username":"%s"},"oldObject":%s,
                 "object":{"apiVersion":"harbour.example.com/v1","kind":"Boat","metadata":{"name":"ada"},"spec":%s}}}""".formatted(user, old, spec).getBytes(StandardCharsets.UTF_8);
    }

    private JsonNode validationResponse(String user, String old, String spec) throws Exception {
        return mapper.readTree(
                        reviews.check(boatWebhook, reviewJson(user, old, spec)).body())
                .path("response");
    }

    @Test
    void deniesWithAllViolations() throws Exception {
        JsonNode response =
                validationResponse("joe", "{\"spec\":{\"name\":\"Eve\"}}", "{\"name\":\"Ada\",\"length\":101}");
        assertThat(response.path("uid").asText()).isEqualTo("1");
        assertThat(response.path("allowed").asBoolean()).isFalse();
        assertThat(response.path("status").toString()).isEqualTo("""
                {"code":422,"reason":"Invalid","message":"spec.length: no berth is longer than 100, not 101; spec.name: it is bad luck to \
                rename a boat","details":{"name":"ada","group":"harbour.example.com","kind":"Boat","causes":[\
                {"reason":"FieldValueInvalid","message":"no berth is longer than 100, not 101","field":"spec.length"},\
                {"reason":"FieldValueInvalid","message":"it is bad luck to rename a boat","field":"spec.name"}]}}""");
    }

    /** Clients show the causes of a denial that has details, and otherwise its message. */
    @Test
    void omitsStatusDetailsWhenDenialNamesNoField() throws Exception {
        byte[] rejection =
                reviews.reject(reviewJson("joe", "null", "{}"), "not today").body();
        assertThat(mapper.readTree(rejection).path("response").path("status"))
                .hasToString("{\"code\":422,\"reason\":\"Invalid\",\"message\":\"not today\"}");
    }

    @Test
    void passesTheUserAndReturnsWarnings() throws Exception {
        JsonNode response = validationResponse("jane", "null", "{\"name\":\"Ada\"}");
        assertThat(response.path("allowed").asBoolean()).isTrue();
        assertThat(response.path("warnings")).singleElement().hasToString("\"Ahoy, Jane, in a dry run\"");
        assertThat(response.path("auditAnnotations")).hasToString("{\"greeted\":\"jane\"}");
    }

    @Test
    void admitsWithWarningWhenCheckThrowsWaiting() throws Exception {
        JsonNode response = validationResponse("joe", "null", "{\"name\":\"Ada\",\"colour\":\"ice\"}");
        assertThat(response.path("allowed").asBoolean()).isTrue();
        assertThat(response.path("warnings")).singleElement().hasToString("\"the harbour is frozen\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"name\":\"Ada\",\"length\":101}", "{\"name\":\"Ada\",\"turnaround\":\"soon\"}"})
    void warnsAboutAViolationThatAnUpdateLeavesAlone(String spec) throws Exception {
        JsonNode response = validationResponse("joe", "{\"spec\":" + spec + "}", spec);

        assertThat(response.path("allowed").asBoolean()).isTrue();
        assertThat(response.at("/warnings/0").asText()).startsWith("existing violation: spec.");
    }

    /** Its check wrongly assumes that there is an old object. */
    @Operator
    static class CarelessBoats {
        @Check
        void name(Boat boat, Admission<Boat> admission) {
            throw new Stalled("Taken", admission.old().orElseThrow().getSpec().name() + " is taken");
        }
    }

    @Test
    void logsACheckThatFailsForTheStoredObject() throws Exception {
        AdmissionWebhook careless = AdmissionWebhook.of(
                        Map.of(OperatorPlan.of(CarelessBoats.class), new CarelessBoats()), Map.of())
                .getFirst();
        byte[] review = reviewJson("joe", "{\"spec\":{\"name\":\"Ada\"}}", "{\"name\":\"Ada\"}");
        Logger logger = (Logger) LoggerFactory.getLogger(AdmissionReviews.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        try {
            assertThat(reviews.check(careless, review).allowed()).isFalse();
        } finally {
            logger.detachAppender(log);
        }

        assertThat(log.list)
                .extracting(event -> event.getThrowableProxy().getClassName())
                .containsExactly(NoSuchElementException.class.getName());
    }

    @Test
    void rejectsObjectsThatCannotBeDeserialized() throws Exception {
        JsonNode response = validationResponse("joe", "null", "{\"name\":\"Ada\",\"turnaround\":\"soon\"}");
        assertThat(response.path("status").path("message").asText()).startsWith("spec.turnaround: ");
    }

    @Test
    void appliesDefaultsAndKeepsUnknownFields() throws Exception {
        JsonNode response = mapper.readTree(
                        reviews.mutate(boatWebhook, reviewJson("joe", "null", "{\"name\":\"Ada\",\"newer\":1}"))
                                .body())
                .path("response");
        assertThat(response.path("patchType").asText()).isEqualTo("JSONPatch");
        assertThat(new String(response.path("patch").binaryValue(), StandardCharsets.UTF_8))
                .isEqualTo("[{\"op\":\"add\",\"path\":\"/spec/colour\",\"value\":\"white\"}]");

        byte[] complete = reviewJson("joe", "null", "{\"name\":\"Ada\",\"colour\":\"red\"}");
        assertThat(mapper.readTree(reviews.mutate(boatWebhook, complete).body()).path("response"))
                .hasToString("{\"allowed\":true,\"uid\":\"1\"}");
    }

    @Test
    void rejectsAMalformedReview() {
        assertMalformed("{", "not JSON: ");
        assertMalformed("{}", "expected kind AdmissionReview in admission.k8s.io/v1, but got ''");
        assertMalformed(
                "{'apiVersion':'v1','kind':'Pod'}",
                "expected kind AdmissionReview in admission.k8s.io/v1, but got 'v1 Pod'");
        String envelope = "{'apiVersion':'admission.k8s.io/v1','kind':'AdmissionReview'%s}";
        assertMalformed(envelope.formatted(""), "has no request");
        assertMalformed(envelope.formatted(",'request':{}"), "has no request.uid");
        assertMalformed(envelope.formatted(",'request':{'uid':'1'}"), "has no request.object");
    }

    private void assertMalformed(String body, String message) {
        assertThatThrownBy(
                        () -> reviews.check(boatWebhook, body.replace('\'', '"').getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(MalformedReviewException.class)
                .hasMessageContaining(message);
    }
}
