package io.davit.hpa.application;

import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.http.Endpoint;
import io.davit.hpa.prometheus.Prometheus;
import io.davit.operator.client.Messages;
import io.davit.pki.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.diagnostics.FailureAnalyzedException;

/**
 * Configuration properties of the HPA operator. The first four correspond to kube-controller-manager's {@code
 * --horizontal-pod-autoscaler-…} flags.
 *
 * @param tolerance Maximum deviation of the metric-to-target ratio from 1 that does not trigger scaling.
 * @param downscaleStabilization Scale-down stabilization window for HPAs that do not set their own.
 * @param cpuInitializationPeriod Period after pod start during which CPU samples may be skipped.
 * @param initialReadinessDelay Period after pod start during which a pod that has never been ready counts as starting.
 * @param scrapeTimeout Timeout for scraping all pods of an HPA.
 * @param prometheus Prometheus server that evaluates the queries in HPA annotations, and in triggers without a URL.
 * @param triggerTimeout Timeout for a request to the URL of an Autoscaler's trigger.
 * @param allowedEndpoints URL patterns that triggers may use, such as https://mimir.example.com/prometheus or kafka://broker.example.com:9093. By default, none are allowed.
 * @param allowedNetworks CIDRs to which the hosts of those URLs may resolve. Defaults to all except loopback, link-local and cloud metadata addresses.
 */
@ConfigurationProperties("davit.hpa")
public record HpaProperties(
        @DefaultValue("0.1") double tolerance,
        @DefaultValue("5m") Duration downscaleStabilization,
        @DefaultValue("5m") Duration cpuInitializationPeriod,
        @DefaultValue("30s") Duration initialReadinessDelay,
        @DefaultValue("3s") Duration scrapeTimeout,
        @DefaultValue PrometheusServer prometheus,
        @DefaultValue("5s") Duration triggerTimeout,
        @DefaultValue List<String> allowedEndpoints,
        @DefaultValue List<String> allowedNetworks) {

    /**
     * A Prometheus-compatible server.
     *
     * @param url URL of the server, such as http://prometheus.monitoring:9090. Unset by default.
     * @param timeout Query timeout.
     * @param maxAge Age of a sample beyond which a result cannot cause a scale-down. Unset by default.
     * @param tokenFile File that contains a bearer token.
     * @param caFile PEM file with the CAs that verify the server, instead of the public ones.
     * @param headers Headers of each query, such as X-Scope-OrgID. {namespace} is replaced in their values.
     */
    public record PrometheusServer(
            @Nullable String url,
            @DefaultValue("5s") Duration timeout,
            @Nullable Duration maxAge,
            @Nullable Path tokenFile,
            @Nullable Path caFile,
            @DefaultValue Map<String, String> headers) {

        /** Returns null if no server is configured. */
        @Nullable
        Prometheus prometheusClient() {
            if (url == null || url.isBlank()) {
                return null;
            }
            try {
                Endpoint.parseUrl(url.replace("{namespace}", "default"));
            } catch (IllegalArgumentException e) {
                throw new FailureAnalyzedException(
                        "davit.hpa.prometheus.url is not a valid server URL: " + Messages.redact(url),
                        "Set it to a URL such as http://prometheus.monitoring:9090.");
            }
            if (caFile != null) {
                try {
                    Pem.certificates(Files.readAllBytes(caFile));
                } catch (IOException | GeneralSecurityException e) {
                    throw new FailureAnalyzedException(
                            "davit.hpa.prometheus.ca-file is not a readable file of PEM certificates: " + caFile,
                            "Mount the file with the chart values volumes and volumeMounts.");
                }
            }
            return new Prometheus(url, timeout, maxAge, tokenFile, caFile, headers);
        }
    }

    HpaSettings settings() {
        return new HpaSettings(tolerance, downscaleStabilization, cpuInitializationPeriod, initialReadinessDelay);
    }
}
