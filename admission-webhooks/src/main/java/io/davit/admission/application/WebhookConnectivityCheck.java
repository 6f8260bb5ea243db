package io.davit.admission.application;

import io.davit.webhook.registration.Watchdog;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.PrintStream;
import java.time.Clock;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/** The command of {@code helm test}, which succeeds once the API server calls the webhooks. */
final class WebhookConnectivityCheck {

    private static final Duration TIMEOUT = Duration.ofSeconds(45);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private WebhookConnectivityCheck() {}

    /**
     * Returns the exit code.
     *
     * @param name the name of the webhook configurations
     */
    static int run(String name) {
        try (KubernetesClient client = new KubernetesClientBuilder().build()) {
            return run(client, name, TIMEOUT, System.out);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 1;
        }
    }

    static int run(KubernetesClient client, String name, Duration timeout, PrintStream out)
            throws InterruptedException {
        String namespace = Objects.requireNonNullElse(client.getNamespace(), "default");
        Watchdog watchdog = new Watchdog(client, name, namespace, timeout, Clock.systemUTC());
        long start = System.nanoTime();
        Optional<String> problem = findProblem(watchdog);
        while (problem.isPresent() && System.nanoTime() - start < timeout.toNanos()) {
            Thread.sleep(RETRY_DELAY);
            problem = findProblem(watchdog);
        }
        if (problem.isEmpty()) {
            out.println("The API server calls the webhooks.");
            return 0;
        }
        out.printf("""
        Policies are not being evaluated: %s
        The API server must reach the pods at webhooks.port. Open that port, or set hostNetwork=true. For details, run:
          kubectl --namespace %s get events --field-selector reason=WebhookUnavailable
        """, problem.get(), namespace);
        return 1;
    }

    private static Optional<String> findProblem(Watchdog watchdog) {
        try {
            return watchdog.problem();
        } catch (KubernetesClientException e) {
            return Optional.of("the probe failed: " + e.getMessage());
        }
    }
}
