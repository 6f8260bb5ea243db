package io.davit.bench;

import io.davit.pki.Credential;
import org.jspecify.annotations.Nullable;

/**
 * The client's credentials and trusted CAs.
 *
 * @param token a bearer token; empty for none
 * @param certificate the client certificate; null for none
 * @param caData the PEM certificates to trust; null trusts any server
 */
public record ClientCredentials(
        String token,
        @Nullable Credential certificate,
        @Nullable String caData) {}
