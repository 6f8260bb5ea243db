package io.davit.model.internal;

import java.net.InetAddress;
import java.net.InetSocketAddress;

/**
 * The loopback address of servers whose clients connect to 127.0.0.1. {@link InetAddress#getLoopbackAddress} is ::1 in the
 * images, which set {@code java.net.preferIPv6Addresses}.
 */
public final class Loopback {

    private Loopback() {}

    /** @param port 0 for a free one */
    public static InetSocketAddress ipv4(int port) {
        return new InetSocketAddress("127.0.0.1", port);
    }
}
