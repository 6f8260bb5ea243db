package io.davit.kubelet;

import io.davit.model.name.Simulation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The addresses of one simulated node: its own and one for each pod.
 *
 * <p>They come from {@link Simulation#ADDRESSES}, which is not routed on the Internet.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc2544">RFC 2544</a>
 */
final class AddressRange {

    private static final int BASE_ADDRESS =
            Simulation.ADDRESSES.network().number().intValue();
    private static final int TOTAL_ADDRESSES = 1 << (Integer.SIZE - Simulation.ADDRESSES.length());

    /** Enough for the default limit of 110 pods per node. */
    private static final int MIN_SIZE = 128;

    /** The number of reserved addresses: the first, the last and the node's. */
    private static final int RESERVED_ADDRESSES = 3;

    static final int MAX_RANGES = TOTAL_ADDRESSES / MIN_SIZE;

    private final int firstAddress;
    private final int size;
    private final Map<String, String> byPod = new HashMap<>();

    /** Shared by all ranges, because a pod may keep an address from its node's previous range. */
    private final Map<String, String> byAddress;

    /** The offset, from the first pod address, at which the search for a free address starts. */
    private int nextOffset;

    private AddressRange(int firstAddress, int size, Map<String, String> byAddress) {
        this.firstAddress = firstAddress;
        this.size = size;
        this.byAddress = byAddress;
    }

    /**
     * Returns consecutive ranges, one per node.
     *
     * @param pods the pod capacity of each node
     */
    static List<AddressRange> of(List<Integer> pods) {
        Map<String, String> byAddress = new ConcurrentHashMap<>();
        List<AddressRange> ranges = new ArrayList<>();
        int start = 0;
        for (int capacity : pods) {
            int size = MIN_SIZE;
            while (size - RESERVED_ADDRESSES < capacity && size < TOTAL_ADDRESSES) {
                size *= 2;
            }
            start = (start + size - 1) / size * size;
            if (start + size > TOTAL_ADDRESSES || size - RESERVED_ADDRESSES < capacity) {
                throw new IllegalArgumentException(
                        "%,d addresses are not enough for all nodes and pods: reduce the number of nodes or their pod capacity"
                                .formatted(TOTAL_ADDRESSES));
            }
            ranges.add(new AddressRange(BASE_ADDRESS + start, size, byAddress));
            start += size;
        }
        return ranges;
    }

    /** Returns the CIDR, such as {@code 198.18.0.0/25}. */
    String cidr() {
        return format(firstAddress) + "/" + (Integer.numberOfLeadingZeros(size) + 1);
    }

    String nodeAddress() {
        return format(firstAddress + 1);
    }

    /** Returns the pod's address, which is stable for its lifetime. */
    synchronized String allocate(String uid) {
        return byPod.computeIfAbsent(uid, any -> {
            int usable = size - RESERVED_ADDRESSES;
            for (int i = 0; i < usable; i++) {
                int offset = (nextOffset + i) % usable;
                String address = format(firstAddress + 2 + offset);
                if (byAddress.putIfAbsent(address, uid) == null) {
                    nextOffset = offset + 1;
                    return address;
                }
            }
            throw new IllegalStateException("no free address in " + cidr());
        });
    }

    /** Reserves an address that a pod already has. */
    synchronized void reserve(String uid, String address) {
        byPod.put(uid, address);
        byAddress.put(address, uid);
    }

    synchronized void release(String uid) {
        String address = byPod.remove(uid);
        if (address != null) {
            byAddress.remove(address);
            nextOffset = 0;
        }
    }

    private static String format(int address) {
        return (address >>> 24) + "." + (address >>> 16 & 0xff) + "." + (address >>> 8 & 0xff) + "." + (address & 0xff);
    }
}
