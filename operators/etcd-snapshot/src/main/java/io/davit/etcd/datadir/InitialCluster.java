package io.davit.etcd.datadir;

import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.etcd.member.EtcdUrl;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The initial members of a restored cluster. Each is restored separately, from the same snapshot and with the same
 * values, after which they form the cluster.
 *
 * @param peers the peer URLs by member name
 * @param token unique per cluster, so that members of the old cluster are not mistaken for members of this one
 */
public record InitialCluster(Map<String, List<String>> peers, String token) {

    /** A member, with the ID that etcd derives from its URLs and the token. */
    record Peer(String name, List<String> urls, long id) {}

    /**
     * @param initialCluster in the format of etcd's {@code --initial-cluster}, {@code NAME=URL,NAME=URL}; a name with several
     *     URLs is repeated
     */
    public static InitialCluster parse(String initialCluster, String token) {
        Map<String, List<String>> peers = new TreeMap<>();
        for (String part : initialCluster.split(",", -1)) {
            int equals = part.indexOf('=');
            if (equals < 1 || EtcdUrl.parse(part.substring(equals + 1)).isEmpty()) {
                throw new EtcdException(
                        Reason.InvalidCluster,
                        "'%s' is not a valid member: use NAME=URL, such as m1=https://10.0.0.1:2380".formatted(part));
            }
            peers.merge(part.substring(0, equals), List.of(part.substring(equals + 1)), (urls, more) -> {
                TreeSet<String> all = new TreeSet<>(urls);
                all.addAll(more);
                return List.copyOf(all);
            });
        }
        return new InitialCluster(peers, token);
    }

    /** Returns the members sorted by ID, as etcd does. */
    List<Peer> members() {
        return peers.entrySet().stream()
                .map(peer -> new Peer(
                        peer.getKey(),
                        peer.getValue(),
                        truncatedSha1(
                                String.join("", peer.getValue()).concat(token).getBytes(StandardCharsets.UTF_8))))
                .sorted(Comparator.comparing(Peer::id, Long::compareUnsigned))
                .toList();
    }

    long id() {
        List<Peer> members = members();
        ByteBuffer ids = ByteBuffer.allocate(members.size() * Long.BYTES);
        members.forEach(member -> ids.putLong(member.id()));
        return truncatedSha1(ids.array());
    }

    private static long truncatedSha1(byte[] bytes) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-1").digest(bytes);
            return ByteBuffer.wrap(Arrays.copyOf(hash, Long.BYTES)).getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
