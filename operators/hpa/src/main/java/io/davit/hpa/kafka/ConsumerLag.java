package io.davit.hpa.kafka;

import io.davit.crds.autoscaling.Trigger;
import io.davit.hpa.kafka.KafkaOffsetClient.Partition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
 */
public record ConsumerLag(
        long recordCount, int partitionCount, @Nullable String incompleteReason) {

    private static final int MAX_CONCURRENT_BROKERS = 16;

    /** Reads the lag without joining the group or creating its topics. */
    public static ConsumerLag read(BrokerPool brokers, String namespace, Trigger.Kafka trigger, KafkaSecurity security)
            throws IOException, InterruptedException {
        KafkaOffsetClient kafka = new KafkaOffsetClient(brokers, namespace, security);
        BrokerAddress coordinator = findCoordinator(kafka, trigger);
        // These are read first, so that a valid offset is never beyond the end of its partition.
        Map<Partition, Long> committed = kafka.fetchCommittedOffsets(coordinator, trigger.consumerGroup());
        Set<String> topics = trigger.topics() == null || trigger.topics().isEmpty()
                ? committed.keySet().stream().map(Partition::topic).collect(Collectors.toSet())
                : Set.copyOf(trigger.topics());
        if (topics.isEmpty()) {
            throw new IOException(
                    "group %s has no committed offsets: set kafka.topics".formatted(trigger.consumerGroup()));
        }
        List<Callable<ConsumerLag>> reads = new ArrayList<>();
        kafka.fetchPartitionsByLeader(coordinator, topics)
                .forEach((leader, partitions) ->
                        reads.add(() -> readLagFromLeader(kafka, leader, partitions, committed, trigger)));
        try (ExecutorService threads = Executors.newFixedThreadPool(
                MAX_CONCURRENT_BROKERS, Thread.ofVirtual().factory())) {
            return threads.invokeAll(reads).stream()
                    .map(Future::resultNow)
                    .reduce(ConsumerLag::plus)
                    .orElseThrow(() -> new IOException("the topics have no partitions"));
        }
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
            long records = 0;
            for (Partition partition : partitions) {
                long start = starts.getOrDefault(partition, -1L);
                long end = ends.getOrDefault(partition, -1L);
                if (start < 0 || end < start) {
                    throw new IOException("broker %s has no offsets for topic %s".formatted(broker, partition.topic()));
                }
                records += partitionLag(start, committed.getOrDefault(partition, -1L), end, trigger);
            }
            return new ConsumerLag(records, partitions.size(), null);
        } catch (IOException e) {
            return new ConsumerLag(0, partitions.size(), String.valueOf(e.getMessage()));
        }
    }

    private static long partitionLag(long start, long committed, long end, Trigger.Kafka trigger) {
        if (committed >= start && committed <= end) {
            return end - committed;
        }
        // A consumer that starts at the end skips whatever arrives while it is not running.
        return "latest".equals(trigger.offsetResetPolicy()) ? 1 : end - start;
    }

    private ConsumerLag plus(ConsumerLag other) {
        return new ConsumerLag(
                recordCount + other.recordCount,
                partitionCount + other.partitionCount,
                incompleteReason == null ? other.incompleteReason : incompleteReason);
    }
}
