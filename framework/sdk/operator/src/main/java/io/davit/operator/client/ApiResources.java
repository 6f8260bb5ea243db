package io.davit.operator.client;

import io.davit.operator.runtime.discovery.Discovery;
import java.util.List;
import java.util.Map;

/**
 * The result of API discovery.
 *
 * @param resources each resource in its preferred version
 * @param failed the reason by group version, for those whose discovery failed, so that resources may be missing
 */
public record ApiResources(List<ApiResource> resources, Map<String, String> failed) {

    /** The {@code Accept} header that requests aggregated discovery from {@code /api} and {@code /apis}. */
    public static final String ACCEPT = Discovery.ACCEPT_HEADER;

    /** Fails unless this is the kind of an aggregated discovery document. Old servers ignore {@link #ACCEPT}. */
    public static void requireAggregated(String kind) {
        Discovery.requireAggregated(kind);
    }
}
