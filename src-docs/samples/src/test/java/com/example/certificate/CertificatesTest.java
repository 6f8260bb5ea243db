package com.example.certificate;

import static io.davit.test.OptionalFault.RESTART_BETWEEN_CHANGES;
import static io.davit.test.OptionalFault.RESTORED_DEPENDENTS;
import static io.davit.test.OptionalFault.UNREADABLE_NEIGHBOR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.test.ExploreFaults;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OperatorTest(Certificates.class)
class CertificatesTest {

    static final String SHOP = """
            apiVersion: example.com/v1
            kind: Certificate
            metadata: {name: shop}
            spec: {dnsNames: [shop.example.com], issuer: ca, days: 90}
            """;

    @Test
    void waitsForItsIssuer(TestCluster cluster) throws Exception {
        Certificate shop = cluster.apply(SHOP.replace("issuer: ca", "issuer: late"));
        assertThat(cluster.awaitReason(shop, "Missing").getMessage()).contains("late does not exist");

        cluster.apply(Issuer.named("late"));
        cluster.awaitReady(shop);
        assertThat(cluster.get(Secret.class, "shop").getData()).containsKeys("tls.crt", "tls.key");
    }

    @Test
    void renewsInTime(TestCluster cluster) throws Exception {
        cluster.apply(Issuer.named("ca"));
        Instant end = cluster.awaitReady(cluster.<Certificate>apply(SHOP)).getStatus().notAfter();
        Secret pair = cluster.get(Secret.class, "shop");

        cluster.advance(Duration.ofDays(59));
        cluster.awaitIdle();
        assertThat(cluster.get(Secret.class, "shop")).isEqualTo(pair);

        cluster.advance(Duration.ofDays(2));
        cluster.await(Certificate.class, "shop", it -> it.getStatus().notAfter().isAfter(end));
        cluster.awaitIdle();
    }

    @Tag("slow")
    @ExploreFaults
    void isIssuedDespiteFaults(TestCluster cluster) throws Exception {
        cluster.apply(Issuer.named("ca"));
        cluster.awaitReady(cluster.apply(SHOP));
    }

    @ExploreFaults(atWrites = false, include = {UNREADABLE_NEIGHBOR, RESTORED_DEPENDENTS, RESTART_BETWEEN_CHANGES})
    @Tag("slow")
    void keepsItsKeyThroughRestoresAndRestarts(TestCluster cluster) throws Exception {
        cluster.apply(Issuer.named("ca"));
        cluster.awaitReady(cluster.apply(SHOP));
        cluster.awaitReady(cluster.apply(SHOP.replace("[shop.example.com]", "[www.example.com]")));
    }

    @Test
    void reissuesWhenNamesChange(TestCluster cluster) throws Exception {
        cluster.apply(Issuer.named("ca"));
        cluster.awaitReady(cluster.apply(SHOP));
        Secret pair = cluster.get(Secret.class, "shop");

        cluster.apply(SHOP.replace("[shop.example.com]", "[shop.example.com, www.example.com]"));
        cluster.await(Secret.class, "shop", it -> !it.getData().equals(pair.getData()));
        cluster.awaitIdle();
    }

    @Test
    void reportsAnInvalidIssuer(TestCluster cluster) {
        cluster.apply("""
                apiVersion: v1
                kind: Secret
                metadata: {name: empty}
                """);
        String manifest = SHOP.replace("name: shop", "name: other").replace("issuer: ca", "issuer: empty");
        Certificate shop = cluster.apply(manifest);
        assertThat(cluster.awaitReason(shop, "MissingKey").getMessage()).contains("Secret empty has no key 'tls.");
    }

    @Test
    void rejectsACertificateWithoutNames(TestCluster cluster) {
        assertThatThrownBy(() -> cluster.apply(SHOP.replace("[shop.example.com]", "[]")))
                .hasMessageContaining("spec.dnsNames");
        assertThatThrownBy(() -> cluster.apply(SHOP.replace("90", "0"))).hasMessageContaining("spec.days");
    }
}
