package io.davit.controllers.certificates;

import io.davit.pki.SigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestCondition;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** What a CertificateSigningRequest says. */
final class Requests {

    static final String APPROVED = "Approved";
    static final String DENIED = "Denied";
    static final String FAILED = "Failed";

    private Requests() {}

    /** The condition that is there and true. */
    static Optional<CertificateSigningRequestCondition> condition(CertificateSigningRequest request, String type) {
        return conditions(request).stream()
                .filter(each -> each.getType().equals(type) && each.getStatus().equals("True"))
                .findFirst();
    }

    static List<CertificateSigningRequestCondition> conditions(CertificateSigningRequest request) {
        return request.getStatus() == null || request.getStatus().getConditions() == null
                ? List.of()
                : request.getStatus().getConditions();
    }

    /** The certificate as PEM; nothing while none was issued. */
    static byte[] certificate(CertificateSigningRequest request) {
        String issued = request.getStatus() == null ? null : request.getStatus().getCertificate();
        return issued == null ? new byte[0] : Base64.getDecoder().decode(issued);
    }

    static boolean isIssued(CertificateSigningRequest request) {
        return certificate(request).length > 0;
    }

    /** @throws io.davit.pki.PkiException when it cannot be read */
    static SigningRequest content(CertificateSigningRequest request) {
        return SigningRequest.fromPem(
                Base64.getDecoder().decode(request.getSpec().getRequest()));
    }
}
