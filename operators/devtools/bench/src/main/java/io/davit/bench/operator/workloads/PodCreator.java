package io.davit.bench.operator.workloads;

import io.davit.model.internal.Benchmarks;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/**
 * Creates many small pods with sixteen concurrent requests. It uses raw JSON over the JDK's blocking connections,
 * because it shares the machine with the server and fabric8 would use a fifth of the CPU.
 */
record PodCreator(String url, SSLSocketFactory socketFactory) {

    private static final int CONCURRENCY = 16;
    private static final int TIMEOUT_MINUTES = 5;
    private static final String JSON_NAME_FIELD_PREFIX = "\"name\":\"";

    /** A scheduler name that no scheduler handles. */
    private static final String NONEXISTENT_SCHEDULER_NAME = "nobody";

    /**
     * @param config a configuration with a client certificate
     */
    static PodCreator forNamespace(String namespace, Config config) {
        try {
            return new PodCreator(
                    config.getMasterUrl() + "api/v1/namespaces/" + namespace + "/pods",
                    SSLUtils.sslContext(SSLUtils.keyManagers(config), SSLUtils.trustManagers(config))
                            .getSocketFactory());
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("the kubeconfig's certificates cannot be used: " + e, e);
        }
    }

    static PodSpec podSpec() {
        return new PodSpecBuilder()
                .addNewContainer()
                .withName("main")
                .withImage("main:1")
                .endContainer()
                .build();
    }

    /** Creates the pods and returns how many became ready per second. */
    double measureReadyRate(String name, int count) throws InterruptedException {
        try (InputStream events =
                openConnection("?watch=true&labelSelector=of%3D" + name).getInputStream()) {
            FutureTask<Integer> ready = new FutureTask<>(() -> countReady(events, count));
            Thread.startVirtualThread(ready);
            long startTime = System.nanoTime();
            createPods(name, count, "default-scheduler");
            int found = ready.get(TIMEOUT_MINUTES, TimeUnit.MINUTES);
            if (found < count) {
                throw new IllegalStateException("the watch ended when " + found + " of " + count + " pods were ready");
            }
            return ratePerSecond(count, startTime);
        } catch (IOException | ExecutionException | TimeoutException e) {
            throw new IllegalStateException("not all of " + count + " pods became ready: " + e, e);
        }
    }

    /** Creates pods that are never scheduled, and returns how many were created per second. */
    double measureCreateRate(String name, int count) {
        long startTime = System.nanoTime();
        createPods(name, count, NONEXISTENT_SCHEDULER_NAME);
        return ratePerSecond(count, startTime);
    }

    private HttpsURLConnection openConnection(String query) throws IOException {
        HttpsURLConnection request =
                (HttpsURLConnection) URI.create(url + query).toURL().openConnection(Proxy.NO_PROXY);
        request.setSSLSocketFactory(socketFactory);
        request.setRequestProperty("Accept", "application/json");
        request.setReadTimeout((int) TimeUnit.MINUTES.toMillis(TIMEOUT_MINUTES));
        return request;
    }

    /**
     * Counts ready pods in a watch stream. A pod's only container becomes ready in the same update as the pod, and the
     * first name in an event is the pod's.
     */
    private static int countReady(InputStream events, int target) throws IOException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(events, StandardCharsets.UTF_8));
        Set<String> ready = new HashSet<>();
        while (ready.size() < target) {
            String event = lines.readLine();
            if (event == null) {
                break;
            }
            if (event.contains("\"ready\":true")) {
                int name = event.indexOf(JSON_NAME_FIELD_PREFIX) + JSON_NAME_FIELD_PREFIX.length();
                ready.add(event.substring(name, event.indexOf('"', name)));
            }
        }
        return ready.size();
    }

    private void createPods(String name, int count, String scheduler) {
        String rest = """
                ","labels":{"of":"%s"}},"spec":{"schedulerName":"%s","containers":[{"name":"main","image":"main:1"}]}}""".formatted(name, scheduler);
        AtomicInteger next = new AtomicInteger();
        try {
            Benchmarks.runClients(Thread.ofPlatform(), CONCURRENCY, client -> {
                for (int number = next.getAndIncrement(); number < count; number = next.getAndIncrement()) {
                    post("{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"metadata\":{" + JSON_NAME_FIELD_PREFIX + name + "-"
                            + number + rest);
                }
            });
        } catch (IOException e) {
            throw new IllegalStateException("a pod was not created: " + e.getCause(), e);
        }
    }

    private void post(String pod) throws IOException {
        HttpsURLConnection request = openConnection("");
        request.setRequestProperty("Content-Type", "application/json");
        request.setDoOutput(true);
        try (OutputStream body = request.getOutputStream()) {
            body.write(pod.getBytes(StandardCharsets.UTF_8));
        }
        try (InputStream response = request.getInputStream()) {
            response.readAllBytes(); // the connection is reused only after the response is drained
        }
    }

    private static double ratePerSecond(int count, long startTime) {
        return count * 1e9 / (System.nanoTime() - startTime);
    }
}
