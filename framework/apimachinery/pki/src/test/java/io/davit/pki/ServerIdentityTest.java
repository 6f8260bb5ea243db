package io.davit.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServerIdentityTest {

    private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");
    private static final HostNames HOSTS = HostNames.of(List.of("pages.web.svc"));
    private static final Duration OVERLAP = Duration.ofHours(1);

    private final ServerIdentity initialIdentity = ServerIdentity.create("pages", HOSTS, clockAt(START));

    private static Clock clockAt(Instant time) {
        return Clock.fixed(time, ZoneOffset.UTC);
    }

    @Test
    void isUnchangedUntilRenewalIsDue() {
        assertThat(initialIdentity.renewed(HOSTS, OVERLAP, clockAt(START.plus(Duration.ofDays(300)))))
                .isSameAs(initialIdentity);
    }

    @Test
    void renewsAnExpiringCertificateWithTheSameCa() {
        ServerIdentity next = initialIdentity.renewed(HOSTS, OVERLAP, clockAt(START.plus(Duration.ofDays(306))));
        assertThat(next.authorities()).isEqualTo(initialIdentity.authorities());
        assertThat(next.serving()).isNotEqualTo(initialIdentity.serving());
        assertThat(next.serving().certificate().getNotAfter())
                .isAfter(initialIdentity.serving().certificate().getNotAfter());
    }

    /** A client whose CA bundle is one rotation step behind or ahead always trusts the certificate. */
    @Test
    void staysTrustedDuringCaRotation() throws CertificateException {
        List<ServerIdentity> steps = new ArrayList<>(List.of(initialIdentity));
        for (Instant now = START; now.isBefore(START.plus(Duration.ofDays(3000))); now = now.plus(Duration.ofDays(5))) {
            for (int hours = 0; hours < 4; hours++) {
                ServerIdentity next =
                        steps.getLast().renewed(HOSTS, OVERLAP, clockAt(now.plus(OVERLAP.multipliedBy(hours))));
                if (next != steps.getLast()) {
                    steps.add(next);
                }
            }
        }
        assertThat(steps.getLast().authorities()).hasSize(1).doesNotContainAnyElementsOf(initialIdentity.authorities());
        for (int i = 1; i < steps.size(); i++) {
            assertTrusts(steps.get(i - 1), steps.get(i));
            assertTrusts(steps.get(i), steps.get(i - 1));
        }
    }

    private static void assertTrusts(ServerIdentity client, ServerIdentity server) throws CertificateException {
        X509Certificate certificate = server.serving().certificate();
        assertThat(client.authorities()).anyMatch(ca -> {
            try {
                certificate.verify(ca.getPublicKey());
                return true;
            } catch (java.security.GeneralSecurityException other) {
                return false;
            }
        });
    }

    @Test
    void reissuesImmediatelyForNewHostsIfTheCaIsTrusted() {
        HostNames more = HOSTS.and(HostNames.of(List.of("other.web.svc")));
        ServerIdentity next = initialIdentity.renewed(more, OVERLAP, clockAt(START.plus(OVERLAP.multipliedBy(2))));
        assertThat(HostNames.of(next.serving().certificate()).containsAll(more)).isTrue();
    }

    @Test
    void roundTripsThroughPem() {
        assertThat(ServerIdentity.fromPem(initialIdentity.toPem())).isEqualTo(initialIdentity);
        assertThat(initialIdentity.toString()).contains("CN=pages").doesNotContain("PRIVATE");
    }

    @Test
    void reportsInvalidPemData() {
        ServerIdentity other = ServerIdentity.create("pages", HOSTS, clockAt(START));
        assertThatThrownBy(() -> ServerIdentity.fromPem(Map.of())).hasMessageContaining("missing ca.crt");
        assertRejected("ca.crt", "nonsense", "cannot be read");
        assertRejected("tls.key", other.serving().keyPem(), "tls.key does not match tls.crt");
        assertRejected("ca.key", other.serving().keyPem(), "ca.key does not match the first certificate in ca.crt");
    }

    private void assertRejected(String name, String text, String message) {
        Map<String, String> pemByName = new HashMap<>(initialIdentity.toPem());
        pemByName.put(name, text);
        assertThatThrownBy(() -> ServerIdentity.fromPem(pemByName))
                .isInstanceOf(PkiException.class)
                .hasMessageContaining(message);
    }
}
