package io.davit.model.name;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An IP address, parsed and formatted as in Kubernetes. IPv4-mapped IPv6 addresses such as {@code ::ffff:10.0.0.1}
 * count as IPv4.
 *
 * @param bytes 4 or 16 bytes
 */
public record Ip(byte[] bytes) {

    public static final String INVALID = "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)";

    public Ip {
        bytes = bytes.clone();
    }

    @Override
    public byte[] bytes() {
        return bytes.clone();
    }

    /** Parses an address, allowing leading zeros and IPv4-mapped addresses. Returns null if it is invalid. */
    public static @Nullable Ip lenient(String text) {
        return IpFormat.parse(text, true);
    }

    /** Parses an address strictly: RFC 4291, or dotted decimal without leading zeros. Returns null if it is invalid. */
    public static @Nullable Ip strict(String text) {
        Ip ip = IpFormat.parse(text, false);
        return ip == null || ip.isV4() && text.indexOf(':') >= 0 ? null : ip;
    }

    /** Parses an address without leading zeros, allowing IPv4-mapped addresses. Returns null if it is invalid. */
    public static @Nullable Ip standard(String text) {
        return IpFormat.parse(text, false);
    }

    /** Returns the errors for a string that {@link #lenient} cannot parse; otherwise an empty list. */
    public static List<String> check(String text) {
        return lenient(text) == null ? List.of(INVALID) : List.of();
    }

    /** Returns the IPv4-mapped IPv6 form. */
    Ip toIpv4Mapped() {
        byte[] all = new byte[16];
        all[10] = -1;
        all[11] = -1;
        System.arraycopy(bytes, 0, all, 12, 4);
        return new Ip(all);
    }

    /** Returns the address as the JDK's type, without a DNS lookup. */
    public InetAddress toInetAddress() {
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an IP address has 4 or 16 bytes", e);
        }
    }

    public boolean isV4() {
        return bytes.length == 4;
    }

    public boolean isV6() {
        return bytes.length == 16;
    }

    public boolean isUnspecified() {
        for (byte each : bytes) {
            if (each != 0) {
                return false;
            }
        }
        return true;
    }

    public boolean isLoopback() {
        return isV4() ? bytes[0] == 127 : toString().equals("::1");
    }

    public boolean isLinkLocalUnicast() {
        return isV4()
                ? (bytes[0] & 0xff) == 169 && (bytes[1] & 0xff) == 254
                : (bytes[0] & 0xff) == 0xfe && (bytes[1] & 0xc0) == 0x80;
    }

    public boolean isLinkLocalMulticast() {
        return isV4()
                ? (bytes[0] & 0xff) == 224 && bytes[1] == 0 && bytes[2] == 0
                : (bytes[0] & 0xff) == 0xff && (bytes[1] & 0x0f) == 0x02;
    }

    public boolean isMulticast() {
        return isV4() ? (bytes[0] & 0xf0) == 0xe0 : (bytes[0] & 0xff) == 0xff;
    }

    /** Returns the address as a number. */
    public BigInteger number() {
        return new BigInteger(1, bytes);
    }

    /** Returns the canonical form (RFC 5952). */
    @Override
    public String toString() {
        return IpFormat.format(bytes);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Ip ip && Arrays.equals(bytes, ip.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }
}
