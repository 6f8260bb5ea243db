package io.davit.balancer.http;

import io.davit.network.ingress.Request;
import io.davit.pki.Credential;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;

/** Says what becomes of requests. Its methods may block. */
public interface Routes {

    /** What becomes of a request. */
    sealed interface Destination permits Refusal, Backend {}

    /** It is answered here. */
    record Refusal(int code, String because) implements Destination {}

    /**
     * It is handed on.
     *
     * @param address for one connection
     * @param path that is asked for there
     */
    record Backend(InetSocketAddress address, String path) implements Destination {}

    /** @param client its address */
    Destination of(String client, Request request) throws IOException;

    /** The certificate that a host shows. Without one, clients get one that they don't trust. */
    Optional<Credential> certificate(String host);
}
