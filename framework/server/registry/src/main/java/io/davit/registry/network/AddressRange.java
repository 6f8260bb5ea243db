package io.davit.registry.network;

import io.davit.model.name.Ip;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;

/** An IPv4 range such as {@code 10.0.0.0/16}, without its first and its last address. */
record AddressRange(String cidr, long first, long last) {

    /** Parses a CIDR that has already been validated. */
    static AddressRange parse(String cidr) {
        int slash = cidr.indexOf('/');
        long base = parseAddress(cidr.substring(0, slash));
        long size = 1L << (32 - Integer.parseInt(cidr.substring(slash + 1)));
        return new AddressRange(cidr, base + 1, base + size - 2);
    }

    boolean contains(String address) {
        long number = parseAddress(address);
        return number >= first && number <= last;
    }

    long size() {
        return Math.max(0, last - first + 1);
    }

    /**
     * Returns the bands that are not empty, in the order of dynamic allocation. The lowest addresses come last: they are
     * the static band, which Kubernetes keeps for Services that request an address.
     */
    List<AddressRange> dynamicAndStaticSubranges() {
        long lastStatic = Math.min(last, first - 1 + Math.clamp((size() + 2) / 16, 16, 256));
        return Stream.of(new AddressRange(cidr, lastStatic + 1, last), new AddressRange(cidr, first, lastStatic))
                .filter(band -> band.size() > 0)
                .toList();
    }

    /** The n-th address, counted from 0. */
    String addressAt(long n) {
        long number = first + n;
        return (number >> 24 & 255) + "." + (number >> 16 & 255) + "." + (number >> 8 & 255) + "." + (number & 255);
    }

    /** Returns the network address. */
    String networkAddress() {
        return cidr.substring(0, cidr.indexOf('/'));
    }

    /** Parses an IPv4 address. Returns -1 if it is invalid. */
    private static long parseAddress(String address) {
        Ip ip = Ip.lenient(address);
        return ip == null || !ip.isV4()
                ? -1
                : Integer.toUnsignedLong(ByteBuffer.wrap(ip.bytes()).getInt());
    }
}
