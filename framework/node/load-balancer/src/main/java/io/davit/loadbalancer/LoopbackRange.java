package io.davit.loadbalancer;

import io.davit.model.name.Cidr;
import io.davit.model.name.Ip;
import java.nio.ByteBuffer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The loopback addresses that a cluster may use. The first serves all Ingresses, and each of the others one load
 * balancer.
 */
public record LoopbackRange(Cidr cidr) {

    public static final String DEFAULT_CIDR = "127.7.0.0/24";

    private static final int MAX_PREFIX_LENGTH = 29;
    private static final int MIN_PREFIX_LENGTH = 8;

    /**
     * @throws IllegalArgumentException if the range is invalid
     */
    public static LoopbackRange parse(String text) {
        @Nullable Cidr block = Cidr.strict(text);
        if (block == null
                || !block.isNetwork()
                || !block.network().isLoopback()
                || !block.isV4()
                || block.length() < MIN_PREFIX_LENGTH
                || block.length() > MAX_PREFIX_LENGTH) {
            throw new IllegalArgumentException(
                    "must be a CIDR of at least 8 loopback addresses, such as " + DEFAULT_CIDR + ", not " + text);
        }
        return new LoopbackRange(block);
    }

    String ingressAddress() {
        return addressAt(1);
    }

    Stream<String> loadBalancerAddresses() {
        return IntStream.range(2, (1 << (32 - cidr.length())) - 1).mapToObj(this::addressAt);
    }

    boolean contains(String address) {
        Ip ip = Ip.lenient(address);
        return ip != null && cidr.contains(ip);
    }

    private String addressAt(int index) {
        int address = cidr.network().number().intValue() + index;
        return new Ip(ByteBuffer.allocate(4).putInt(address).array()).toString();
    }

    @Override
    public String toString() {
        return cidr.toString();
    }
}
