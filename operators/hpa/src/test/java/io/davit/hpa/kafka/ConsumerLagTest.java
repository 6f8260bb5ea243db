package io.davit.hpa.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.await.Await;
import io.davit.crds.autoscaling.Trigger;
import io.davit.hpa.http.Endpoint;
import io.davit.hpa.http.EndpointAllowlist;
import io.davit.pki.Credential;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.pki.Pem;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("e2e")
class ConsumerLagTest {

    private static final Keyring KEYRING = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
    private static final Endpoint.Tls TLS =
            new Endpoint.Tls(Pem.certificates(List.of(KEYRING.authority())), null, null);
    private static final KafkaSecurity PLAINTEXT = new KafkaSecurity(null, null, "", "");
    private static final ConsumerLag EXPECTED_ORDERS_LAG = new ConsumerLag(16, 3, null);

    private static KafkaBroker broker;
    private static BrokerPool pool;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        pool = createPool("127.0.0.1:*", "127.0.0.1/32");
        broker = new KafkaBroker(directory, KEYRING, null);
        broker.createTopicWithRecords("orders", 10, 1, 1, 1);
        broker.commitOffsets("orders", 10, 4);
    }

    @AfterAll
    static void stop() {
        pool.close();
        broker.close();
    }

    private static BrokerPool createPool(String allowed, String... networks) {
        return new BrokerPool(
                new EndpointAllowlist(List.of("kafka://" + allowed), List.of(networks)), Duration.ofSeconds(30));
    }

    private static Trigger.Kafka trigger(String group, String policy, String... topics) {
        return new Trigger.Kafka(List.of(broker.plaintextAddress), group, List.of(topics), false, null, policy, false);
    }

    private static ConsumerLag readLag(Trigger.Kafka trigger) throws Exception {
        return ConsumerLag.read(pool, "shop", trigger, PLAINTEXT);
    }

    private static ConsumerLag readOrdersLag(KafkaSecurity security, String... servers) throws Exception {
        return ConsumerLag.read(
                pool,
                "shop",
                new Trigger.Kafka(List.of(servers), "orders", List.of("orders"), true, null, "earliest", false),
                security);
    }

    @Test
    void appliesOffsetResetPolicyToUncommittedPartitions() throws Exception {
        assertThat(readLag(trigger("orders", "earliest")))
                .returns(16L, ConsumerLag::recordCount)
                .returns(null, ConsumerLag::incompleteReason);
        assertThat(readLag(trigger("orders", "latest")).recordCount()).isEqualTo(7);
        assertThat(readLag(trigger("new", "earliest", "orders")).recordCount()).isEqualTo(30);
        assertThatThrownBy(() -> readLag(trigger("new", "earliest"))).hasMessageContaining("set kafka.topics");
    }

    @Test
    void resetsOffsetsThatAreOutOfRange() throws Exception {
        broker.createTopicWithRecords("expired", 10, 1, 1);
        broker.commitOffsets("expired", 2, 500);
        broker.admin
                .deleteRecords(Map.of(new TopicPartition("expired", 0), RecordsToDelete.beforeOffset(7)))
                .all()
                .get();

        assertThat(readLag(trigger("expired", "earliest")).recordCount()).isEqualTo(3 + 10);
        assertThat(readLag(trigger("expired", "latest")))
                .returns(3L + 1, ConsumerLag::recordCount)
                .returns(true, ConsumerLag::needsConsumer);
    }

    @Test
    void countsTheOtherTopicsAndDoesNotCreateAMissingOne() throws Exception {
        assertThat(readLag(trigger("orders", "earliest", "orders", "typo")))
                .isEqualTo(new ConsumerLag(16, 3, null, false, "topic typo: does not exist"));
        assertThatThrownBy(() -> readLag(trigger("orders", "earliest", "typo")))
                .hasMessage("topic typo: does not exist");
        assertThat(broker.admin.listTopics().names().get()).doesNotContain("typo");
    }

    @ParameterizedTest
    @CsvSource({"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"})
    void authenticatesEachSaslCredentialSeparately(String mechanism) throws Exception {
        assertThat(readOrdersLag(
                        new KafkaSecurity(TLS, mechanism, KafkaBroker.USER, KafkaBroker.PASSWORD), broker.saslAddress))
                .isEqualTo(EXPECTED_ORDERS_LAG);
        assertThatThrownBy(() ->
                        readOrdersLag(new KafkaSecurity(TLS, mechanism, KafkaBroker.USER, "other"), broker.saslAddress))
                .hasMessageEndingWith("the username or password is wrong");
    }

    @Test
    void authenticatesWithACertificate() throws Exception {
        Credential user = KEYRING.client("scaler", List.of());

        assertThat(readOrdersLag(
                        withTls(new Endpoint.Tls(TLS.caCertificates(), user.certificatePem(), user.keyPem())),
                        broker.mutualTlsAddress))
                .isEqualTo(EXPECTED_ORDERS_LAG);
        assertThatThrownBy(() -> readOrdersLag(withTls(TLS), broker.mutualTlsAddress))
                .isInstanceOf(IOException.class);
    }

    private static KafkaSecurity withTls(Endpoint.Tls tls) {
        return new KafkaSecurity(tls, null, "", "");
    }

    @Test
    void verifiesTheCertificateAndNameOfTheBroker() {
        BrokerAddress otherName = new BrokerAddress(
                "other.invalid", BrokerAddress.parse(broker.saslAddress).port());

        assertThatThrownBy(() -> readOrdersLag(withTls(Endpoint.Tls.DEFAULT), broker.saslAddress))
                .hasMessageContaining("unable to find valid certification path");
        assertThatThrownBy(() -> BrokerConnection.open(
                        otherName, InetAddress.getLoopbackAddress(), withTls(TLS), Duration.ofSeconds(30)))
                .hasMessageContaining("matching other.invalid");
    }

    @Test
    void reportsTlsOrSaslMismatchWithTheBroker() {
        assertThatThrownBy(() -> readOrdersLag(PLAINTEXT, broker.saslAddress)).hasMessageContaining("kafka.tls");
        assertThatThrownBy(() -> readOrdersLag(withTls(TLS), broker.plaintextAddress))
                .hasMessageContaining("kafka.tls");
        assertThatThrownBy(() -> readOrdersLag(withTls(TLS), broker.saslAddress))
                .hasMessageContaining("kafka.sasl");
    }

    @Test
    void reportsPartialLagWhenBrokerIsDownOrNotAllowed(@TempDir Path directory) throws Exception {
        Trigger.Kafka trigger = trigger("spread", "earliest", "spread");
        String stopped;
        try (KafkaBroker second = new KafkaBroker(directory, KEYRING, broker);
                BrokerPool onlyFirst = createPool(broker.plaintextAddress, "127.0.0.1/32")) {
            stopped = second.plaintextAddress;
            broker.createTopicWithRecords("spread", 5, 1, 2);
            assertThat(readLag(trigger)).isEqualTo(new ConsumerLag(10, 2, null));
            assertThat(ConsumerLag.read(onlyFirst, "shop", trigger, PLAINTEXT).incompleteReason())
                    .contains(second.plaintextAddress + " is not an allowed endpoint");
        }

        assertThat(readLag(trigger))
                .returns(5L, ConsumerLag::recordCount)
                .returns(2, ConsumerLag::partitionCount)
                .doesNotReturn(null, ConsumerLag::incompleteReason);
        assertThat(readOrdersLag(PLAINTEXT, stopped, broker.plaintextAddress)).isEqualTo(EXPECTED_ORDERS_LAG);
    }

    @Test
    void connectsOnlyToAllowedNetworks() {
        try (BrokerPool withoutLoopback = createPool(broker.plaintextAddress)) {
            assertThatThrownBy(
                            () -> ConsumerLag.read(withoutLoopback, "shop", trigger("orders", "earliest"), PLAINTEXT))
                    .hasMessageContaining("davit.hpa.allowed-networks");
        }
    }

    @ParameterizedTest
    @CsvSource({"classic", "consumer"})
    void reportsATopicThatTheUserMayNotDescribe(String protocol) throws Exception {
        List<String> topics = List.of(protocol, protocol + "-hidden");
        for (String topic : topics) {
            broker.createTopicWithRecords(topic, 5, 1);
        }
        broker.commitOffsets(protocol, 1);
        broker.admin
                .createAcls(List.of(new AclBinding(
                        new ResourcePattern(ResourceType.TOPIC, topics.getLast(), PatternType.LITERAL),
                        new AccessControlEntry(
                                "User:" + KafkaBroker.USER, "*", AclOperation.ALL, AclPermissionType.DENY))))
                .all()
                .get();
        KafkaSecurity user = new KafkaSecurity(TLS, "PLAIN", KafkaBroker.USER, KafkaBroker.PASSWORD);

        try (var consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        broker.plaintextAddress,
                        "group.id",
                        protocol,
                        "group.protocol",
                        protocol,
                        "enable.auto.commit",
                        "false"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.subscribe(topics);
            for (List<String> listed : List.of(topics, List.<String>of())) {
                Trigger.Kafka trigger = new Trigger.Kafka(
                        List.of(broker.saslAddress), protocol, listed, true, "PLAIN", "earliest", false);
                Await.atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                    consumer.poll(Duration.ofMillis(100));
                    ConsumerLag lag = ConsumerLag.read(pool, "shop", trigger, user);
                    assertThat(lag.recordCount()).isEqualTo(4);
                    assertThat(lag.incompleteReason()).endsWith("lacks the Describe permission");
                });
            }
            assertThat(readLag(trigger(protocol, "earliest")).incompleteReason())
                    .as("a user who may describe both")
                    .isNull();
        }
    }

    @Test
    void reportsAShareGroup() {
        String group = "workers-".repeat(20);
        try (var consumer = new KafkaShareConsumer<>(
                Map.of("bootstrap.servers", broker.plaintextAddress, "group.id", group),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            Await.atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                consumer.poll(Duration.ofMillis(100));
                assertThatThrownBy(() -> readLag(trigger(group, "earliest", "orders")))
                        .hasMessageContaining("is a share group");
            });
        }
        assertThatThrownBy(() -> readLag(trigger(group, "latest", "orders"))).hasMessageContaining("is a share group");
    }

    @ParameterizedTest
    @CsvSource({"SCRAM-SHA-256", "SCRAM-SHA-512"})
    void doesNotNormalizeThePassword(String mechanism) throws Exception {
        String password = "ä²\u00a0ﬁ🔑";
        broker.admin
                .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                        "unicode",
                        new ScramCredentialInfo(ScramMechanism.fromMechanismName(mechanism), 4096),
                        password)))
                .all()
                .get();

        Await.atMost(Duration.ofMinutes(1))
                .ignoreException(IOException.class)
                .untilAsserted(() -> assertThat(readOrdersLag(
                                new KafkaSecurity(TLS, mechanism, "unicode", password), broker.saslAddress))
                        .isEqualTo(EXPECTED_ORDERS_LAG));
    }
}
