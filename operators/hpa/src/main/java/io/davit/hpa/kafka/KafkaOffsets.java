package io.davit.hpa.kafka;

import io.davit.hpa.kafka.KafkaRequest.Api;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The read-only requests for offsets, on behalf of an Autoscaler in a namespace. */
record KafkaOffsets(BrokerPool brokers, String namespace, KafkaSecurity security) {

    static final long LATEST = -1;
    static final long EARLIEST = -2;

    private static final int ALL_TOPICS = -1;
    private static final int CONSUMER_REPLICA_ID = -1;
    private static final int GROUP_KEY = 0;
    private static final int READ_UNCOMMITTED = 0;
    private static final int DO_NOT_CREATE_TOPICS = 0;

    record Partition(String topic, int index) {}

    private KafkaResponse send(BrokerAddress broker, KafkaRequest request) throws IOException {
        KafkaResponse response = brokers.send(namespace, broker, security, request);
        response.int32(); // throttle_time_ms
        return response;
    }

    BrokerAddress findCoordinator(BrokerAddress bootstrap, String group) throws IOException {
        KafkaResponse response = send(
                bootstrap, new KafkaRequest(Api.FIND_COORDINATOR).string(group).int8(GROUP_KEY));
        KafkaResponse.checkErrorCode(response.int16(), "group " + group);
        response.string(); // error_message
        response.int32(); // node_id
        return BrokerAddress.advertised(response.string(), response.int32());
    }

    Map<Partition, Long> committedOffsets(BrokerAddress coordinator, String group) throws IOException {
        KafkaResponse response = send(
                coordinator, new KafkaRequest(Api.OFFSET_FETCH).string(group).int32(ALL_TOPICS));
        Map<Partition, Long> offsets = new HashMap<>();
        for (int topics = response.int32(); topics > 0; topics--) {
            String topic = response.string();
            for (int partitions = response.int32(); partitions > 0; partitions--) {
                offsets.put(new Partition(topic, response.int32()), response.int64());
                response.string(); // metadata
                KafkaResponse.checkErrorCode(response.int16(), "topic " + topic);
            }
        }
        KafkaResponse.checkErrorCode(response.int16(), "group " + group);
        return offsets;
    }

    /** Returns the partitions of the topics by their leader, if they have one. */
    Map<Optional<BrokerAddress>, List<Partition>> partitionsByLeader(BrokerAddress broker, Set<String> names)
            throws IOException {
        KafkaResponse response = send(
                broker,
                new KafkaRequest(Api.METADATA)
                        .array(names, KafkaRequest::string)
                        .int8(DO_NOT_CREATE_TOPICS));
        Map<Integer, BrokerAddress> addresses = new HashMap<>();
        for (int count = response.int32(); count > 0; count--) {
            addresses.put(response.int32(), BrokerAddress.advertised(response.string(), response.int32()));
            response.string(); // rack
        }
        response.string(); // cluster_id
        response.int32(); // controller_id
        Map<Optional<BrokerAddress>, List<Partition>> leaders = new HashMap<>();
        for (int topics = response.int32(); topics > 0; topics--) {
            int error = response.int16();
            String topic = response.string();
            KafkaResponse.checkErrorCode(error, "topic " + topic);
            response.skip(1); // is_internal
            for (int partitions = response.int32(); partitions > 0; partitions--) {
                response.int16(); // error_code, which may concern only a follower
                Partition partition = new Partition(topic, response.int32());
                leaders.computeIfAbsent(
                                Optional.ofNullable(addresses.get(response.int32())), leader -> new ArrayList<>())
                        .add(partition);
                response.skip(response.int32() * Integer.BYTES); // replica_nodes
                response.skip(response.int32() * Integer.BYTES); // isr_nodes
            }
        }
        return leaders;
    }

    /** Returns the {@link #EARLIEST} or {@link #LATEST} offsets of the partitions. */
    Map<Partition, Long> listOffsets(BrokerAddress leader, List<Partition> desired, long position) throws IOException {
        Map<String, List<Partition>> byTopic = desired.stream().collect(Collectors.groupingBy(Partition::topic));
        KafkaRequest request = new KafkaRequest(Api.LIST_OFFSETS)
                .int32(CONSUMER_REPLICA_ID)
                .int8(READ_UNCOMMITTED)
                .int32(byTopic.size());
        byTopic.forEach((topic, partitions) -> request.string(topic)
                .array(
                        partitions,
                        (item, partition) -> item.int32(partition.index()).int64(position)));
        KafkaResponse response = send(leader, request);
        Map<Partition, Long> offsets = new HashMap<>();
        for (int topics = response.int32(); topics > 0; topics--) {
            String topic = response.string();
            for (int partitions = response.int32(); partitions > 0; partitions--) {
                int index = response.int32();
                KafkaResponse.checkErrorCode(response.int16(), "partition " + topic + "-" + index);
                response.int64(); // timestamp
                offsets.put(new Partition(topic, index), response.int64());
            }
        }
        return offsets;
    }
}
