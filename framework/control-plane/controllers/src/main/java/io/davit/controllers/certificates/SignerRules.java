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

    static final String API_SERVER_CLIENT_SIGNER = "kubernetes.io/kube-apiserver-client";
    static final String KUBELET_CLIENT_SIGNER = "kubernetes.io/kube-apiserver-client-kubelet";
    static final String KUBELET_SERVING_SIGNER = "kubernetes.io/kubelet-serving";
    static final String LEGACY_UNKNOWN_SIGNER = "kubernetes.io/legacy-unknown";

    private static final Set<String> BUILT_IN_SIGNERS =
            Set.of(API_SERVER_CLIENT_SIGNER, KUBELET_CLIENT_SIGNER, KUBELET_SERVING_SIGNER, LEGACY_UNKNOWN_SIGNER);

    private static final String DIGITAL_SIGNATURE_USAGE = "digital signature";
    private static final String KEY_ENCIPHERMENT_USAGE = "key encipherment";
    private static final String CLIENT_AUTH_USAGE = "client auth";
    private static final String SERVER_AUTH_USAGE = "server auth";

    private SignerRules() {}

    /** Returns whether this is one of the built-in signers. */
    static boolean isBuiltIn(String signer) {
        return BUILT_IN_SIGNERS.contains(signer);
    }

    /** Returns why a built-in signer must not sign the request; empty if it may. */
    static String validate(String signer, SigningRequest request, Collection<String> usages) {
        return switch (signer) {
            case API_SERVER_CLIENT_SIGNER -> validateClient(usages);
            case KUBELET_CLIENT_SIGNER -> validateKubeletClient(request, usages);
            case KUBELET_SERVING_SIGNER -> validateKubeletServing(request, usages);
            default -> "";
        };
    }

    private static String validateClient(Collection<String> usages) {
        return usages.stream()
                .filter(usage -> !Set.of(DIGITAL_SIGNATURE_USAGE, KEY_ENCIPHERMENT_USAGE, CLIENT_AUTH_USAGE)
                        .contains(usage))
                .findFirst()
                .map(problem -> "invalid usage for client certificate: " + problem)
                .orElse(
                        usages.contains(CLIENT_AUTH_USAGE)
                                ? ""
                                : "missing required usage for client certificate: " + CLIENT_AUTH_USAGE);
    }

    private static String validateKubeletClient(SigningRequest request, Collection<String> usages) {
        if (lacksNodesOrganization(request)) {
            return "subject organization is not system:nodes";
        }
        for (NameKind kind : List.of(NameKind.DNS, NameKind.EMAIL, NameKind.ADDRESS, NameKind.URI)) {
            if (request.names().contains(kind)) {
                return notAllowedMessage(kind);
            }
        }
        String commonNameError = validateCommonName(request);
        return commonNameError.isEmpty() ? validateUsages(usages, CLIENT_AUTH_USAGE) : commonNameError;
    }

    private static String validateKubeletServing(SigningRequest request, Collection<String> usages) {
        if (lacksNodesOrganization(request)) {
            return "subject organization is not system:nodes";
        }
        if (!request.names().contains(NameKind.DNS) && !request.names().contains(NameKind.ADDRESS)) {
            return "DNS or IP subjectAltName is required";
        }
        for (NameKind kind : List.of(NameKind.EMAIL, NameKind.URI)) {
            if (request.names().contains(kind)) {
                return notAllowedMessage(kind);
            }
        }
        String problem = validateUsages(usages, SERVER_AUTH_USAGE);
        return problem.isEmpty() ? validateCommonName(request) : problem;
    }

    private static boolean lacksNodesOrganization(SigningRequest request) {
        return !request.organizations().equals(List.of("system:nodes"));
    }

    private static String validateCommonName(SigningRequest request) {
        return request.commonName().startsWith("system:node:")
                ? ""
                : "subject common name does not begin with system:node:";
    }

    private static String notAllowedMessage(NameKind kind) {
        String label = switch (kind) {
            case DNS -> "DNS";
            case EMAIL -> "Email";
            case ADDRESS -> "IP";
            case URI -> "URI";
        };
        return label + " subjectAltNames are not allowed";
    }

    /** Validates the key usages. Key encipherment is optional, because only RSA keys support it. */
    private static String validateUsages(Collection<String> usages, String purpose) {
        Set<String> requested = new HashSet<>(usages);
        requested.add(KEY_ENCIPHERMENT_USAGE);
        Set<String> desired = new TreeSet<>(Set.of(DIGITAL_SIGNATURE_USAGE, KEY_ENCIPHERMENT_USAGE, purpose));
        return requested.equals(desired) ? "" : "usages did not match [" + String.join(" ", desired) + "]";
    }
}
