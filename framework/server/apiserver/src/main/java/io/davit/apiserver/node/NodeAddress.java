package io.davit.apiserver.node;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Where a node's agent answers, as the Node tells.
 *
 * @param host a name or an address
 * @param fingerprint the SHA-256 of the certificate that it shows, in hexadecimal; empty if the node does not say
 */
public record NodeAddress(String host, int port, String fingerprint) {

    private static final String CERTIFICATE = "davit.io/kubelet-certificate";

    /** Names first that only the cluster knows, since they are made for this. */
    private static final List<String> TYPES =
            List.of("InternalDNS", "InternalIP", "ExternalDNS", "ExternalIP", "Hostname");

    private static final int USUAL_PORT = 10_250;
    private static final String LOCAL = "localhost";

    /** Its host is empty if the node has no address. */
    public static NodeAddress of(ObjectNode node) {
        JsonNode status = node.path("status");
        int port = status.path("daemonEndpoints")
                .path("kubeletEndpoint")
                .path("Port")
                .asInt(0);
        String fingerprint =
                node.path("metadata").path("annotations").path(CERTIFICATE).asString("");
        return new NodeAddress(host(status.path("addresses")), port == 0 ? USUAL_PORT : port, fingerprint);
    }

    private static String host(JsonNode addresses) {
        for (String type : TYPES) {
            for (JsonNode address : addresses) {
                if (address.path("type").asString("").equals(type)) {
                    return address.path("address").asString("");
                }
            }
        }
        return "";
    }

    /** For a connection. Names under {@code localhost} are this machine, which resolvers need not know (RFC 6761). */
    InetSocketAddress socket() {
        try {
            if (host.equals(LOCAL) || host.endsWith("." + LOCAL)) {
                return new InetSocketAddress(InetAddress.getByAddress(host, new byte[] {127, 0, 0, 1}), port);
            }
            byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
            return address == null
                    ? InetSocketAddress.createUnresolved(host, port)
                    : new InetSocketAddress(InetAddress.getByAddress(address), port);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("addresses of these lengths are known", e);
        }
    }

    /** As messages name it, and as the head of a request does. */
    String authority() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
