package io.davit.loadbalancer.http;

import io.davit.network.ingress.Request;
import io.davit.pki.Credential;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;

/** Routes HTTP requests. Its methods may block. */
public interface HttpRouter {

    /** The result of routing a request. */
    sealed interface Destination permits Rejection, HttpsRedirect, Backend {}

    /** The client is sent to the same URL with HTTPS. */
    record HttpsRedirect() implements Destination {}

    /** The request gets an error response from this server. */
    record Rejection(int statusCode, String reason) implements Destination {}

    /**
     * The request is proxied.
     *
     * @param address the backend address, valid for one connection
     * @param path the path to request from the backend
     */
    record Backend(InetSocketAddress address, String path) implements Destination {}

    /**
     * Routes a request.
     *
     * @param clientIp the client's address
     */
    Destination route(String clientIp, Request request) throws IOException;

    /** Returns the certificate for a host. Without one, clients get an untrusted default certificate. */
    Optional<Credential> findCertificate(String host);
}
