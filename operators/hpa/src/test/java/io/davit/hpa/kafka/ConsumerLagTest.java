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
    private static final ConsumerLag ORDERS = new ConsumerLag(16, 3, null);

    private static KafkaBroker broker;
    private static BrokerPool pool;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        pool = pool("127.0.0.1:*", "127.0.0.1/32");
        broker = new KafkaBroker(directory, KEYRING, null);
        broker.fill("orders", 10, 1, 1, 1);
        broker.commit("orders", 10, 4);
    }

    @AfterAll
    static void stop() {
        pool.close();
        broker.close();
    }

    private static BrokerPool pool(String allowed, String... networks) {
        return new BrokerPool(
                new EndpointAllowlist(List.of("kafka://" + allowed), List.of(networks)), Duration.ofSeconds(30));
    }

    private static Trigger.Kafka trigger(String group, String policy, String... topics) {
        return new Trigger.Kafka(List.of(broker.plaintext), group, List.of(topics), false, null, policy, false);
    }

    private static ConsumerLag lag(Trigger.Kafka trigger) throws Exception {
        return ConsumerLag.read(pool, "shop", trigger, PLAINTEXT);
    }

    private static ConsumerLag ordersLag(KafkaSecurity security, String... servers) throws Exception {
        return ConsumerLag.read(
                pool,
                "shop",
                new Trigger.Kafka(List.of(servers), "orders", null, true, null, "earliest", false),
                security);
    }

    @Test
    void countsPartitionsWithoutAnOffsetAsTheirConsumersWouldReadThem() throws Exception {
        assertThat(lag(trigger("orders", "earliest"))).isEqualTo(ORDERS);
        assertThat(lag(trigger("orders", "latest")).records()).isEqualTo(7);
        assertThat(lag(trigger("new", "earliest", "orders")).records()).isEqualTo(30);
        assertThatThrownBy(() -> lag(trigger("new", "earliest"))).hasMessageContaining("set kafka.topics");
    }

    @Test
    void resetsOffsetsThatAreOutOfRange() throws Exception {
        broker.fill("expired", 10, 1, 1);
        broker.commit("expired", 2, 500);
        broker.admin
                .deleteRecords(Map.of(new TopicPartition("expired", 0), RecordsToDelete.beforeOffset(7)))
                .all()
                .get();

        assertThat(lag(trigger("expired", "earliest")).records()).isEqualTo(3 + 10);
    }

    @Test
    void doesNotCreateAMissingTopic() throws Exception {
        assertThatThrownBy(() -> lag(trigger("orders", "earliest", "orders", "typo")))
                .hasMessage("topic typo: does not exist");
        assertThat(broker.admin.listTopics().names().get()).doesNotContain("typo");
    }

    @ParameterizedTest
    @CsvSource({"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"})
    void authenticatesWithSaslAndDoesNotShareTheSession(String mechanism) throws Exception {
        assertThat(ordersLag(new KafkaSecurity(TLS, mechanism, KafkaBroker.USER, KafkaBroker.PASSWORD), broker.sasl))
                .isEqualTo(ORDERS);
        assertThatThrownBy(() -> ordersLag(new KafkaSecurity(TLS, mechanism, KafkaBroker.USER, "other"), broker.sasl))
                .hasMessageEndingWith("the username or password is wrong");
    }

    @Test
    void authenticatesWithACertificate() throws Exception {
        Credential user = KEYRING.client("scaler", List.of());

        assertThat(ordersLag(
                        withTls(new Endpoint.Tls(TLS.authorities(), user.certificatePem(), user.keyPem())),
                        broker.mutualTls))
                .isEqualTo(ORDERS);
        assertThatThrownBy(() -> ordersLag(withTls(TLS), broker.mutualTls)).isInstanceOf(IOException.class);
    }

    private static KafkaSecurity withTls(Endpoint.Tls tls) {
        return new KafkaSecurity(tls, null, "", "");
    }

    @Test
    void verifiesTheCertificateAndNameOfTheBroker() {
        BrokerAddress otherName = new BrokerAddress(
                "other.invalid", BrokerAddress.parse(broker.sasl).port());

        assertThatThrownBy(() -> ordersLag(withTls(Endpoint.Tls.DEFAULT), broker.sasl))
                .hasMessageContaining("unable to find valid certification path");
        assertThatThrownBy(() -> BrokerConnection.open(
                        otherName, InetAddress.getLoopbackAddress(), withTls(TLS), Duration.ofSeconds(30)))
                .hasMessageContaining("matching other.invalid");
    }

    @Test
    void reportsTheSettingThatDoesNotMatchTheListener() {
        assertThatThrownBy(() -> ordersLag(PLAINTEXT, broker.sasl)).hasMessageContaining("kafka.tls");
        assertThatThrownBy(() -> ordersLag(withTls(TLS), broker.plaintext)).hasMessageContaining("kafka.tls");
        assertThatThrownBy(() -> ordersLag(withTls(TLS), broker.sasl)).hasMessageContaining("kafka.sasl");
    }

    @Test
    void reportsAGapForABrokerThatIsDownOrNotAllowed(@TempDir Path directory) throws Exception {
        Trigger.Kafka trigger = trigger("spread", "earliest", "spread");
        String stopped;
        try (KafkaBroker second = new KafkaBroker(directory, KEYRING, broker);
                BrokerPool onlyFirst = pool(broker.plaintext, "127.0.0.1/32")) {
            stopped = second.plaintext;
            broker.fill("spread", 5, 1, 2);
            assertThat(lag(trigger)).isEqualTo(new ConsumerLag(10, 2, null));
            assertThat(ConsumerLag.read(onlyFirst, "shop", trigger, PLAINTEXT).gap())
                    .contains(second.plaintext + " is not an allowed endpoint");
        }

        assertThat(lag(trigger))
                .returns(5L, ConsumerLag::records)
                .returns(2, ConsumerLag::partitions)
                .doesNotReturn(null, ConsumerLag::gap);
        assertThat(ordersLag(PLAINTEXT, stopped, broker.plaintext)).isEqualTo(ORDERS);
    }

    @Test
    void connectsOnlyToAllowedNetworks() {
        try (BrokerPool withoutLoopback = pool(broker.plaintext)) {
            assertThatThrownBy(
                            () -> ConsumerLag.read(withoutLoopback, "shop", trigger("orders", "earliest"), PLAINTEXT))
                    .hasMessageContaining("davit.hpa.allowed-networks");
        }
    }
}
