package com.example.peer;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;

/**
 * Not an operator: a baseline for what requests and watch events cost on the JVM. It uses a bare Spring Boot
 * context, fabric8's builders and the JDK's HTTP client, serializes each object once, and caches events as text.
 * Its status has no conditions, so a change costs it one write.
 */
public class Baseline {
    static final ObjectMapper JSON = new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    static final Map<String, String> CACHE = new ConcurrentHashMap<>();
    static final Map<String, Integer> APPLIED = new ConcurrentHashMap<>();
    static Config config;
    static HttpClient http;

    record Event(WebPage object) {}

    public static void main(String[] arguments) throws Exception {
        new SpringApplicationBuilder(Baseline.class).web(WebApplicationType.NONE).run();
        config = Config.autoConfigure(null);
        http = HttpClient.newBuilder().executor(Runnable::run)
                .sslContext(SSLUtils.sslContext(null, SSLUtils.trustManagers(config))).build();
        http.send(request("version").build(), BodyHandlers.discarding());
        for (String path : new String[] {"api/v1/configmaps", "api/v1/services", "apis/apps/v1/deployments"}) {
            watch(path + "?labelSelector=" + WebPage.PART + "&", (name, event) -> {});
        }
        ExecutorService workers = Executors.newFixedThreadPool(8);
        watch("apis/example.com/v1/webpages?", (name, event) -> workers.execute(() -> {
            try {
                reconcile(name, event);
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }));
    }

    static void reconcile(String name, String event) throws Exception {
        WebPage page = JSON.readValue(event, Event.class).object();
        boolean unchanged = page.getMetadata().getGeneration() == 1 || event.startsWith("{\"type\":\"ADDED\"");
        if (page.getStatus().url() != null && unchanged) {
            return;
        }
        apply("api/v1/namespaces/default/configmaps/" + name, page.html(), page);
        apply("apis/apps/v1/namespaces/default/deployments/" + name, page.server(), page);
        apply("api/v1/namespaces/default/services/" + name, page.service(), page);
        apply("apis/example.com/v1/namespaces/default/webpages/" + name + "/status", page.statusPatch(), null);
    }

    static void apply(String path, HasMetadata object, WebPage owner) throws Exception {
        if (owner != null) {
            object.addOwnerReference(owner);
        }
        byte[] body = JSON.writeValueAsBytes(object);
        Integer digest = Arrays.hashCode(body);
        if (!digest.equals(APPLIED.put(path, digest))) {
            var patch = request(path + "?fieldManager=baseline&force=true").header("Content-Type", "application/apply-patch+yaml")
                    .method("PATCH", HttpRequest.BodyPublishers.ofByteArray(body));
            JSON.readValue(http.send(patch.build(), BodyHandlers.ofByteArray()).body(), object.getClass());
        }
    }

    static void watch(String path, BiConsumer<String, String> handler) throws Exception {
        var events = http.send(request(path + "watch=true&resourceVersion=0").build(), BodyHandlers.ofLines()).body();
        new Thread(() -> events.forEach(event -> {
            String name = name(event);
            CACHE.put(path + name, event);
            handler.accept(name, event);
        })).start();
    }

    static String name(String event) {
        try (JsonParser parser = JSON.createParser(event)) {
            while (parser.nextToken() != JsonToken.FIELD_NAME || !parser.currentName().equals("name")) {}
            return parser.nextTextValue();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    static HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(config.getMasterUrl() + path)).header("Authorization", "Bearer " + config.getAutoOAuthToken());
    }
}
