package io.davit.bench;

import io.davit.pki.Credential;
import org.jspecify.annotations.Nullable;

/**
 * How a client signs in at a server, and checks that server.
 *
 * @param token a bearer token; empty for none
 * @param certificate the client's; null for none
 * @param authority the PEM certificates to trust; null trusts any server
 */
public record Login(
        String token,
        @Nullable Credential certificate,
        @Nullable String authority) {}
