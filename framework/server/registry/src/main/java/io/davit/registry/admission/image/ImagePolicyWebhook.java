package io.davit.registry.admission.image;

import io.davit.model.GroupResource;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.registry.admission.AdmissionPlugin;
import io.davit.registry.admission.Attributes;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Rejects pods whose images a backend denies. Disabled by default. {@code ImagePolicyWebhookClient} in the API server calls the
 * backend.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#imagepolicywebhook">ImagePolicyWebhook</a>
 */
public final class ImagePolicyWebhook implements AdmissionPlugin {

    private static final GroupResource PODS_RESOURCE = new GroupResource("", "pods");
    private static final String EPHEMERAL_CONTAINERS_SUBRESOURCE = "ephemeralcontainers";
    private static final String AUDIT_ANNOTATION_PREFIX = "imagepolicywebhook.image-policy.k8s.io/";

    /** Pod annotations whose keys contain this are sent to the backend. */
    private static final String FORWARDED_ANNOTATION_INFIX = ".image-policy.k8s.io/";

    private static final Duration REVIEW_TIMEOUT = Duration.ofSeconds(30);

    private final ImagePolicy policy;

    public ImagePolicyWebhook(ImagePolicy policy) {
        this.policy = policy;
    }

    @Override
    public String name() {
        return "ImagePolicyWebhook";
    }

    @Override
    public boolean isOnByDefault() {
        return false;
    }

    @Override
    public void validate(Attributes attributes) {
        ObjectNode pod = attributes.object();
        String subresource = attributes.target().subresource();
        if (pod == null
                || !attributes.target().groupResource().equals(PODS_RESOURCE)
                || !(subresource.isEmpty() || subresource.equals(EPHEMERAL_CONTAINERS_SUBRESOURCE))) {
            return;
        }
        ImagePolicy.Verdict verdict = policy.judge(
                buildImageReviewSpec(attributes, pod, subresource),
                attributes.deadline().remaining(REVIEW_TIMEOUT));
        // a client must not be able to trigger fail-open with a short timeout
        attributes.deadline().throwIfExpired();
        verdict.auditAnnotations()
                .forEach((key, text) -> attributes.annotate().accept(AUDIT_ANNOTATION_PREFIX + key, text));
        if (!verdict.rejection().isEmpty()) {
            throw attributes.forbidden(verdict.rejection());
        }
    }

    private static ObjectNode buildImageReviewSpec(Attributes attributes, ObjectNode pod, String subresource) {
        ObjectNode spec = Json.object();
        ArrayNode containers = spec.putArray("containers");
        for (String list :
                subresource.isEmpty() ? List.of("containers", "initContainers") : List.of("ephemeralContainers")) {
            pod.path("spec")
                    .path(list)
                    .forEach(each -> containers
                            .addObject()
                            .put("image", each.path("image").asString("")));
        }
        ObjectNode annotations = Json.object();
        Meta.of(pod).annotations().forEach((key, value) -> {
            if (key.contains(FORWARDED_ANNOTATION_INFIX)) {
                annotations.put(key, value);
            }
        });
        if (!annotations.isEmpty()) {
            spec.set("annotations", annotations);
        }
        return spec.put("namespace", attributes.target().namespace());
    }
}
