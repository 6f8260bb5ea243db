package io.davit.operator.runtime.kubeconfig;

import io.fabric8.kubernetes.client.utils.HttpClientUtils;

/**
 * The credentials of a kubeconfig's user at one time. Those that the user lacks are empty.
 *
 * @param certificatePem the client certificate chain as PEM
 * @param privateKeyPem the private key as PEM
 */
public record UserCredentials(
        String token, String username, String password, String certificatePem, String privateKeyPem) {

    /** Returns the value of the {@code Authorization} header, or an empty string. */
    public String authorizationHeader() {
        if (!token.isEmpty()) {
            return "Bearer " + token;
        }
        return username.isEmpty() && password.isEmpty() ? "" : HttpClientUtils.basicCredentials(username, password);
    }

    /** An HTTP client would reject such a token with an exception that quotes it. */
    boolean hasInvalidToken() {
        return token.chars().anyMatch(Character::isISOControl);
    }

    boolean isEmpty() {
        return authorizationHeader().isEmpty() && certificatePem.isEmpty();
    }

    @Override
    public String toString() {
        return "UserCredentials[redacted]";
    }
}
