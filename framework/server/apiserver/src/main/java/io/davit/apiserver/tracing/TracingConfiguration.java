package io.davit.apiserver.tracing;

import io.davit.apiserver.configuration.ConfigurationException;
import io.davit.apiserver.configuration.ConfigurationParser;
import io.davit.model.configuration.Section;
import io.davit.model.error.FieldErrors;

/**
 * Parses a TracingConfiguration file in kube-apiserver's format.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/cluster-administration/system-traces/#enabling-tracing-in-the-kube-apiserver">Enabling
 *     tracing</a>
 */
public final class TracingConfiguration {

    private static final int MAX_SAMPLING_RATE = 1_000_000;
    private static final String DEFAULT_ENDPOINT = "localhost:4317";

    private TracingConfiguration() {}

    /**
     * @throws ConfigurationException listing all errors
     */
    public static TracingSettings parse(String yaml) {
        FieldErrors errors = new FieldErrors();
        Section root = ConfigurationParser.read(yaml, "TracingConfiguration", errors);
        String endpoint = root.text("endpoint");
        long rate = root.number("samplingRatePerMillion", 0);
        root.end();
        if (rate < 0 || rate > MAX_SAMPLING_RATE) {
            errors.invalid(root.at("samplingRatePerMillion"), rate, "must be between 0 and 1000000");
        }
        if (!endpoint.isEmpty() && !isHostAndPort(endpoint)) {
            errors.invalid(root.at("endpoint"), endpoint, "must be a host and a port, such as " + DEFAULT_ENDPOINT);
        }
        if (!errors.isEmpty()) {
            throw ConfigurationException.of(errors.causes());
        }
        return new TracingSettings(endpoint.isEmpty() ? DEFAULT_ENDPOINT : endpoint, (int) rate);
    }

    private static boolean isHostAndPort(String endpoint) {
        int colon = endpoint.lastIndexOf(':');
        String port = endpoint.substring(colon + 1);
        return colon > 0
                && endpoint.indexOf('/') < 0
                && port.length() < 6
                && !port.isEmpty()
                && port.chars().allMatch(digit -> digit >= '0' && digit <= '9');
    }
}
