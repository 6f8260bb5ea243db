package io.davit.standalone.replica;

import io.davit.apiserver.application.HostedApplication;
import io.davit.apiserver.application.HostedApplication.Response;
import io.davit.model.json.Json;
import io.davit.webhook.InProcessRegistration;
import io.davit.webhook.registration.WebhookEntry;
import io.davit.webhook.server.WebhookRequest;
import io.davit.webhook.server.WebhookResponse;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The checks, defaults and conversions of this process. None of them fails open. */
public final class LocalWebhooks implements InProcessRegistration {

    /** kube-apiserver's default. A shorter one only serves to fail open sooner. */
    private static final int MIN_TIMEOUT_SECONDS = 10;

    private record Registered(Supplier<JsonNode> configuration, Function<WebhookRequest, WebhookResponse> handler) {}

    private final KubernetesSerialization serialization;
    private volatile @Nullable Registered registered;

    public LocalWebhooks(KubernetesSerialization serialization) {
        this.serialization = serialization;
    }

    @Override
    public void register(Supplier<List<WebhookEntry>> entries, Function<WebhookRequest, WebhookResponse> handler) {
        registered = new Registered(SingletonSupplier.of(() -> toConfiguration(entries.get()))::obtain, handler);
    }

    /** Returns the admission webhooks for {@link #select}, or null while their beans are being created. */
    public @Nullable JsonNode configuration() {
        Registered current = registered;
        return current == null ? null : current.configuration().get();
    }

    static JsonNode select(JsonNode configuration, boolean mutating) {
        return configuration.path(phase(mutating));
    }

    private static String phase(boolean mutating) {
        return mutating ? "mutating" : "validating";
    }

    private JsonNode toConfiguration(List<WebhookEntry> entries) {
        ObjectNode configuration = Json.object();
        for (WebhookEntry entry : entries) {
            ObjectNode webhook = (ObjectNode) Json.parse(serialization.asJson(entry.webhook()));
            webhook.put("failurePolicy", "Fail")
                    .put("matchPolicy", webhook.path("matchPolicy").asString("Equivalent"))
                    .put("reinvocationPolicy", entry.reinvoked() ? "IfNeeded" : "Never")
                    .put(
                            "timeoutSeconds",
                            Math.max(
                                    MIN_TIMEOUT_SECONDS,
                                    webhook.path("timeoutSeconds").asInt(0)));
            webhook.putObject("clientConfig").put("url", HostedApplication.WEBHOOK_URL + entry.path());
            configuration.withArrayProperty(phase(entry.mutates())).add(webhook);
        }
        return configuration;
    }

    /** Calls a webhook on a thread of its own, which is interrupted at the timeout. */
    Response review(String path, byte[] review, Duration timeout) {
        Registered current = registered;
        if (current == null) {
            return Response.error(500, "the application is still creating its beans");
        }
        FutureTask<WebhookResponse> call =
                new FutureTask<>(() -> current.handler().apply(new WebhookRequest(path, review)));
        Thread.ofVirtual().name("webhook").start(call);
        try {
            WebhookResponse response = call.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            return new Response(response.status(), response.body());
        } catch (TimeoutException e) {
            return Response.error(500, "no response within " + timeout.toSeconds() + " s");
        } catch (ExecutionException e) {
            return Response.error(500, String.valueOf(e.getCause()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Response.error(500, "the request was interrupted");
        } finally {
            call.cancel(true);
        }
    }
}
