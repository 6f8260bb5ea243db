package io.davit.hpa.kafka;

import io.davit.hpa.kafka.KafkaRequest.Api;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The read-only requests for offsets, on behalf of an Autoscaler in a namespace.
 *
 * <p>Tenants choose the brokers, so the operator encodes these requests itself. Apache's client cannot check the
 * addresses that brokers advertise, and allocates whatever length a response announces.
 */
record KafkaOffsetClient(BrokerPool brokerPool, String namespace, KafkaSecurity security) {

    static final long LATEST_TIMESTAMP = -1;
    static final long EARLIEST_TIMESTAMP = -2;

    private static final int ALL_TOPICS = -1;
    private static final int CONSUMER_REPLICA_ID = -1;
    private static final int GROUP_KEY_TYPE = 0;
    private static final int READ_UNCOMMITTED = 0;
    private static final int DO_NOT_CREATE_TOPICS = 0;

    record Partition(String topic, int index) {}

    /** The partitions of topics by their leader, if they have one, and the error codes of the other topics. */
    record Metadata(
            Map<Optional<BrokerAddress>, List<Partition>> partitionsByLeader, Map<String, Integer> errorsByTopic) {}

    private KafkaResponse send(BrokerAddress broker, KafkaRequest request) throws IOException {
        KafkaResponse response = brokerPool.send(namespace, broker, security, request);
        response.readInt32(); // throttle_time_ms
        return response;
    }

    BrokerAddress findCoordinator(BrokerAddress bootstrap, String group) throws IOException {
        KafkaResponse response = send(
                bootstrap,
                new KafkaRequest(Api.FIND_COORDINATOR).writeString(group).writeInt8(GROUP_KEY_TYPE));
        KafkaResponse.checkErrorCode(response.readInt16(), "group " + group);
        response.readString(); // error_message
        response.readInt32(); // node_id
        return BrokerAddress.ofAdvertised(response.readString(), response.readInt32());
    }

    Map<Partition, Long> fetchCommittedOffsets(BrokerAddress coordinator, String group) throws IOException {
        KafkaResponse response = send(
                coordinator,
                new KafkaRequest(Api.OFFSET_FETCH).writeString(group).writeInt32(ALL_TOPICS));
        Map<Partition, Long> offsets = new HashMap<>();
        for (int topics = response.readInt32(); topics > 0; topics--) {
            String topic = response.readString();
            for (int partitions = response.readInt32(); partitions > 0; partitions--) {
                offsets.put(new Partition(topic, response.readInt32()), response.readInt64());
                response.readString(); // metadata
                KafkaResponse.checkErrorCode(response.readInt16(), "topic " + topic);
            }
        }
        KafkaResponse.checkErrorCode(response.readInt16(), "group " + group);
        return offsets;
    }

    Metadata fetchMetadata(BrokerAddress broker, Set<String> names) throws IOException {
        KafkaResponse response = send(
                broker,
                new KafkaRequest(Api.METADATA)
                        .writeArray(names, KafkaRequest::writeString)
                        .writeInt8(DO_NOT_CREATE_TOPICS));
        Map<Integer, BrokerAddress> addresses = new HashMap<>();
        for (int count = response.readInt32(); count > 0; count--) {
            addresses.put(
                    response.readInt32(), BrokerAddress.ofAdvertised(response.readString(), response.readInt32()));
            response.readString(); // rack
        }
        response.readString(); // cluster_id
        response.readInt32(); // controller_id
        Map<Optional<BrokerAddress>, List<Partition>> leaders = new HashMap<>();
        Map<String, Integer> errors = new TreeMap<>();
        for (int topics = response.readInt32(); topics > 0; topics--) {
            int error = response.readInt16();
            String topic = response.readString();
            if (error != KafkaResponse.NO_ERROR) {
                errors.put(topic, error);
            }
            response.skip(1); // is_internal
            for (int partitions = response.readInt32(); partitions > 0; partitions--) {
                response.readInt16(); // error_code, which may concern only a follower
                Partition partition = new Partition(topic, response.readInt32());
                leaders.computeIfAbsent(
                                Optional.ofNullable(addresses.get(response.readInt32())), leader -> new ArrayList<>())
                        .add(partition);
                response.skip(response.readInt32() * Integer.BYTES); // replica_nodes
                response.skip(response.readInt32() * Integer.BYTES); // isr_nodes
            }
        }
        return new Metadata(leaders, errors);
    }

    /** Returns the {@link #EARLIEST_TIMESTAMP} or {@link #LATEST_TIMESTAMP} offsets of the partitions. */
    Map<Partition, Long> listOffsets(BrokerAddress leader, List<Partition> desired, long position) throws IOException {
        Map<String, List<Partition>> byTopic = desired.stream().collect(Collectors.groupingBy(Partition::topic));
        KafkaRequest request = new KafkaRequest(Api.LIST_OFFSETS)
                .writeInt32(CONSUMER_REPLICA_ID)
                .writeInt8(READ_UNCOMMITTED)
                .writeInt32(byTopic.size());
        byTopic.forEach((topic, partitions) -> request.writeString(topic)
                .writeArray(
                        partitions,
                        (item, partition) -> item.writeInt32(partition.index()).writeInt64(position)));
        KafkaResponse response = send(leader, request);
        Map<Partition, Long> offsets = new HashMap<>();
        for (int topics = response.readInt32(); topics > 0; topics--) {
            String topic = response.readString();
            for (int partitions = response.readInt32(); partitions > 0; partitions--) {
                int index = response.readInt32();
                KafkaResponse.checkErrorCode(response.readInt16(), "partition " + topic + "-" + index);
                response.readInt64(); // timestamp
                offsets.put(new Partition(topic, index), response.readInt64());
            }
        }
        return offsets;
    }
}
