package io.davit.model.name;

import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A range of IP addresses in CIDR notation.
 *
 * @param address the address as written, which may have host bits set
 * @param length the prefix length in bits
 */
public record Cidr(Ip address, int length) {

    public static final String INVALID = "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)";

    /** The prefix length of IPv4-mapped IPv6 addresses. */
    private static final int MAPPED_PREFIX_LENGTH = 96;

    /** Parses a CIDR leniently, as {@link Ip#lenient} does. Returns null if it is invalid. */
    public static @Nullable Cidr lenient(String text) {
        return parse(text, true);
    }

    /** Parses a CIDR strictly, without leading zeros or IPv4-mapped addresses. Returns null if it is invalid. */
    public static @Nullable Cidr strict(String text) {
        return parse(text, false);
    }

    /**
     * Parses a CIDR strictly.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    public static Cidr of(String text) {
        Cidr cidr = strict(text);
        if (cidr == null) {
            throw new IllegalArgumentException(text + " " + INVALID);
        }
        return cidr;
    }

    /** Returns the errors of a lenient parse. */
    public static List<String> check(String text) {
        return lenient(text) == null ? List.of(INVALID) : List.of();
    }

    private static @Nullable Cidr parse(String text, boolean lenient) {
        int slash = text.indexOf('/');
        if (slash < 0) {
            return null;
        }
        String addressPart = text.substring(0, slash);
        Ip ip = lenient ? Ip.lenient(addressPart) : Ip.strict(addressPart);
        String digits = text.substring(slash + 1);
        if (ip == null || !digits.matches(lenient ? "0*[0-9]{1,3}" : "0|[1-9][0-9]{0,2}")) {
            return null;
        }
        int length = Integer.parseInt(digits);
        boolean mapped = ip.isV4() && addressPart.indexOf(':') >= 0;
        if (mapped && length < MAPPED_PREFIX_LENGTH) {
            // The prefix ends before the embedded IPv4 address, so this is an IPv6 range.
            return new Cidr(ip.toIpv4Mapped(), length);
        }
        length -= mapped ? MAPPED_PREFIX_LENGTH : 0;
        return length > ip.bytes().length * 8 ? null : new Cidr(ip, length);
    }

    /** Returns the network address, with all host bits cleared. */
    public Ip network() {
        byte[] bytes = address.bytes();
        for (int i = 0; i < bytes.length; i++) {
            int keep = Math.clamp(length - 8L * i, 0, 8);
            bytes[i] &= (byte) (0xff << (8 - keep));
        }
        return new Ip(bytes);
    }

    /** Returns whether all host bits are zero. */
    public boolean isNetwork() {
        return network().equals(address);
    }

    public boolean contains(Ip ip) {
        return ip.isV4() == address.isV4() && new Cidr(ip, length).network().equals(network());
    }

    /** Returns whether the ranges have an address in common. */
    public boolean overlaps(Cidr other) {
        return contains(other.network()) || other.contains(network());
    }

    /** Returns the address at an offset from the network address. The offset must be within the range. */
    public Ip addressAt(int offset) {
        ByteBuffer bytes = ByteBuffer.wrap(network().bytes());
        int last = bytes.capacity() - Integer.BYTES;
        return new Ip(bytes.putInt(last, bytes.getInt(last) + offset).array());
    }

    public boolean isV4() {
        return address.isV4();
    }

    /** Returns the canonical form, with the network address. */
    @Override
    public String toString() {
        return network() + "/" + length;
    }
}
