package io.davit.controllers.certificates;

import io.davit.operator.cache.Cache;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.pki.Pem;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestCondition;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Deletes CSRs that were issued, denied or failed an hour ago, that have been pending for a day, or whose certificate
 * has expired.
 */
public final class CsrCleanerController implements Controller {

    private static final Duration APPROVED_OR_DENIED_TTL = Duration.ofHours(1);
    private static final Duration PENDING_TTL = Duration.ofHours(24);

    @Override
    public String name() {
        return "certificatesigningrequest-cleaner-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<CertificateSigningRequest> requests = cluster.watch(CertificateSigningRequest.class);
        return key -> {
            Optional<CertificateSigningRequest> request =
                    requests.get(key).filter(found -> !found.isMarkedForDeletion());
            Optional<Instant> end = request.flatMap(CsrCleanerController::deletionTime);
            if (request.isEmpty() || end.isEmpty()) {
                return Result.done();
            }
            Duration left = Duration.between(cluster.now(), end.get());
            if (left.isPositive()) {
                return Result.requeueAfter(left);
            }
            cluster.api().deleteUnchanged(request.get(), DeletionPropagation.BACKGROUND);
            return Result.done();
        };
    }

    /**
     * Returns when to delete a CSR; empty if it is approved but not signed, because another signer may still sign it.
     */
    static Optional<Instant> deletionTime(CertificateSigningRequest request) {
        if (Csrs.conditions(request).isEmpty()) {
            return Optional.of(
                    Instant.parse(request.getMetadata().getCreationTimestamp()).plus(PENDING_TTL));
        }
        String conditionType = Csrs.isIssued(request) ? Csrs.APPROVED_CONDITION : Csrs.DENIED_CONDITION;
        Optional<Instant> decidedAt = Csrs.findTrueCondition(request, conditionType)
                .map(CertificateSigningRequestCondition::getLastUpdateTime)
                .map(time -> Instant.parse(time).plus(APPROVED_OR_DENIED_TTL));
        return Stream.of(decidedAt, certificateExpiry(request))
                .flatMap(Optional::stream)
                .min(Instant::compareTo);
    }

    private static Optional<Instant> certificateExpiry(CertificateSigningRequest request) {
        if (!Csrs.isIssued(request)) {
            return Optional.empty();
        }
        try {
            return Optional.of(Pem.certificates(Csrs.certificate(request))
                    .getFirst()
                    .getNotAfter()
                    .toInstant());
        } catch (GeneralSecurityException unreadable) {
            return Optional.empty();
        }
    }
}
