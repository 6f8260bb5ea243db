package io.davit.bench.operator.workloads;

import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** Many small pods, created by sixteen requests at a time. They are sent and read as text: this client shares the machine with the server. */
record Pods(KubernetesClient client, String namespace) {

    private static final int AT_ONCE = 16;
    private static final int PATIENCE = 5;
    private static final String NAME = "\"name\":\"";

    /** No scheduler has this name. */
    private static final String NOBODY = "nobody";

    static PodSpec spec() {
        return new PodSpecBuilder()
                .addNewContainer()
                .withName("main")
                .withImage("main:1")
                .endContainer()
                .build();
    }

    /** @return how many a second were created and became ready */
    double ready(String name, int count) throws InterruptedException {
        try (InputStream events = watch(name)) {
            FutureTask<Integer> ready = new FutureTask<>(() -> countReady(events, count));
            Thread.startVirtualThread(ready);
            long began = System.nanoTime();
            create(name, count, "default-scheduler");
            int found = ready.get(PATIENCE, TimeUnit.MINUTES);
            if (found < count) {
                throw new IllegalStateException("the watch ended when " + found + " of " + count + " pods were ready");
            }
            return perSecond(count, began);
        } catch (IOException | ExecutionException | TimeoutException e) {
            throw new IllegalStateException("not all of " + count + " pods became ready: " + e, e);
        }
    }

    /** The same pods, which nobody does anything about. */
    double onlyCreated(String name, int count) {
        long began = System.nanoTime();
        create(name, count, NOBODY);
        return perSecond(count, began);
    }

    private String path() {
        return "/api/v1/namespaces/" + namespace + "/pods";
    }

    private InputStream watch(String name) throws InterruptedException, ExecutionException {
        HttpClient http = client.getHttpClient();
        String url = client.getMasterUrl() + path().substring(1) + "?watch=true&labelSelector=of%3D" + name;
        return http.sendAsync(http.newHttpRequestBuilder().uri(url).build(), InputStream.class)
                .get()
                .body();
    }

    /** A pod's only container becomes ready in the same write as the pod. The first name in an event is the pod's. */
    private static int countReady(InputStream events, int enough) throws IOException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(events, StandardCharsets.UTF_8));
        Set<String> ready = new HashSet<>();
        while (ready.size() < enough) {
            String event = lines.readLine();
            if (event == null) {
                break;
            }
            if (event.contains("\"ready\":true")) {
                int name = event.indexOf(NAME) + NAME.length();
                ready.add(event.substring(name, event.indexOf('"', name)));
            }
        }
        return ready.size();
    }

    private void create(String name, int count, String scheduler) {
        String rest = """
                ","labels":{"of":"%s"}},"spec":{"schedulerName":"%s","containers":[{"name":"main","image":"main:1"}]}}""".formatted(name, scheduler);
        IntStream.range(0, count)
                .mapToObj(number ->
                        "{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"metadata\":{" + NAME + name + "-" + number + rest)
                .gather(Gatherers.mapConcurrent(AT_ONCE, pod -> client.raw(path(), "POST", pod)))
                .forEach(created -> {});
    }

    private static double perSecond(int count, long began) {
        return count * 1e9 / (System.nanoTime() - began);
    }
}
