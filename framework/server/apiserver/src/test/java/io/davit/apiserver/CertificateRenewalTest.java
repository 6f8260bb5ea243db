package io.davit.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.pki.ClientTls;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class CertificateRenewalTest {

    private static final Duration CERTIFICATE_AGE = Duration.ofDays(320);

    @Test
    void servesWithRenewedCertificatesWithoutARestart() throws Exception {
        AtomicReference<Duration> clockLag = new AtomicReference<>(CERTIFICATE_AGE);
        InstantSource clock = () -> Instant.now().minus(clockLag.get());
        Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), clock.withZone(ZoneOffset.UTC));
        try (Store store = MemoryStore.create();
                DavitServer server = DavitServer.start(DavitServerOptions.of(store, keyring))) {
            assertThat(fetchServingCertificate(server, keyring))
                    .isEqualTo(keyring.serving().certificate());
            X509Certificate first = keyring.serving().certificate();

            clockLag.set(Duration.ZERO);
            assertThat(keyring.renew()).isTrue();

            assertThat(fetchServingCertificate(server, keyring))
                    .isEqualTo(keyring.serving().certificate())
                    .isNotEqualTo(first);
        }
    }

    /** Connects with a client certificate, and returns the server's certificate. */
    private static X509Certificate fetchServingCertificate(DavitServer server, Keyring keyring) throws Exception {
        try (HttpClient client = HttpClient.newBuilder()
                .sslContext(ClientTls.trusting(List.of(keyring.authority()), keyring.administrator()))
                .build()) {
            HttpResponse<String> response = client.send(
                    HttpRequest.newBuilder(server.url().resolve("/api/v1/configmaps"))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).isEqualTo(200);
            return (X509Certificate) response.sslSession().orElseThrow().getPeerCertificates()[0];
        }
    }
}
