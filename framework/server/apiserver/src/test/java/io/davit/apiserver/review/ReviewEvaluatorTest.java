package io.davit.apiserver.review;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.json.Json;
import io.davit.rbac.Binding;
import io.davit.rbac.RoleAuthorizer;
import io.davit.rbac.RoleRef;
import io.davit.rbac.Rule;
import io.davit.rbac.Subject;
import io.davit.registry.request.Caller;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class ReviewEvaluatorTest {

    private static final Caller ALICE = new Caller("alice", "u-1", List.of("developers"), java.util.Map.of());

    private final ReviewEvaluator evaluator = new ReviewEvaluator(
            (token, audiences, unused) ->
                    token.equals("t") && (audiences.isEmpty() || audiences.contains("https://kubernetes.default.svc"))
                            ? new TokenReviewer.TokenUser(ALICE, List.of("https://kubernetes.default.svc"))
                            : null,
            authorizerAllowingAliceToGetPods(),
            Clock.fixed(Instant.parse("2026-01-02T03:04:05.6Z"), ZoneOffset.UTC));

    @Test
    void selfSubjectReviewReturnsTheCaller() {
        ObjectNode review = newReview("SelfSubjectReview", "{}").put("status", "sent");
        review.withObjectProperty("metadata").put("name", "sent");

        assertThat(Json.text(evaluator.evaluate(review, ALICE, "")))
                .isEqualTo("{\"kind\":\"SelfSubjectReview\",\"apiVersion\":\"v1\",\"metadata\":{\"creationTimestamp\":"
                        + "\"2026-01-02T03:04:05Z\"},\"status\":{\"userInfo\":{\"username\":\"alice\",\"uid\":\"u-1\","
                        + "\"groups\":[\"developers\"]}}}");
    }

    @Test
    void selfSubjectAccessReviewChecksTheCaller() {
        assertThat(isAllowed(
                        "SelfSubjectAccessReview", "{\"resourceAttributes\":{\"verb\":\"get\",\"resource\":\"pods\"}}"))
                .isTrue();
        assertThat(isAllowed(
                        "SelfSubjectAccessReview",
                        "{\"resourceAttributes\":{\"verb\":\"get\",\"resource\":\"pods\",\"group\":\"x\"}}"))
                .isFalse();
        assertThat(isAllowed(
                        "SelfSubjectAccessReview",
                        "{\"nonResourceAttributes\":{\"verb\":\"get\",\"path\":\"/metrics\"}}"))
                .isFalse();
    }

    @Test
    void subjectAccessReviewChecksAnotherUser() {
        String pods = "\"resourceAttributes\":{\"verb\":\"get\",\"resource\":\"pods\",\"namespace\":\"n\"}}";
        assertThat(isAllowed("SubjectAccessReview", "{\"user\":\"bob\"," + pods))
                .isFalse();
        assertThat(isAllowed("LocalSubjectAccessReview", "{\"user\":\"alice\"," + pods))
                .isTrue();
    }

    @Test
    void accessReviewIncludesTheRbacReason() {
        assertThat(Json.text(evaluator
                        .evaluate(
                                newReview(
                                        "SelfSubjectAccessReview",
                                        "{\"nonResourceAttributes\":{\"verb\":\"get\",\"path\":\"/logs\"}}"),
                                ALICE,
                                "")
                        .path("status")))
                .isEqualTo("{\"allowed\":true,\"reason\":\"RBAC: allowed by ClusterRoleBinding \\\"alice\\\" of"
                        + " ClusterRole \\\"pods\\\" to User \\\"alice\\\"\"}");
    }

    @Test
    void selfSubjectRulesReviewListsTheCallersRules() {
        assertThat(Json.text(evaluator
                        .evaluate(newReview("SelfSubjectRulesReview", "{\"namespace\":\"n\"}"), ALICE, "")
                        .path("status")))
                .isEqualTo(
                        "{\"resourceRules\":[{\"verbs\":[\"get\"],\"apiGroups\":[\"\"],\"resources\":[\"pods\"]}],"
                                + "\"nonResourceRules\":[{\"verbs\":[\"get\"],\"nonResourceURLs\":[\"/logs\"]}],\"incomplete\":false}");
    }

    @Test
    void rejectsInvalidReviews() {
        assertThatThrownBy(() -> evaluator.evaluate(newReview("SubjectAccessReview", "{}"), ALICE, ""))
                .hasMessage(".authorization.k8s.io \"\" is invalid: [spec.resourceAttributes: Invalid value: null:"
                        + " exactly one of nonResourceAttributes or resourceAttributes must be specified, spec.user:"
                        + " Invalid value: \"\": at least one of user or group must be specified]");
        assertThatThrownBy(() -> evaluator.evaluate(
                        newReview(
                                "LocalSubjectAccessReview",
                                "{\"user\":\"u\",\"resourceAttributes\":{\"namespace\":\"m\"}}"),
                        ALICE,
                        "n"))
                .hasMessage(".authorization.k8s.io \"\" is invalid: spec.resourceAttributes.namespace: Invalid value:"
                        + " \"m\": must match metadata.namespace");
        ObjectNode named = newReview("SelfSubjectAccessReview", "{\"nonResourceAttributes\":{\"path\":\"/\"}}");
        named.withObjectProperty("metadata").put("name", "sent");
        assertThatThrownBy(() -> evaluator.evaluate(named, ALICE, ""))
                .hasMessage(
                        ".authorization.k8s.io \"\" is invalid: metadata: Invalid value: {\"name\":\"sent\"}: must be"
                                + " empty");
        assertThatThrownBy(() -> evaluator.evaluate(newReview("TokenReview", "{}"), ALICE, ""))
                .hasMessage("token is required for TokenReview in authentication");
        assertThatThrownBy(() -> evaluator.evaluate(newReview("SelfSubjectRulesReview", "{}"), ALICE, ""))
                .hasMessage("no namespace on request");
    }

    @Test
    void tokenReviewReturnsTheUser() {
        assertThat(Json.text(evaluator
                        .evaluate(newReview("TokenReview", "{\"token\":\"t\"}"), ALICE, "")
                        .path("status")))
                .isEqualTo("{\"authenticated\":true,\"user\":{\"username\":\"alice\",\"uid\":\"u-1\",\"groups\":["
                        + "\"developers\"]},\"audiences\":[\"https://kubernetes.default.svc\"]}");
        for (String spec : List.of("{\"token\":\"x\"}", "{\"token\":\"t\",\"audiences\":[\"somebody\"]}")) {
            assertThat(Json.text(evaluator
                            .evaluate(newReview("TokenReview", spec), ALICE, "")
                            .path("status")))
                    .isEqualTo("{\"user\":{},\"error\":\"invalid bearer token\"}");
        }
    }

    private boolean isAllowed(String kind, String spec) {
        return evaluator
                .evaluate(newReview(kind, spec), ALICE, "n")
                .path("status")
                .path("allowed")
                .booleanValue();
    }

    private static ObjectNode newReview(String kind, String spec) {
        ObjectNode review = Json.object().put("kind", kind).put("apiVersion", "v1");
        review.putObject("metadata");
        review.set("spec", Json.parse(spec));
        return review;
    }

    private static RoleAuthorizer authorizerAllowingAliceToGetPods() {
        RoleAuthorizer roles = new RoleAuthorizer();
        RoleRef pods = new RoleRef("", "pods");
        roles.role(
                pods,
                List.of(
                        new Rule(List.of("get"), List.of(""), List.of("pods"), List.of(), List.of()),
                        new Rule(List.of("get"), List.of(), List.of(), List.of(), List.of("/logs"))));
        roles.binding(new Binding("", "alice", pods, List.of(new Subject.Person("alice"))));
        return roles;
    }
}
