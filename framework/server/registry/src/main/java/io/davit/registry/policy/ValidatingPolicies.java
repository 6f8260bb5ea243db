package io.davit.registry.policy;

import io.davit.model.error.ApiException;
import io.davit.model.error.Cause;
import io.davit.policy.BoundPolicy;
import io.davit.policy.ValidatingPolicy;
import io.davit.policy.ValidationResults;
import io.davit.rbac.Authorizer;
import io.davit.registry.admission.AdmissionPlugin;
import io.davit.registry.admission.Attributes;
import io.davit.registry.resource.Catalog;
import java.util.List;

/**
 * The admission plugin for ValidatingAdmissionPolicies.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/">Validating
 *     Admission Policy</a>
 */
public final class ValidatingPolicies implements AdmissionPlugin {

    private final Catalog catalog;
    private final Authorizer authorizer;
    private final CachingParamSource paramSource;
    private final PolicyIndex<ValidatingPolicy> policyIndex;

    public ValidatingPolicies(Catalog catalog, Authorizer authorizer) {
        this.catalog = catalog;
        this.authorizer = authorizer;
        this.paramSource = new CachingParamSource(catalog);
        this.policyIndex = PolicyResources.createIndex(
                catalog, "validatingadmissionpolicies", "validatingadmissionpolicybindings", ValidatingPolicy::of);
    }

    @Override
    public String name() {
        return "ValidatingAdmissionPolicy";
    }

    @Override
    public void validate(Attributes attributes) {
        if (attributes.isSystemRequest()) {
            return;
        }
        List<BoundPolicy<ValidatingPolicy>> bound =
                policyIndex.boundPolicies(attributes.target().groupResource());
        if (bound.isEmpty()) {
            return;
        }
        ValidationResults results = ValidationResults.evaluatePolicies(
                bound, new VersionedAdmissionRequest(attributes, catalog, authorizer), paramSource);
        results.warnings().forEach(each -> attributes.warn().accept(each.message()));
        results.annotations().forEach(each -> attributes.annotate().accept(each.key(), each.value()));
        if (!results.rejections().isEmpty()) {
            throw toApiException(attributes, results.rejections().getFirst());
        }
    }

    /** Only the first denial is reported. */
    private static ApiException toApiException(Attributes attributes, ValidationResults.Rejection first) {
        ApiException forbidden = attributes.forbidden(first.message());
        return new ApiException(
                first.reason(),
                forbidden.message(),
                forbidden.details().withCauses(List.of(new Cause("", first.message(), ""))));
    }
}
