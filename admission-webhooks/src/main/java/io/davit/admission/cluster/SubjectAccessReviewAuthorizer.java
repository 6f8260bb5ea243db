package io.davit.admission.cluster;

import io.davit.cel.Authorizer;
import io.davit.model.json.Json;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewStatus;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.node.ObjectNode;

/**
 * Implements the CEL {@code authorizer} variable with SubjectAccessReviews.
 *
 * @param user the {@code userInfo} of an AdmissionReview
 */
public record SubjectAccessReviewAuthorizer(ClusterClient api, ObjectNode user) implements Authorizer {

    private static final String PATH = "/apis/authorization.k8s.io/v1/subjectaccessreviews";

    @Override
    public Decision authorize(Attributes attributes) {
        ObjectNode review =
                Json.object().put("apiVersion", "authorization.k8s.io/v1").put("kind", "SubjectAccessReview");
        ObjectNode spec = review.putObject("spec");
        spec.setAll(user);
        spec.set("user", spec.remove("username"));
        switch (attributes) {
            case Path path ->
                spec.putObject("nonResourceAttributes").put("path", path.path()).put("verb", path.verb());
            case Resource resource -> writeResourceAttributes(resource, spec.putObject("resourceAttributes"));
        }
        try {
            SubjectAccessReviewStatus status = api.send(
                            "POST",
                            PATH,
                            "application/json",
                            Json.mapper().convertValue(review, Map.class),
                            SubjectAccessReview.class)
                    .getStatus();
            return new Decision(
                    Boolean.TRUE.equals(status.getAllowed()),
                    Objects.requireNonNullElse(status.getReason(), ""),
                    status.getEvaluationError());
        } catch (KubernetesClientException e) {
            return new Decision(false, "", e.getMessage());
        }
    }

    private static void writeResourceAttributes(Resource resource, ObjectNode attributes) {
        attributes
                .put("verb", resource.verb())
                .put("group", resource.group())
                .put("version", "*")
                .put("resource", resource.resource())
                .put("subresource", resource.subresource())
                .put("namespace", resource.namespace())
                .put("name", resource.name());
        if (!resource.fieldSelector().isEmpty()) {
            attributes.putObject("fieldSelector").put("rawSelector", resource.fieldSelector());
        }
        if (!resource.labelSelector().isEmpty()) {
            attributes.putObject("labelSelector").put("rawSelector", resource.labelSelector());
        }
    }

    @Override
    public Authorizer forServiceAccount(String namespace, String name) {
        ObjectNode account = Json.object().put("username", "system:serviceaccount:" + namespace + ":" + name);
        account.putArray("groups").add("system:serviceaccounts").add("system:serviceaccounts:" + namespace);
        return new SubjectAccessReviewAuthorizer(api, account);
    }
}
