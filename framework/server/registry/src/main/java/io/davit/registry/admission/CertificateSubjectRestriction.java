package io.davit.registry.admission;

import io.davit.builtin.certificates.CertificateSubject;
import tools.jackson.databind.node.ObjectNode;

/**
 * Rejects requests for client certificates in the {@code system:masters} group.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#certificatesubjectrestriction">CertificateSubjectRestriction</a>
 */
public final class CertificateSubjectRestriction implements AdmissionPlugin {

    private static final String CLIENT_SIGNER_NAME = "kubernetes.io/kube-apiserver-client";

    @Override
    public String name() {
        return "CertificateSubjectRestriction";
    }

    @Override
    public void validate(Attributes attributes) {
        ObjectNode request = attributes.object();
        if (attributes.operation() != Operation.CREATE
                || request == null
                || !attributes.matchesResource("certificates.k8s.io", "certificatesigningrequests")
                || !request.path("spec").path("signerName").asString("").equals(CLIENT_SIGNER_NAME)) {
            return;
        }
        if (CertificateSubject.parseOrganizations(
                        request.path("spec").path("request").asString(""))
                .contains("system:masters")) {
            throw attributes.forbidden(
                    "use of " + CLIENT_SIGNER_NAME + " signer with system:masters group is not allowed");
        }
    }
}
