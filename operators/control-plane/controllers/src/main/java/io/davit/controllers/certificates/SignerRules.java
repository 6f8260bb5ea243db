package io.davit.controllers.certificates;

import io.davit.pki.SigningRequest;
import io.davit.pki.SigningRequest.NameKind;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Validates CSRs against the rules of the built-in signers, with kube-controller-manager's messages.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/certificate-signing-requests/#kubernetes-signers">Kubernetes
 *     signers</a>
 */
final class SignerRules {

    static final String CLIENT = "kubernetes.io/kube-apiserver-client";
    static final String KUBELET_CLIENT = "kubernetes.io/kube-apiserver-client-kubelet";
    static final String KUBELET_SERVING = "kubernetes.io/kubelet-serving";
    static final String LEGACY = "kubernetes.io/legacy-unknown";

    private static final Set<String> SIGNERS = Set.of(CLIENT, KUBELET_CLIENT, KUBELET_SERVING, LEGACY);

    private static final String SIGNATURE = "digital signature";
    private static final String ENCIPHERMENT = "key encipherment";
    private static final String CLIENT_AUTH = "client auth";
    private static final String SERVER_AUTH = "server auth";

    private SignerRules() {}

    /** Returns whether this is one of the built-in signers. */
    static boolean isBuiltIn(String signer) {
        return SIGNERS.contains(signer);
    }

    /** Returns why a built-in signer must not sign the request; empty if it may. */
    static String problem(String signer, SigningRequest request, Collection<String> usages) {
        return switch (signer) {
            case CLIENT -> ofClient(usages);
            case KUBELET_CLIENT -> ofKubeletClient(request, usages);
            case KUBELET_SERVING -> ofKubeletServing(request, usages);
            default -> "";
        };
    }

    private static String ofClient(Collection<String> usages) {
        return usages.stream()
                .filter(usage -> !Set.of(SIGNATURE, ENCIPHERMENT, CLIENT_AUTH).contains(usage))
                .findFirst()
                .map(problem -> "invalid usage for client certificate: " + problem)
                .orElse(
                        usages.contains(CLIENT_AUTH)
                                ? ""
                                : "missing required usage for client certificate: " + CLIENT_AUTH);
    }

    private static String ofKubeletClient(SigningRequest request, Collection<String> usages) {
        if (isNoNode(request)) {
            return "subject organization is not system:nodes";
        }
        for (NameKind kind : List.of(NameKind.DNS, NameKind.EMAIL, NameKind.ADDRESS, NameKind.URI)) {
            if (request.names().contains(kind)) {
                return notAllowed(kind);
            }
        }
        String unnamed = ofName(request);
        return unnamed.isEmpty() ? ofUsages(usages, CLIENT_AUTH) : unnamed;
    }

    private static String ofKubeletServing(SigningRequest request, Collection<String> usages) {
        if (isNoNode(request)) {
            return "subject organization is not system:nodes";
        }
        if (!request.names().contains(NameKind.DNS) && !request.names().contains(NameKind.ADDRESS)) {
            return "DNS or IP subjectAltName is required";
        }
        for (NameKind kind : List.of(NameKind.EMAIL, NameKind.URI)) {
            if (request.names().contains(kind)) {
                return notAllowed(kind);
            }
        }
        String problem = ofUsages(usages, SERVER_AUTH);
        return problem.isEmpty() ? ofName(request) : problem;
    }

    private static boolean isNoNode(SigningRequest request) {
        return !request.organizations().equals(List.of("system:nodes"));
    }

    private static String ofName(SigningRequest request) {
        return request.commonName().startsWith("system:node:")
                ? ""
                : "subject common name does not begin with system:node:";
    }

    private static String notAllowed(NameKind kind) {
        String label = switch (kind) {
            case DNS -> "DNS";
            case EMAIL -> "Email";
            case ADDRESS -> "IP";
            case URI -> "URI";
        };
        return label + " subjectAltNames are not allowed";
    }

    /** Validates the key usages. Key encipherment is optional, because only RSA keys support it. */
    private static String ofUsages(Collection<String> usages, String purpose) {
        Set<String> requested = new HashSet<>(usages);
        requested.add(ENCIPHERMENT);
        Set<String> desired = new TreeSet<>(Set.of(SIGNATURE, ENCIPHERMENT, purpose));
        return requested.equals(desired) ? "" : "usages did not match [" + String.join(" ", desired) + "]";
    }
}
