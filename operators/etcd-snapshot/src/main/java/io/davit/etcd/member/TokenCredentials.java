package io.davit.etcd.member;

import io.grpc.CallCredentials;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/** Attaches a user's latest authentication token to each request. */
final class TokenCredentials extends CallCredentials {

    private static final Metadata.Key<String> TOKEN_HEADER = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private volatile String currentToken = "";

    /** @param token empty for none */
    void setToken(String token) {
        currentToken = token;
    }

    @Override
    public void applyRequestMetadata(RequestInfo request, Executor executor, MetadataApplier applier) {
        Metadata headers = new Metadata();
        String token = currentToken;
        if (!token.isEmpty()) {
            headers.put(TOKEN_HEADER, token);
        }
        applier.apply(headers);
    }

    /**
     * Returns whether etcd rejected a request's credentials. This matches on the message, because the status codes
     * differ by release and method.
     */
    static boolean isAuthFailure(Status status) {
        return Stream.of(
                        "invalid auth token",
                        "user name is empty",
                        "permission denied",
                        "authentication failed",
                        "revision of auth store is old",
                        "revision in header is old")
                .anyMatch(String.valueOf(status.getDescription())::contains);
    }
}
