package io.davit.hpa.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
import org.apache.kafka.common.TopicPartition;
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
                new Trigger.Kafka(List.of(servers), "orders", null, true, null, "earliest", false),
                security);
    }

    @Test
    void appliesOffsetResetPolicyToUncommittedPartitions() throws Exception {
        assertThat(readLag(trigger("orders", "earliest"))).isEqualTo(EXPECTED_ORDERS_LAG);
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
    }

    @Test
    void doesNotCreateAMissingTopic() throws Exception {
        assertThatThrownBy(() -> readLag(trigger("orders", "earliest", "orders", "typo")))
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
}
