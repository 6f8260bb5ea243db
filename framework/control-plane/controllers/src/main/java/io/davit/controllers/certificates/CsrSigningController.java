package io.davit.controllers.certificates;

import io.davit.operator.cache.Cache;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.pki.Pem;
import io.davit.pki.PkiException;
import io.davit.pki.Signer;
import io.davit.pki.SigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestBuilder;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestSpec;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Signs approved CSRs for the built-in Kubernetes signers. A request that its signer does not permit gets the {@code
 * Failed} condition.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/certificate-signing-requests/">Certificate
 *     Signing Requests</a>
 */
public final class CsrSigningController implements Controller {

    private static final Duration MAX_DURATION = Duration.ofDays(365);
    private static final Duration MIN_DURATION = Duration.ofMinutes(10);

    /**
     * Certificates are backdated by five minutes. Unless they are shorter-lived than this, they also expire five
     * minutes early.
     */
    private static final Duration SHORT_LIVED_THRESHOLD = Duration.ofHours(8);

    private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

    private final @Nullable Signer signer;

    /**
     * @param signer the CA that the API server trusts; without one nothing is signed, as in kube-controller-manager
     *     without {@code --cluster-signing-cert-file}
     */
    public CsrSigningController(@Nullable Signer signer) {
        this.signer = signer;
    }

    /** Returns the controllers with the signing controller configured to use this CA. */
    public static List<Controller> withSigner(Signer signer, List<Controller> controllers) {
        return controllers.stream()
                .map(each -> each instanceof CsrSigningController ? new CsrSigningController(signer) : each)
                .toList();
    }

    @Override
    public String name() {
        return "certificatesigningrequest-signing-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        if (signer == null) {
            return key -> Result.done();
        }
        Signer ca = signer;
        Cache<CertificateSigningRequest> requests = cluster.watch(CertificateSigningRequest.class);
        return key -> {
            requests.get(key)
                    .filter(CsrSigningController::needsSigning)
                    .ifPresent(request -> cluster.client()
                            .resource(signOrMarkFailed(request, ca, cluster.now()))
                            .updateStatus());
            return Result.done();
        };
    }

    private static boolean needsSigning(CertificateSigningRequest request) {
        return SignerRules.isBuiltIn(request.getSpec().getSignerName())
                && !request.isMarkedForDeletion()
                && !Csrs.isIssued(request)
                && Csrs.findTrueCondition(request, Csrs.APPROVED_CONDITION).isPresent()
                && Csrs.findTrueCondition(request, Csrs.FAILED_CONDITION).isEmpty();
    }

    private static CertificateSigningRequest signOrMarkFailed(
            CertificateSigningRequest request, Signer signer, Instant now) {
        CertificateSigningRequestSpec spec = request.getSpec();
        try {
            SigningRequest content = Csrs.parseRequest(request);
            String problem = SignerRules.validate(spec.getSignerName(), content, spec.getUsages());
            return problem.isEmpty()
                    ? withCertificate(
                            request,
                            Pem.certificates(List.of(signer.sign(
                                    content, spec.getUsages(), certificateValidity(spec.getExpirationSeconds()), now))))
                    : withFailure(request, problem);
        } catch (PkiException e) {
            return withFailure(request, e.getMessage());
        }
    }

    /** Returns the time from now until the certificate expires. */
    static Duration certificateValidity(@Nullable Integer seconds) {
        Duration requested = seconds == null ? MAX_DURATION : Duration.ofSeconds(seconds);
        Duration validity = requested.compareTo(MAX_DURATION) > 0
                ? MAX_DURATION
                : requested.compareTo(MIN_DURATION) < 0 ? MIN_DURATION : requested;
        return validity.compareTo(SHORT_LIVED_THRESHOLD) < 0 ? validity : validity.minus(CLOCK_SKEW);
    }

    private static CertificateSigningRequest withCertificate(CertificateSigningRequest request, String pem) {
        return new CertificateSigningRequestBuilder(request)
                .editStatus()
                .withCertificate(Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.US_ASCII)))
                .endStatus()
                .build();
    }

    private static CertificateSigningRequest withFailure(CertificateSigningRequest request, @Nullable String reason) {
        return new CertificateSigningRequestBuilder(request)
                .editStatus()
                .addNewCondition()
                .withType(Csrs.FAILED_CONDITION)
                .withStatus("True")
                .withReason("SignerValidationFailure")
                .withMessage(reason)
                .endCondition()
                .endStatus()
                .build();
    }
}
