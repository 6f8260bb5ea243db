package io.davit.admission.check;

import io.davit.admission.known.KnownObjects;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.mutation.MutatingPolicyChain;
import io.davit.admission.verdict.PolicyException;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.admission.verdict.PolicySet;
import io.davit.admission.verdict.Result;
import io.davit.admission.verdict.ReviewedRequest;
import io.davit.model.meta.Meta;
import io.davit.registry.extension.AdmissionRequest;
import io.davit.registry.extension.AdmissionStep;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Applies mutating policies in the API server as the webhook service does, with pod templates, lookups and exceptions. */
final class MutatingPolicyAdmissionStep implements AdmissionStep {

    private volatile @Nullable Config config;

    /** The policies, and what they read. */
    record Config(
            PolicySet policies,
            KnownObjects knownObjects,
            Function<String, ObjectNode> namespaces,
            MutatingPolicyChain.TypeResolver types) {}

    /** Returns whether a mutating policy needs more than the API server's own plugin, which can also convert objects. */
    static boolean isNeededFor(List<Manifest> manifests) {
        Set<String> excepted = manifests.stream()
                .filter(each -> each.kind().equals(PolicyException.KIND))
                .flatMap(each -> PolicyException.of(each).policies().stream())
                .collect(Collectors.toSet());
        return manifests.stream()
                .filter(each -> PolicyObjects.isKind(each.object(), PolicyObjects.MUTATING_KIND))
                .map(each -> Meta.of(each.object()))
                .anyMatch(policy -> excepted.contains(policy.name())
                        || policy.annotations().containsKey(PolicyObjects.POD_TEMPLATES_ANNOTATION)
                        || policy.annotations().containsKey(PolicyObjects.LOOKUPS_ANNOTATION));
    }

    /** @param newConfig null to mutate nothing */
    void configure(@Nullable Config newConfig) {
        config = newConfig;
    }

    boolean isConfigured() {
        return config != null;
    }

    @Override
    public void mutate(AdmissionRequest admissionRequest) {
        Config current = config;
        if (current == null) {
            return;
        }
        ReviewedRequest request = ReviewedRequest.forCreate(
                admissionRequest.resource(), admissionRequest.object().deepCopy(), current.namespaces());
        for (Result result :
                MutatingPolicyChain.apply(current.policies(), request, current.knownObjects(), current.types())) {
            if (result.outcome() == Result.Outcome.DENY) {
                throw admissionRequest.forbidden(String.join("; ", result.messages()) + " (" + result.policy() + ")");
            }
        }
        admissionRequest.object().removeAll().setAll(Objects.requireNonNull(request.object(request.objectVersion())));
    }
}
