package io.davit.apiserver.node;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The address of a node's agent, as published in the Node.
 *
 * @param host a host name or IP address
 * @param certificateFingerprint the hexadecimal SHA-256 of its serving certificate; empty if the Node does not publish it
 */
public record NodeAddress(String host, int port, String certificateFingerprint) {

    private static final String CERTIFICATE_ANNOTATION = "davit.io/kubelet-certificate";

    /** The address types in order of preference, internal ones first. */
    private static final List<String> PREFERRED_ADDRESS_TYPES =
            List.of("InternalDNS", "InternalIP", "ExternalDNS", "ExternalIP", "Hostname");

    private static final int DEFAULT_PORT = 10_250;
    private static final String LOCALHOST = "localhost";

    /** Reads the address of a Node. The host is empty if it has none. */
    public static NodeAddress of(ObjectNode node) {
        JsonNode status = node.path("status");
        int port = status.path("daemonEndpoints")
                .path("kubeletEndpoint")
                .path("Port")
                .asInt(0);
        String fingerprint = node.path("metadata")
                .path("annotations")
                .path(CERTIFICATE_ANNOTATION)
                .asString("");
        return new NodeAddress(
                findPreferredHost(status.path("addresses")), port == 0 ? DEFAULT_PORT : port, fingerprint);
    }

    private static String findPreferredHost(JsonNode addresses) {
        for (String type : PREFERRED_ADDRESS_TYPES) {
            for (JsonNode address : addresses) {
                if (address.path("type").asString("").equals(type)) {
                    return address.path("address").asString("");
                }
            }
        }
        return "";
    }

    /**
     * Returns the socket address. Names under {@code localhost} map to loopback, which resolvers are not required to do
     * (RFC 6761).
     */
    InetSocketAddress socketAddress() {
        try {
            if (host.equals(LOCALHOST) || host.endsWith("." + LOCALHOST)) {
                return new InetSocketAddress(InetAddress.getByAddress(host, new byte[] {127, 0, 0, 1}), port);
            }
            byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
            return address == null
                    ? InetSocketAddress.createUnresolved(host, port)
                    : new InetSocketAddress(InetAddress.getByAddress(address), port);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("unexpected address length", e);
        }
    }

    /** Returns the host and port, for messages and the {@code Host} header. */
    String hostAndPort() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
