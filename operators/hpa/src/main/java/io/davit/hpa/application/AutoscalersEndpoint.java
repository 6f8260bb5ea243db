package io.davit.hpa.application;

import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.explanation.DecisionDryRun;
import io.davit.hpa.replay.Replay;
import io.davit.hpa.replay.ReplayException;
import io.davit.hpa.replay.SpecChange;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.util.MimeType;
import org.springframework.util.MimeTypeUtils;

/**
 * The Actuator endpoint {@code /actuator/autoscalers/default/web}, which explains an HPA's decision. With a load, as in
 * {@code …/web/spike}, it simulates the replica count.
 */
@Endpoint(id = "autoscalers")
final class AutoscalersEndpoint {

    private static final String RECORDED_LOAD = "recorded";
    private static final MimeType SVG_MIME_TYPE = MimeType.valueOf("image/svg+xml");

    private final ClusterClient api;
    private final HpaSettings settings;
    private final Supplier<Instant> now;

    AutoscalersEndpoint(ClusterClient api, HpaSettings settings, Supplier<Instant> now) {
        this.api = api;
        this.settings = settings;
        this.now = now;
    }

    @ReadOperation(produces = "text/plain;charset=UTF-8")
    @Nullable
    String explain(@Selector String namespace, @Selector String name) {
        return api.get(HorizontalPodAutoscaler.class, namespace, name)
                .map(autoscaler -> new DecisionDryRun(api, settings, now.get()).explain(autoscaler))
                .orElse(null);
    }

    /**
     * Plots the simulated replica count for a load.
     *
     * @param load the recorded load or a synthetic one
     * @param set spec changes to compare; they are validated with a dry run, which requires permission to update HPAs
     */
    @ReadOperation
    WebEndpointResponse<String> replay(
            @Selector String namespace, @Selector String name, @Selector String load, @Nullable List<String> set) {
        if (!load.equals(RECORDED_LOAD) && !Replay.SYNTHETIC_LOADS.contains(load)) {
            return badRequest("unknown load \"" + load + "\": use recorded, steps, spike or daily");
        }
        try {
            List<SpecChange> changes = set == null
                    ? List.of()
                    : set.stream().map(SpecChange::parse).toList();
            Replay replay = new Replay(api, settings, now.get());
            return api.get(HorizontalPodAutoscaler.class, namespace, name)
                    .map(autoscaler -> replay.compare(autoscaler, changes, load.equals(RECORDED_LOAD) ? null : load))
                    .map(comparison -> new WebEndpointResponse<>(comparison.toSvg(), SVG_MIME_TYPE))
                    .orElseGet(() -> new WebEndpointResponse<>(WebEndpointResponse.STATUS_NOT_FOUND));
        } catch (ReplayException | KubernetesClientException e) {
            return badRequest(String.valueOf(e.getMessage()));
        }
    }

    private static WebEndpointResponse<String> badRequest(String reason) {
        return new WebEndpointResponse<>(reason, WebEndpointResponse.STATUS_BAD_REQUEST, MimeTypeUtils.TEXT_PLAIN);
    }
}
