package io.davit.bench.operator.webhooks;

import io.davit.bench.ReviewBench;
import io.davit.operator.plan.WebhookPlan;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.pki.HostNames;
import io.davit.pki.ServerIdentity;
import io.davit.pki.ServingKeyManager;
import io.davit.webhook.WebhookDispatcher;
import io.davit.webhook.registration.WebhookPaths;
import io.davit.webhook.review.AdmissionReviews;
import io.davit.webhook.review.AdmissionWebhook;
import io.davit.webhook.review.ConstraintCheck;
import io.davit.webhook.review.ConversionReviews;
import io.davit.webhook.review.ReviewEndpoint;
import io.davit.webhook.server.ReviewLimits;
import io.davit.webhook.server.ReviewServer;
import io.davit.webhook.server.WebhookRequest;
import io.davit.webhook.server.WebhookResponse;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** Benchmarks a webhook and sets of policies with repeated admission reviews of one pod. */
public final class WebhookBench {

    private static final String LOOPBACK_ADDRESS = "127.0.0.1";
    private static final List<PolicySetSize> POLICY_SET_SIZES = List.of(
            new PolicySetSize(100, PolicyFixtures.BUILT_IN_POD_POLICY_COUNT),
            new PolicySetSize(1_000, PolicyFixtures.BUILT_IN_POD_POLICY_COUNT),
            new PolicySetSize(100, 90));

    private record PolicySetSize(int total, int matching) {}

    private WebhookBench() {}

    /**
     * Runs the benchmark and returns the results as a table.
     *
     * @param roundDuration the duration of each measurement
     * @param progress receives a line for each step
     */
    public static String run(Duration roundDuration, PrintStream progress) throws IOException {
        List<AdmissionWebhook> webhooks =
                AdmissionWebhook.of(Map.of(), Map.of(WebhookPlan.of(TaggedImages.class), new TaggedImages()));
        Map<String, Function<WebhookRequest, WebhookResponse>> handlers = new LinkedHashMap<>();
        handlers.put(
                "a @Check method",
                handlerFor(
                        WebhookPaths.VALIDATE_PATH_PREFIX + webhooks.getFirst().name(), webhooks, List.of()));
        for (PolicySetSize size : POLICY_SET_SIZES) {
            ReviewEndpoint policies = PolicyFixtures.createWebhook(size.total(), size.matching());
            handlers.put(
                    "%,d policies, %d match".formatted(size.total(), size.matching()),
                    handlerFor(WebhookPaths.pathFor(policies), List.of(), List.of(policies)));
        }
        return run(List.copyOf(handlers.keySet()), List.copyOf(handlers.values()), roundDuration, progress);
    }

    private static Function<WebhookRequest, WebhookResponse> handlerFor(
            String path, List<AdmissionWebhook> webhooks, List<ReviewEndpoint> endpoints) {
        KubernetesJson json = new KubernetesJson();
        WebhookDispatcher dispatcher = new WebhookDispatcher(
                webhooks,
                endpoints,
                new AdmissionReviews(json.mapper(), ConstraintCheck.none()),
                new ConversionReviews(json.mapper()),
                new SimpleMeterRegistry());
        return webhookRequest -> dispatcher.apply(new WebhookRequest(path, webhookRequest.body()));
    }

    /** Serves all handlers from one server, each at the path of its index, and measures them. */
    private static String run(
            List<String> titles,
            List<Function<WebhookRequest, WebhookResponse>> handlers,
            Duration roundDuration,
            PrintStream progress)
            throws IOException {
        ServerIdentity identity =
                ServerIdentity.create("bench", HostNames.of(List.of(LOOPBACK_ADDRESS)), Clock.systemUTC());
        try (ReviewServer server = ReviewServer.start(
                        LOOPBACK_ADDRESS,
                        0,
                        new ServingKeyManager(identity::serving),
                        ReviewLimits.DEFAULT,
                        webhookRequest -> handlers.get(
                                        Integer.parseInt(webhookRequest.path().substring(1)))
                                .apply(webhookRequest));
                InputStream review = WebhookBench.class.getResourceAsStream("review.json")) {
            Map<String, URI> urls = new LinkedHashMap<>();
            titles.forEach(title -> urls.put(
                    title, URI.create("https://%s:%d/%d".formatted(LOOPBACK_ADDRESS, server.port(), urls.size()))));
            return ReviewBench.run(urls, Objects.requireNonNull(review).readAllBytes(), roundDuration, progress);
        }
    }
}
