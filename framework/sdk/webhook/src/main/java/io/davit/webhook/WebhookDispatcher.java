package io.davit.webhook;

import io.davit.webhook.WebhookMeters.Verdict;
import io.davit.webhook.registration.Registration;
import io.davit.webhook.registration.WebhookPaths;
import io.davit.webhook.review.AdmissionReviews;
import io.davit.webhook.review.AdmissionWebhook;
import io.davit.webhook.review.ConversionReviews;
import io.davit.webhook.review.MalformedReviewException;
import io.davit.webhook.review.ReviewEndpoint;
import io.davit.webhook.server.WebhookRequest;
import io.davit.webhook.server.WebhookResponse;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Routes each request to its webhook and records metrics. */
public final class WebhookDispatcher implements Function<WebhookRequest, WebhookResponse> {

    private static final Logger LOG = LoggerFactory.getLogger(WebhookDispatcher.class);
    private static final int HTTP_BAD_REQUEST = 400;
    private static final int HTTP_NOT_FOUND = 404;
    private static final int HTTP_INTERNAL_SERVER_ERROR = 500;

    private final Map<String, Webhook> webhooksByPath = new HashMap<>();
    private final WebhookMeters meters;

    private record Webhook(String name, Handler handler) {}

    private record HandlerResult(Verdict verdict, byte[] body) {}

    private interface Handler {

        HandlerResult handle(byte[] body) throws Exception;
    }

    public WebhookDispatcher(
            List<AdmissionWebhook> webhooksByPath,
            List<ReviewEndpoint> endpoints,
            AdmissionReviews reviews,
            ConversionReviews conversions,
            MeterRegistry registry) {
        this.meters = new WebhookMeters(registry);
        webhooksByPath.forEach(webhook -> {
            register(
                    WebhookPaths.VALIDATE_PATH_PREFIX + webhook.name(),
                    webhook.name(),
                    body -> handle(reviews.check(webhook, body)));
            register(
                    WebhookPaths.MUTATE_PATH_PREFIX + webhook.name(),
                    webhook.name(),
                    body -> handle(reviews.mutate(webhook, body)));
        });
        endpoints.forEach(endpoint ->
                register(WebhookPaths.pathFor(endpoint), endpoint.name(), body -> handle(endpoint.answer(body))));
        register(
                WebhookPaths.CONVERT_PATH,
                "convert",
                body -> new HandlerResult(Verdict.CONVERTED, conversions.handle(body)));
        register(
                WebhookPaths.PROBE_PATH,
                "trial",
                body -> handle(reviews.reject(body, Registration.PROBE_DENIAL_MESSAGE)));
    }

    private void register(String path, String name, Handler handler) {
        webhooksByPath.put(path, new Webhook(name, handler));
    }

    private static HandlerResult handle(AdmissionReviews.Answer result) {
        return new HandlerResult(result.allowed() ? Verdict.ALLOWED : Verdict.DENIED, result.body());
    }

    /** Returns an error response for any failure, so that the {@code failurePolicy} applies. */
    @Override
    public WebhookResponse apply(WebhookRequest webhookRequest) {
        Webhook webhook = webhooksByPath.get(webhookRequest.path());
        if (webhook == null) {
            return WebhookResponse.text(HTTP_NOT_FOUND, "there is no webhook at " + webhookRequest.path());
        }
        long startTime = System.nanoTime();
        Verdict verdict = Verdict.FAILED;
        try {
            HandlerResult response = webhook.handler().handle(webhookRequest.body());
            verdict = response.verdict();
            return WebhookResponse.json(response.body());
        } catch (MalformedReviewException e) {
            return WebhookResponse.text(HTTP_BAD_REQUEST, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return WebhookResponse.text(HTTP_INTERNAL_SERVER_ERROR, webhook.name() + " was interrupted");
        } catch (Exception | LinkageError | StackOverflowError | AssertionError e) {
            LOG.error("The webhook {} failed", webhook.name(), e);
            return WebhookResponse.text(
                    HTTP_INTERNAL_SERVER_ERROR,
                    "%s failed: %s"
                            .formatted(
                                    webhook.name(),
                                    e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage()));
        } finally {
            meters.recordLatency(webhook.name(), verdict, System.nanoTime() - startTime);
        }
    }
}
