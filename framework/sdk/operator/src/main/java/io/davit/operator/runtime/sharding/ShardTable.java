package io.davit.operator.runtime.sharding;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The replicas of a sharded operator and the shards that each owns. The table is an annotation of the operator's Lease,
 * so optimistic concurrency serializes all changes to it.
 *
 * @param replicas by identity
 */
record ShardTable(SortedMap<String, Replica> replicas) {

    static final String SHARDS_ANNOTATION = "davit.io/shards";
    static final ShardTable EMPTY = new ShardTable(new TreeMap<>());

    private static final ObjectMapper MAPPER = new ObjectMapper();

    /**
     * @param leader whether it runs the controllers that are not sharded
     * @param renewalCount a counter whose change shows that the replica is alive
     * @param leaseDurationSeconds how long the counter must stay unchanged before the replica may be removed
     */
    record Replica(Shards shards, boolean leader, long renewalCount, int leaseDurationSeconds) {}

    /** Returns the Lease's table; empty if it has none, or an invalid one. */
    static Optional<ShardTable> readFrom(Lease lease) {
        Map<String, String> annotations = lease.getMetadata().getAnnotations();
        return Optional.ofNullable(annotations == null ? null : annotations.get(SHARDS_ANNOTATION))
                .flatMap(ShardTable::parse);
    }

    private static Optional<ShardTable> parse(String text) {
        SortedMap<String, Replica> replicas = new TreeMap<>();
        try {
            JsonNode table = MAPPER.readTree(text);
            table.properties()
                    .forEach(each -> replicas.put(
                            each.getKey(),
                            new Replica(
                                    Shards.parse(
                                            each.getValue().required("shards").asText()),
                                    each.getValue().path("leader").asBoolean(),
                                    each.getValue().required("renewals").asLong(),
                                    each.getValue()
                                            .required("leaseDurationSeconds")
                                            .asInt())));
        } catch (JsonProcessingException | IllegalArgumentException e) {
            return Optional.empty();
        }
        return replicas.isEmpty() ? Optional.empty() : Optional.of(new ShardTable(replicas));
    }

    /** Stores the table in the Lease, whose duration then covers that of every replica. */
    void writeTo(Lease lease) {
        ObjectNode table = MAPPER.createObjectNode();
        replicas.forEach((identity, replica) -> table.putObject(identity)
                .put("shards", replica.shards().toString())
                .put("leader", replica.leader())
                .put("renewals", replica.renewalCount())
                .put("leaseDurationSeconds", replica.leaseDurationSeconds()));
        Map<String, String> annotations = new HashMap<>();
        Optional.ofNullable(lease.getMetadata().getAnnotations()).ifPresent(annotations::putAll);
        annotations.compute(SHARDS_ANNOTATION, (name, before) -> replicas.isEmpty() ? null : table.toString());
        lease.getMetadata().setAnnotations(annotations);
        replicas.values().stream()
                .map(Replica::leaseDurationSeconds)
                .max(Integer::compare)
                .ifPresent(lease.getSpec()::setLeaseDurationSeconds);
    }

    ShardTable withReplica(String identity, Replica replica) {
        SortedMap<String, Replica> next = new TreeMap<>(replicas);
        next.put(identity, replica);
        return new ShardTable(next);
    }

    ShardTable withoutReplicas(Predicate<String> identities) {
        SortedMap<String, Replica> next = new TreeMap<>(replicas);
        next.keySet().removeIf(identities);
        return new ShardTable(next);
    }

    /** Returns the shards that no replica owns. */
    Shards unassignedShards() {
        return replicas.values().stream().map(Replica::shards).reduce(Shards.ALL, Shards::minus);
    }

    boolean hasLeader() {
        return replicas.values().stream().anyMatch(Replica::leader);
    }

    /**
     * Returns how many shards a replica in the table should own. The quotas add up to all shards and differ by at most
     * one.
     */
    int shardQuota(String identity) {
        int rank = replicas.headMap(identity).size();
        return Shards.SHARD_COUNT / replicas.size() + (rank < Shards.SHARD_COUNT % replicas.size() ? 1 : 0);
    }
}
