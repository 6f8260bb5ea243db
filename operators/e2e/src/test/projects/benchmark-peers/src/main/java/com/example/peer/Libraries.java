package com.example.peer;

import static com.example.peer.Baseline.APPLIED;
import static com.example.peer.Baseline.CACHE;
import static com.example.peer.Baseline.JSON;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import java.io.BufferedReader;
import java.io.Reader;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/**
 * The {@link Baseline} on the libraries that a Davit operator needs, without any of Davit's: Spring Boot's
 * auto-configuration with Actuator and Micrometer, and fabric8's HTTP client. It writes the same status as
 * Davit, with {@code observedGeneration} and conditions, but computes none of it. It has no informers, leader election or
 * HTTP server.
 */
@EnableAutoConfiguration
public class Libraries {
    static KubernetesClient client;

    public static void main(String[] arguments) throws Exception {
        SpringApplication.run(Libraries.class);
        client = new KubernetesClientBuilder().build();
        for (String path : new String[] {"api/v1/configmaps", "api/v1/services", "apis/apps/v1/deployments"}) {
            watch(path + "?labelSelector=" + WebPage.PART + "&", (name, event) -> {});
        }
        ExecutorService workers = Executors.newFixedThreadPool(8);
        watch("apis/example.com/v1/webpages?", (name, event) -> workers.execute(() -> {
            try {
                reconcile(name, JSON.readValue(event, Baseline.Event.class).object());
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }));
    }

    static void reconcile(String name, WebPage page) throws Exception {
        if (page.hasCurrentStatus()) {
            return;
        }
        apply("api/v1/namespaces/default/configmaps/" + name, page.html(), page);
        apply("apis/apps/v1/namespaces/default/deployments/" + name, page.server(), page);
        apply("api/v1/namespaces/default/services/" + name, page.service(), page);
        apply("apis/example.com/v1/namespaces/default/webpages/" + name + "/status", page.statusPatchWithConditions(), null);
    }

    static void apply(String path, HasMetadata object, WebPage owner) throws Exception {
        if (owner != null) {
            object.addOwnerReference(owner);
        }
        String body = JSON.writeValueAsString(object);
        Integer digest = body.hashCode();
        if (!digest.equals(APPLIED.put(path, digest))) {
            var patch = request(path + "?fieldManager=libraries&force=true").patch("application/apply-patch+yaml", body);
            JSON.readValue(client.getHttpClient().sendAsync(patch.build(), byte[].class).get().body(), object.getClass());
        }
    }

    static void watch(String path, BiConsumer<String, String> handler) {
        var response = client.getHttpClient().sendAsync(request(path + "watch=true&resourceVersion=0").build(), Reader.class);
        new Thread(() -> new BufferedReader(response.join().body()).lines().forEach(event -> {
            String name = Baseline.name(event);
            CACHE.put(path + name, event);
            handler.accept(name, event);
        })).start();
    }

    static HttpRequest.Builder request(String path) {
        return client.getHttpClient().newHttpRequestBuilder().uri(client.getMasterUrl() + path);
    }
}
