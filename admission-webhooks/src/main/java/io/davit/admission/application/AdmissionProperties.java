package io.davit.admission.application;

import io.davit.admission.verdict.Action;
import io.davit.operator.Webhook.FailurePolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Configuration properties of the admission webhook service.
 *
 * @param ready Built-in policies by name. Each value is true, false, or an action.
 * @param action Validation action for policies that have no action or binding of their own.
 * @param parameters Parameters of built-in policies.
 * @param directory Directory with additional policies, bindings, parameters and exceptions.
 * @param resources Whether to evaluate the cluster's ValidatingPolicy, MutatingPolicy and PolicyException resources.
 * @param allowExistingViolations Default of the annotation davit.io/allow-existing-violations.
 * @param failurePolicy What happens to a write while no replica responds. Fail leaves that to the failurePolicy of each
 *     policy that denies or mutates. Ignore admits every write.
 * @param cacheSize Memory budget for the namespaces, parameters and lookups that policies read. Defaults to a quarter
 *     of the maximum heap size.
 * @param scan Background scan of existing objects.
 */
@ConfigurationProperties("davit.admission")
public record AdmissionProperties(
        @DefaultValue Map<String, String> ready,
        @DefaultValue("Warn") Action action,
        @DefaultValue Map<String, String> parameters,
        @Nullable Path directory,
        @DefaultValue("true") boolean resources,
        @DefaultValue("false") boolean allowExistingViolations,
        @DefaultValue("Fail") FailurePolicy failurePolicy,
        @Nullable DataSize cacheSize,
        @DefaultValue Scanning scan) {

    long cacheBytes() {
        return cacheSize == null ? Runtime.getRuntime().maxMemory() / 4 : Math.max(0, cacheSize.toBytes());
    }

    /**
     * The background scan.
     *
     * @param enabled Whether to scan existing objects.
     * @param interval Delay between scans.
     * @param maxResultsPerNamespace Maximum number of results listed in one report. All results are counted.
     * @param maxResults Maximum number of results listed across all reports.
     * @param policyReports Whether to store the results as PolicyReport resources.
     */
    public record Scanning(
            @DefaultValue("true") boolean enabled,
            @DefaultValue("1h") Duration interval,
            @DefaultValue("500") int maxResultsPerNamespace,
            @DefaultValue("10000") int maxResults,
            @DefaultValue("false") boolean policyReports) {}
}
