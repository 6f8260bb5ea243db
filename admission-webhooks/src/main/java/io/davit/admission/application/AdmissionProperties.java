package io.davit.admission.application;

import io.davit.admission.verdict.Action;
import io.davit.operator.Webhook.FailurePolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Which policies the service evaluates.
 *
 * @param ready Ready-made policies by name: true, false, or an action of its own.
 * @param action What follows when an object breaks a policy that has no action or binding of its own.
 * @param parameters Parameters of ready-made policies.
 * @param directory Files with further policies, bindings, parameters and exceptions.
 * @param failurePolicy What becomes of a write while the API server cannot ask.
 * @param scan How the objects that exist already are judged.
 * @param watchdog When the webhooks are withdrawn.
 */
@ConfigurationProperties("davit.admission")
public record AdmissionProperties(
        @DefaultValue Map<String, String> ready,
        @DefaultValue("Warn") Action action,
        @DefaultValue Map<String, String> parameters,
        @Nullable Path directory,
        @DefaultValue("Ignore") FailurePolicy failurePolicy,
        @DefaultValue Scanning scan,
        @DefaultValue Watching watchdog) {

    /**
     * The background scan.
     *
     * @param enabled Whether there is one.
     * @param interval Pause between two scans.
     * @param maxResultsPerNamespace How many results a report lists; all are counted.
     * @param maxResults How many results all reports list together.
     */
    public record Scanning(
            @DefaultValue("true") boolean enabled,
            @DefaultValue("1h") Duration interval,
            @DefaultValue("500") int maxResultsPerNamespace,
            @DefaultValue("10000") int maxResults) {}

    /**
     * The watchdog.
     *
     * @param interval Pause between two probes.
     * @param patience How long nobody may answer.
     */
    public record Watching(
            @DefaultValue("5s") Duration interval,
            @DefaultValue("30s") Duration patience) {}
}
