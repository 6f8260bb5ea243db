package io.davit.webhook.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.pki.HostNames;
import io.davit.pki.ServerIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MountedCertificatesTest {

    private static final Duration ROTATION_OVERLAP = Duration.ofMinutes(10);

    @TempDir
    private Path directory;

    private Instant now = Instant.parse("2026-03-01T12:00:00Z");
    private final Clock clock = new Clock() {
        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }

        @Override
        public Instant instant() {
            return now;
        }
    };
    private final ServerIdentity firstIdentity = newIdentity();
    private final ServerIdentity secondIdentity = newIdentity();

    private ServerIdentity newIdentity() {
        return ServerIdentity.create("pages", HostNames.of(List.of("pages.web.svc")), clock);
    }

    @BeforeEach
    void mountFirstIdentity() throws IOException {
        mount(firstIdentity);
    }

    private void mount(ServerIdentity identity) throws IOException {
        for (String name : List.of("ca.crt", "tls.crt", "tls.key")) {
            Files.writeString(directory.resolve(name), identity.toPem().get(name));
        }
    }

    @Test
    void publishesANewCaBeforeServingItsCertificate() throws IOException {
        X509Certificate old = firstIdentity.authorities().getFirst();
        X509Certificate next = secondIdentity.authorities().getFirst();
        MountedCertificates certificates = new MountedCertificates(directory, ROTATION_OVERLAP, clock);
        mount(secondIdentity);

        certificates.refresh();
        certificates.refresh();
        assertThat(certificates.caBundle()).containsExactly(next, old);
        assertThat(certificates.servingCertificate()).isEqualTo(firstIdentity.serving());

        now = now.plus(ROTATION_OVERLAP);
        certificates.refresh();
        certificates.refresh();
        assertThat(certificates.servingCertificate()).isEqualTo(secondIdentity.serving());
        assertThat(certificates.caBundle()).containsExactly(next, old);

        now = now.plus(ROTATION_OVERLAP);
        certificates.refresh();
        assertThat(certificates.caBundle()).containsExactly(next);
    }

    @Test
    void servesANewCertificateOfTheSameCaImmediately() throws IOException {
        MountedCertificates certificates = new MountedCertificates(directory, ROTATION_OVERLAP, clock);
        now = now.plus(Duration.ofDays(306));
        ServerIdentity renewed = firstIdentity.renewed(HostNames.of(List.of("pages.web.svc")), ROTATION_OVERLAP, clock);
        mount(renewed);
        certificates.refresh();
        assertThat(certificates.servingCertificate()).isEqualTo(renewed.serving());
    }

    @Test
    void reportsWhichFileIsMissing() throws IOException {
        Files.delete(directory.resolve("ca.crt"));
        assertThatThrownBy(() -> new MountedCertificates(directory, ROTATION_OVERLAP, clock))
                .hasMessageContaining("ca.crt");
    }
}
