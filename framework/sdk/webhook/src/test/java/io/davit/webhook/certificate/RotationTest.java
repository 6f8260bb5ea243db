package io.davit.webhook.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.pki.ClientTls;
import io.davit.pki.HostNames;
import io.davit.pki.ServerIdentity;
import io.davit.pki.ServingKeyManager;
import io.davit.webhook.server.ReviewLimits;
import io.davit.webhook.server.ReviewServer;
import io.davit.webhook.server.WebhookResponse;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An expiring CA and certificate are rotated under a load of up to 500 reviews per second. */
@Tag("slow")
@Timeout(600)
class RotationTest {

    private static final HostNames HOSTS = HostNames.of(List.of("127.0.0.1"));
    private static final Duration ROTATION_OVERLAP = Duration.ofSeconds(2);
    private static final int SENDER_COUNT = 10;
    private static final Duration REQUEST_INTERVAL = Duration.ofMillis(20);
    private static final int REVIEWS_PER_CONNECTION = 25;

    private final Certificates certificates = expiringCertificates();
    private volatile List<X509Certificate> trustedCas = certificates.caBundle();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final AtomicInteger responseCount = new AtomicInteger();
    private volatile boolean finished;

    /** The CA expires in less than two years, and the certificate in less than two months. */
    private static Certificates expiringCertificates() {
        Instant now = Instant.now();
        ServerIdentity old = ServerIdentity.create("webhooks", HOSTS, fixedClock(now.minus(Duration.ofDays(3000))))
                .renewed(HOSTS, ROTATION_OVERLAP, fixedClock(now.minus(Duration.ofDays(310))));
        return new InMemoryCertificates(old, HOSTS, ROTATION_OVERLAP, Clock.systemUTC());
    }

    private static Clock fixedClock(Instant time) {
        return Clock.fixed(time, ZoneOffset.UTC);
    }

    @Test
    void noRequestFailsDuringCertificateRotation() throws InterruptedException {
        Set<X509Certificate> servedCertificates = new HashSet<>();
        try (ReviewServer server = ReviewServer.start(
                        "127.0.0.1",
                        0,
                        new ServingKeyManager(() -> certificates.servingCertificate()),
                        ReviewLimits.DEFAULT,
                        webhookRequest -> WebhookResponse.text(200, "yes"));
                ExecutorService senders = Executors.newVirtualThreadPerTaskExecutor()) {
            URI url = URI.create("https://127.0.0.1:" + server.port() + "/check");
            for (int i = 0; i < SENDER_COUNT; i++) {
                senders.submit(() -> sendReviews(url));
            }
            List<X509Certificate> first = certificates.caBundle();
            while (certificates.caBundle().size() > 1 || certificates.caBundle().equals(first)) {
                servedCertificates.add(certificates.servingCertificate().certificate());
                // As in production, the API server receives the CA bundle first, with a short delay.
                TimeUnit.MILLISECONDS.sleep(100);
                trustedCas = certificates.caBundle();
                certificates.refresh();
            }
            finished = true;
        }
        assertThat(failures).isEmpty();
        assertThat(servedCertificates).hasSize(2);
        assertThat(responseCount).hasPositiveValue();
    }

    private void sendReviews(URI url) {
        HttpRequest review =
                HttpRequest.newBuilder(url).POST(BodyPublishers.ofString("{}")).build();
        while (!finished) {
            try (HttpClient client = HttpClient.newBuilder()
                    .sslContext(ClientTls.trusting(trustedCas, null))
                    .version(HttpClient.Version.HTTP_1_1)
                    .build()) {
                for (int i = 0; i < REVIEWS_PER_CONNECTION && !finished; i++) {
                    if (client.send(review, BodyHandlers.ofString()).statusCode() == 200) {
                        responseCount.incrementAndGet();
                    } else {
                        failures.add("another status");
                    }
                    Thread.sleep(REQUEST_INTERVAL);
                }
            } catch (IOException e) {
                failures.add(e.toString());
            } catch (InterruptedException e) {
                return;
            }
        }
    }
}
