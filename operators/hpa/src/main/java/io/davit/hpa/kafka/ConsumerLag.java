package io.davit.hpa.kafka;

import io.davit.crds.autoscaling.Trigger;
import io.davit.hpa.kafka.KafkaOffsetClient.Partition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The records that a consumer group has yet to commit.
 *
 * @param incompleteReason the reason why some partitions are missing from the records; null if none is
 * @param needsConsumer whether the group would skip the records that arrive while no consumer runs
 * @param warning what may be a mistake in the trigger, although the lag is complete
 */
public record ConsumerLag(
        long recordCount,
        int partitionCount,
        @Nullable String incompleteReason,
        boolean needsConsumer,
        @Nullable String warning) {

    private static final int MAX_CONCURRENT_BROKERS = 16;
    private static final ConsumerLag NONE = new ConsumerLag(0, 0, null);

    ConsumerLag(long recordCount, int partitionCount, @Nullable String incompleteReason) {
        this(recordCount, partitionCount, incompleteReason, false, null);
    }

    private static ConsumerLag ofWarning(String warning) {
        return new ConsumerLag(0, 0, null, false, warning);
    }

    /** Reads the lag without joining the group or creating its topics. */
    public static ConsumerLag read(BrokerPool brokers, String namespace, Trigger.Kafka trigger, KafkaSecurity security)
            throws IOException, InterruptedException {
        KafkaOffsetClient kafka = new KafkaOffsetClient(brokers, namespace, security);
        BrokerAddress coordinator = findCoordinator(kafka, trigger);
        // These are read first, so that a valid offset is never beyond the end of its partition.
        Map<Partition, Long> committed = kafka.fetchCommittedOffsets(coordinator, trigger.consumerGroup());
        GroupDescriber group = new GroupDescriber(kafka, coordinator, trigger.consumerGroup());
        if (committed.isEmpty() && group.isShareGroup()) {
            throw new IOException("group %s is a share group: read its lag with a prometheus trigger"
                    .formatted(trigger.consumerGroup()));
        }
        if (trigger.topics() != null && !trigger.topics().isEmpty()) {
            return readTopics(
                    kafka, kafka.fetchMetadata(coordinator, Set.copyOf(trigger.topics())), committed, trigger);
        }
        Set<String> topics =
                committed.keySet().stream().map(Partition::topic).collect(Collectors.toCollection(TreeSet::new));
        if (topics.isEmpty()) {
            throw new IOException(
                    "group %s has no committed offsets: set kafka.topics".formatted(trigger.consumerGroup()));
        }
        return readTopics(kafka, kafka.fetchMetadata(coordinator, topics), committed, trigger)
                .plus(checkOtherTopics(group, topics));
    }

    private static ConsumerLag checkOtherTopics(GroupDescriber group, Set<String> topics) {
        try {
            return group.consumesHiddenTopic(topics)
                    ? new ConsumerLag(
                            0, 0, "the group also consumes a topic for which the user lacks the Describe permission")
                    : ofWarning(
                            "without kafka.topics, only the topics that have offsets and that the user may describe count: "
                                    + topics);
        } catch (IOException e) {
            return new ConsumerLag(0, 0, String.valueOf(e.getMessage()));
        }
    }

    private static ConsumerLag readTopics(
            KafkaOffsetClient kafka,
            KafkaOffsetClient.Metadata metadata,
            Map<Partition, Long> committed,
            Trigger.Kafka trigger)
            throws IOException, InterruptedException {
        ConsumerLag unreadable = metadata.errorsByTopic().entrySet().stream()
                .map(each -> ofTopicError(each.getKey(), each.getValue(), committed.keySet()))
                .reduce(NONE, ConsumerLag::plus);
        if (metadata.partitionsByLeader().isEmpty()) {
            throw new IOException(Objects.requireNonNullElse(
                    join(unreadable.incompleteReason, unreadable.warning), "the topics have no partitions"));
        }
        List<Callable<ConsumerLag>> reads = new ArrayList<>();
        metadata.partitionsByLeader()
                .forEach((leader, partitions) ->
                        reads.add(() -> readLagFromLeader(kafka, leader, partitions, committed, trigger)));
        try (ExecutorService threads = Executors.newFixedThreadPool(
                MAX_CONCURRENT_BROKERS, Thread.ofVirtual().factory())) {
            return threads.invokeAll(reads).stream().map(Future::resultNow).reduce(unreadable, ConsumerLag::plus);
        }
    }

    /** A topic that does not exist has no records. Deleting one deletes its offsets, so if it has any, the metadata is stale. */
    private static ConsumerLag ofTopicError(String topic, int error, Set<Partition> committed) {
        String message = "topic " + topic + ": " + KafkaResponse.describeError(error);
        return error == KafkaResponse.UNKNOWN_TOPIC
                        && committed.stream().noneMatch(each -> each.topic().equals(topic))
                ? ofWarning(message)
                : new ConsumerLag(0, 0, message);
    }

    private static BrokerAddress findCoordinator(KafkaOffsetClient kafka, Trigger.Kafka trigger) throws IOException {
        Set<String> failures = new LinkedHashSet<>();
        for (String server : trigger.bootstrapServers()) {
            try {
                return kafka.findCoordinator(BrokerAddress.parse(server), trigger.consumerGroup());
            } catch (IOException e) {
                failures.add(e.getMessage());
            }
        }
        throw new IOException(String.join("; ", failures));
    }

    private static ConsumerLag readLagFromLeader(
            KafkaOffsetClient kafka,
            Optional<BrokerAddress> leader,
            List<Partition> partitions,
            Map<Partition, Long> committed,
            Trigger.Kafka trigger) {
        try {
            BrokerAddress broker = leader.orElseThrow(() -> new IOException("some partitions have no leader"));
            Map<Partition, Long> starts = kafka.listOffsets(broker, partitions, KafkaOffsetClient.EARLIEST_TIMESTAMP);
            Map<Partition, Long> ends = kafka.listOffsets(broker, partitions, KafkaOffsetClient.LATEST_TIMESTAMP);
            ConsumerLag lag = NONE;
            for (Partition partition : partitions) {
                long start = starts.getOrDefault(partition, -1L);
                long end = ends.getOrDefault(partition, -1L);
                if (start < 0 || end < start) {
                    throw new IOException("broker %s has no offsets for topic %s".formatted(broker, partition.topic()));
                }
                lag = lag.plus(
                        ofPartition(start, committed.getOrDefault(partition, -1L), end, trigger.offsetResetPolicy()));
            }
            return lag;
        } catch (IOException e) {
            return new ConsumerLag(0, partitions.size(), String.valueOf(e.getMessage()));
        }
    }

    /** @param committed negative if the group has no offset */
    static ConsumerLag ofPartition(long start, long committed, long end, String offsetResetPolicy) {
        if (committed >= start && committed <= end) {
            return new ConsumerLag(end - committed, 1, null);
        }
        if (!offsetResetPolicy.equals("latest")) {
            return new ConsumerLag(end - start, 1, null);
        }
        // A group that retention has overtaken has read none of the remaining records.
        boolean isOvertaken = committed >= 0 && committed < start;
        return new ConsumerLag(isOvertaken ? Math.max(1, end - start) : 1, 1, null, true, null);
    }

    private ConsumerLag plus(ConsumerLag other) {
        return new ConsumerLag(
                recordCount + other.recordCount,
                partitionCount + other.partitionCount,
                incompleteReason == null ? other.incompleteReason : incompleteReason,
                needsConsumer || other.needsConsumer,
                join(warning, other.warning));
    }

    private static @Nullable String join(@Nullable String first, @Nullable String second) {
        return first == null ? second : second == null ? first : first + "; " + second;
    }
}
