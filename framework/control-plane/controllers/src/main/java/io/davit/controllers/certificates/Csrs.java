package io.davit.controllers.certificates;

import io.davit.pki.SigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestCondition;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** Reads the fields of CertificateSigningRequests. */
final class Csrs {

    static final String APPROVED_CONDITION = "Approved";
    static final String DENIED_CONDITION = "Denied";
    static final String FAILED_CONDITION = "Failed";

    private Csrs() {}

    /** Returns the condition of a type if its status is true. */
    static Optional<CertificateSigningRequestCondition> findTrueCondition(
            CertificateSigningRequest request, String type) {
        return conditions(request).stream()
                .filter(each -> each.getType().equals(type) && each.getStatus().equals("True"))
                .findFirst();
    }

    static List<CertificateSigningRequestCondition> conditions(CertificateSigningRequest request) {
        return request.getStatus() == null || request.getStatus().getConditions() == null
                ? List.of()
                : request.getStatus().getConditions();
    }

    /** Returns the PEM-encoded certificate; empty if none has been issued. */
    static byte[] certificate(CertificateSigningRequest request) {
        String issued = request.getStatus() == null ? null : request.getStatus().getCertificate();
        return issued == null ? new byte[0] : Base64.getDecoder().decode(issued);
    }

    static boolean isIssued(CertificateSigningRequest request) {
        return certificate(request).length > 0;
    }

    /**
     * @throws io.davit.pki.PkiException if the request cannot be parsed
     */
    static SigningRequest parseRequest(CertificateSigningRequest request) {
        return SigningRequest.fromPem(
                Base64.getDecoder().decode(request.getSpec().getRequest()));
    }
}
