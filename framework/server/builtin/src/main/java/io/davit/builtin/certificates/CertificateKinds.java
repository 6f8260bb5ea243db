package io.davit.builtin.certificates;

import io.davit.builtin.kind.BuiltInKind;
import java.time.Clock;
import java.util.List;

/** Declares CertificateSigningRequest. */
public final class CertificateKinds {

    private CertificateKinds() {}

    public static List<BuiltInKind> all() {
        return List.of(
                BuiltInKind.of("certificates.k8s.io/v1", "CertificateSigningRequest", "certificatesigningrequests")
                        .shortNames("csr")
                        .subresource("approval")
                        .subresource("status")
                        .selectableFields("spec.signerName")
                        .columns(CertificateColumns::forSigningRequests)
                        .fullMetadataChecks(1)
                        .finalizerChecks(2)
                        .withStrategy(new CertificateRequestStrategy(Clock.systemUTC())));
    }
}
