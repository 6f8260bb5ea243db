package io.davit.hpa.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.pki.Keyring;
import io.davit.pki.Pem;
import io.davit.port.FreePort;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;

/** An Apache Kafka broker in this JVM, with listeners for plaintext, mutual TLS, and SASL over TLS. */
public final class KafkaBroker implements AutoCloseable {

    public static final String USER = "scaler";
    public static final String PASSWORD = "open-sesame";

    public final String plaintextAddress = freeAddress();
    public final String mutualTlsAddress = freeAddress();
    public final String saslAddress = freeAddress();
    final Admin admin;

    private final String controllerAddress;
    private final KafkaRaftServer server;

    /**
     * @param first the broker whose cluster to join as node 2; null to start one as node 1
     */
    public KafkaBroker(Path directory, Keyring keyring, @Nullable KafkaBroker first) throws IOException {
        controllerAddress = first == null ? freeAddress() : first.controllerAddress;
        String listeners =
                "PLAINTEXT://%s,SSL://%s,SASL_SSL://%s".formatted(plaintextAddress, mutualTlsAddress, saslAddress);
        String configuration = """
        node.id=%d
        process.roles=%s
        listeners=%s
        controller.quorum.voters=1@%s
        controller.listener.names=CONTROLLER
        listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_SSL:SASL_SSL
        log.dirs=%s
        log.cleaner.dedupe.buffer.size=2097152
        broker.session.timeout.ms=60000
        broker.heartbeat.interval.ms=500
        offsets.topic.num.partitions=1
        offsets.topic.replication.factor=1
        authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
        allow.everyone.if.no.acl.found=true
        super.users=User:ANONYMOUS
        group.initial.rebalance.delay.ms=0
        share.coordinator.state.topic.num.partitions=1
        share.coordinator.state.topic.replication.factor=1
        share.coordinator.state.topic.min.isr=1
        ssl.keystore.type=PEM
        ssl.keystore.location=%s
        ssl.truststore.type=PEM
        ssl.truststore.location=%s
        listener.name.ssl.ssl.client.auth=required
        sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256,SCRAM-SHA-512
        listener.name.sasl_ssl.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required user_%s="%s";
        listener.name.sasl_ssl.scram-sha-256.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
        listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
        """.formatted(
                        first == null ? 1 : 2,
                        first == null ? "broker,controller" : "broker",
                        listeners + (first == null ? ",CONTROLLER://" + controllerAddress : ""),
                        controllerAddress,
                        directory.resolve("data"),
                        Files.writeString(
                                directory.resolve("broker.pem"),
                                keyring.serving().keyPem() + keyring.serving().certificatePem()),
                        Files.writeString(directory.resolve("ca.pem"), Pem.certificates(List.of(keyring.authority()))),
                        USER,
                        PASSWORD);
        String user = "=[name=%s,password=%s]".formatted(USER, PASSWORD);
        Path file = Files.writeString(directory.resolve("server.properties"), configuration);
        String[] format = {
            "format",
            "--cluster-id=ZGF2aXQtdGVzdC1rYWZrYQ",
            "--config=" + file,
            "--add-scram=SCRAM-SHA-256" + user,
            "--add-scram=SCRAM-SHA-512" + user
        };
        assertThat(StorageTool.execute(format, System.out)).isZero();
        Properties properties = new Properties();
        properties.load(new StringReader(configuration));
        server = new KafkaRaftServer(KafkaConfig.fromProps(properties, false), Time.SYSTEM);
        server.startup();
        admin = Admin.create(Map.of("bootstrap.servers", plaintextAddress));
    }

    private static String freeAddress() {
        return "127.0.0.1:" + FreePort.next();
    }

    /** Creates a topic with one partition on each of the nodes, and that many records in each. */
    public void createTopicWithRecords(String topic, int records, int... nodes) throws Exception {
        Map<Integer, List<Integer>> replicas = IntStream.range(0, nodes.length)
                .boxed()
                .collect(Collectors.toMap(index -> index, index -> List.of(nodes[index])));
        admin.createTopics(List.of(new NewTopic(topic, replicas))).all().get();
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", plaintextAddress, "linger.ms", "0"),
                new StringSerializer(),
                new StringSerializer())) {
            for (int i = 0; i < records * nodes.length; i++) {
                producer.send(new ProducerRecord<>(topic, i % nodes.length, "key", "value"))
                        .get();
            }
        }
    }

    /** Commits the offsets of the first partitions, for the group that is named after the topic. */
    public void commitOffsets(String topic, long... offsets) throws Exception {
        admin.alterConsumerGroupOffsets(
                        topic,
                        IntStream.range(0, offsets.length)
                                .boxed()
                                .collect(Collectors.toMap(
                                        index -> new TopicPartition(topic, index),
                                        index -> new OffsetAndMetadata(offsets[index]))))
                .all()
                .get();
    }

    @Override
    public void close() {
        admin.close();
        server.shutdown();
        server.awaitShutdown();
    }
}
