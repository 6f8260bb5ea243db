package io.davit.controllers.certificates;

import io.davit.operator.cache.Cache;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.pki.PkiException;
import io.davit.pki.SigningRequest;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestConditionBuilder;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestSpec;
import io.fabric8.kubernetes.client.KubernetesClient;

/**
 * Approves CSRs for kubelet client certificates if the requester is allowed to {@code create} {@code
 * certificatesigningrequests/nodeclient}, or {@code …/selfnodeclient} for its own certificate.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/kubelet-tls-bootstrapping/#approval">TLS
 *     bootstrapping</a>
 */
public final class CsrApprovingController implements Controller {

    @Override
    public String name() {
        return "certificatesigningrequest-approving-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<CertificateSigningRequest> requests = cluster.watch(CertificateSigningRequest.class);
        return key -> {
            requests.get(key)
                    .filter(CsrApprovingController::isPending)
                    .filter(CsrApprovingController::isKubeletClientCsr)
                    .ifPresent(request -> approveIfAuthorized(cluster.client(), request));
            return Result.done();
        };
    }

    private static boolean isPending(CertificateSigningRequest request) {
        return !request.isMarkedForDeletion()
                && Csrs.findTrueCondition(request, Csrs.APPROVED_CONDITION).isEmpty()
                && Csrs.findTrueCondition(request, Csrs.DENIED_CONDITION).isEmpty();
    }

    private static boolean isKubeletClientCsr(CertificateSigningRequest request) {
        CertificateSigningRequestSpec spec = request.getSpec();
        if (!spec.getSignerName().equals(SignerRules.KUBELET_CLIENT_SIGNER)) {
            return false;
        }
        try {
            return SignerRules.validate(spec.getSignerName(), Csrs.parseRequest(request), spec.getUsages())
                    .isEmpty();
        } catch (PkiException unreadable) {
            return false;
        }
    }

    private static void approveIfAuthorized(KubernetesClient client, CertificateSigningRequest request) {
        SigningRequest content = Csrs.parseRequest(request);
        boolean isSelfRequest = content.commonName().equals(request.getSpec().getUsername());
        if (isSelfRequest && isAuthorized(client, request, "selfnodeclient")) {
            approve(client, request, "Auto approving self kubelet client certificate after SubjectAccessReview.");
        } else if (isAuthorized(client, request, "nodeclient")) {
            approve(client, request, "Auto approving kubelet client certificate after SubjectAccessReview.");
        }
    }

    private static boolean isAuthorized(
            KubernetesClient client, CertificateSigningRequest request, String subresource) {
        CertificateSigningRequestSpec spec = request.getSpec();
        SubjectAccessReview review = client.authorization()
                .v1()
                .subjectAccessReview()
                .create(new SubjectAccessReviewBuilder()
                        .withNewSpec()
                        .withUser(spec.getUsername())
                        .withUid(spec.getUid())
                        .withGroups(spec.getGroups())
                        .withExtra(spec.getExtra())
                        .withNewResourceAttributes()
                        .withGroup("certificates.k8s.io")
                        .withVersion("*")
                        .withResource("certificatesigningrequests")
                        .withSubresource(subresource)
                        .withVerb("create")
                        .endResourceAttributes()
                        .endSpec()
                        .build());
        return Boolean.TRUE.equals(review.getStatus().getAllowed());
    }

    private static void approve(KubernetesClient client, CertificateSigningRequest request, String message) {
        client.certificates()
                .v1()
                .certificateSigningRequests()
                .withName(request.getMetadata().getName())
                .approve(new CertificateSigningRequestConditionBuilder()
                        .withType(Csrs.APPROVED_CONDITION)
                        .withStatus("True")
                        .withReason("AutoApproved")
                        .withMessage(message)
                        .build());
    }
}
