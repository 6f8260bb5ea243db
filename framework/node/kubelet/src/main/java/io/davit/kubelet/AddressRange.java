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
    private static final int TOTAL_ADDRESS_COUNT = 1 << (Integer.SIZE - Simulation.ADDRESSES.length());

    /** Enough for the default limit of 110 pods per node. */
    private static final int MIN_RANGE_SIZE = 128;

    /** The number of reserved addresses: the first, the last and the node's. */
    private static final int RESERVED_ADDRESS_COUNT = 3;

    static final int MAX_RANGES = TOTAL_ADDRESS_COUNT / MIN_RANGE_SIZE;

    private final int firstAddress;
    private final int size;
    private final Map<String, String> addressesByPodUid = new HashMap<>();

    /** Shared by all ranges, because a pod may keep an address from its node's previous range. */
    private final Map<String, String> podUidsByAddress;

    /** The offset, from the first pod address, at which the search for a free address starts. */
    private int nextOffset;

    private AddressRange(int firstAddress, int size, Map<String, String> podUidsByAddress) {
        this.firstAddress = firstAddress;
        this.size = size;
        this.podUidsByAddress = podUidsByAddress;
    }

    /**
     * Returns consecutive ranges, one per node.
     *
     * @param podCapacities the pod capacity of each node
     */
    static List<AddressRange> allocateRanges(List<Integer> podCapacities) {
        Map<String, String> podUidsByAddress = new ConcurrentHashMap<>();
        List<AddressRange> ranges = new ArrayList<>();
        int start = 0;
        for (int capacity : podCapacities) {
            int size = MIN_RANGE_SIZE;
            while (size - RESERVED_ADDRESS_COUNT < capacity && size < TOTAL_ADDRESS_COUNT) {
                size *= 2;
            }
            start = (start + size - 1) / size * size;
            if (start + size > TOTAL_ADDRESS_COUNT || size - RESERVED_ADDRESS_COUNT < capacity) {
                throw new IllegalArgumentException(
                        "%,d addresses are not enough for all nodes and pods: reduce the number of nodes or their pod capacity"
                                .formatted(TOTAL_ADDRESS_COUNT));
            }
            ranges.add(new AddressRange(BASE_ADDRESS + start, size, podUidsByAddress));
            start += size;
        }
        return ranges;
    }

    /** Returns the CIDR, such as {@code 198.18.0.0/25}. */
    String cidr() {
        return formatIpv4(firstAddress) + "/" + (Integer.numberOfLeadingZeros(size) + 1);
    }

    String nodeAddress() {
        return formatIpv4(firstAddress + 1);
    }

    /** Returns the pod's address, which is stable for its lifetime. */
    synchronized String allocate(String uid) {
        return addressesByPodUid.computeIfAbsent(uid, key -> {
            int usable = size - RESERVED_ADDRESS_COUNT;
            for (int i = 0; i < usable; i++) {
                int offset = (nextOffset + i) % usable;
                String address = formatIpv4(firstAddress + 2 + offset);
                if (podUidsByAddress.putIfAbsent(address, uid) == null) {
                    nextOffset = offset + 1;
                    return address;
                }
            }
            throw new IllegalStateException("no free address in " + cidr());
        });
    }

    /** Reserves an address that a pod already has. */
    synchronized void reserve(String uid, String address) {
        addressesByPodUid.put(uid, address);
        podUidsByAddress.put(address, uid);
    }

    synchronized void release(String uid) {
        String address = addressesByPodUid.remove(uid);
        if (address != null) {
            podUidsByAddress.remove(address);
            nextOffset = 0;
        }
    }

    private static String formatIpv4(int address) {
        return (address >>> 24) + "." + (address >>> 16 & 0xff) + "." + (address >>> 8 & 0xff) + "." + (address & 0xff);
    }
}
