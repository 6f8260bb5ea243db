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

    private static final Duration LONGEST = Duration.ofDays(365);
    private static final Duration SHORTEST = Duration.ofMinutes(10);

    /**
     * Certificates are backdated by five minutes. Unless they are shorter-lived than this, they also expire five
     * minutes early.
     */
    private static final Duration SHORT = Duration.ofHours(8);

    private static final Duration CLOCK_LAG = Duration.ofMinutes(5);

    private final @Nullable Signer signer;

    /**
     * @param signer the CA that the API server trusts; without one nothing is signed, as in kube-controller-manager
     *     without {@code --cluster-signing-cert-file}
     */
    public CsrSigningController(@Nullable Signer signer) {
        this.signer = signer;
    }

    /** Returns the controllers with the signing controller configured to use this CA. */
    public static List<Controller> by(Signer signer, List<Controller> controllers) {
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
        Signer authority = signer;
        Cache<CertificateSigningRequest> requests = cluster.watch(CertificateSigningRequest.class);
        return key -> {
            requests.get(key)
                    .filter(CsrSigningController::isDue)
                    .ifPresent(request -> cluster.client()
                            .resource(answered(request, authority, cluster.now()))
                            .updateStatus());
            return Result.done();
        };
    }

    private static boolean isDue(CertificateSigningRequest request) {
        return SignerRules.isKnown(request.getSpec().getSignerName())
                && !request.isMarkedForDeletion()
                && !Csrs.isIssued(request)
                && Csrs.condition(request, Csrs.APPROVED).isPresent()
                && Csrs.condition(request, Csrs.FAILED).isEmpty();
    }

    private static CertificateSigningRequest answered(CertificateSigningRequest request, Signer signer, Instant now) {
        CertificateSigningRequestSpec spec = request.getSpec();
        try {
            SigningRequest content = Csrs.content(request);
            String problem = SignerRules.problem(spec.getSignerName(), content, spec.getUsages());
            return problem.isEmpty()
                    ? issued(
                            request,
                            Pem.certificates(List.of(
                                    signer.sign(content, spec.getUsages(), life(spec.getExpirationSeconds()), now))))
                    : failed(request, problem);
        } catch (PkiException e) {
            return failed(request, e.getMessage());
        }
    }

    /** Returns the time from now until the certificate expires. */
    static Duration life(@Nullable Integer seconds) {
        Duration asked = seconds == null ? LONGEST : Duration.ofSeconds(seconds);
        Duration life = asked.compareTo(LONGEST) > 0 ? LONGEST : asked.compareTo(SHORTEST) < 0 ? SHORTEST : asked;
        return life.compareTo(SHORT) < 0 ? life : life.minus(CLOCK_LAG);
    }

    private static CertificateSigningRequest issued(CertificateSigningRequest request, String pem) {
        return new CertificateSigningRequestBuilder(request)
                .editStatus()
                .withCertificate(Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.US_ASCII)))
                .endStatus()
                .build();
    }

    private static CertificateSigningRequest failed(CertificateSigningRequest request, @Nullable String why) {
        return new CertificateSigningRequestBuilder(request)
                .editStatus()
                .addNewCondition()
                .withType(Csrs.FAILED)
                .withStatus("True")
                .withReason("SignerValidationFailure")
                .withMessage(why)
                .endCondition()
                .endStatus()
                .build();
    }
}
