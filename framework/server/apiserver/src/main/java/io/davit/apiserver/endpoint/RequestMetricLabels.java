package io.davit.apiserver.endpoint;

import io.davit.apiserver.metrics.RequestMeters;
import io.davit.apiserver.negotiation.MediaTypes;
import io.davit.apiserver.request.RequestInfo;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;

/** Determines the metric labels of requests. */
public final class RequestMetricLabels {

    private final Catalog catalog;

    public RequestMetricLabels(Catalog catalog) {
        this.catalog = catalog;
    }

    /**
     * Counts a rejected request under the resource that it requested. All requests for unserved resources share one
     * label set.
     */
    public void recordRejection(ApiRequest request) {
        RequestInfo info = request.info();
        if (DocumentEndpoint.NON_DISCOVERY_PATHS.contains(info.path())) {
            request.observation().begin(RequestMeters.ofPath(info.path()));
            return;
        }
        ServedVersion servedVersion = info.resourceRequest() ? catalog.find(info.groupVersionResource()) : null;
        request.observation()
                .begin(
                        servedVersion == null || !hasSubresource(servedVersion, info.subresource())
                                ? RequestMeters.ofUnknownResource(verbLabel(request))
                                : metersFor(request, servedVersion));
    }

    private static boolean hasSubresource(ServedVersion servedVersion, String subresource) {
        return subresource.isEmpty() || servedVersion.definition().subresource(subresource) != null;
    }

    static RequestMeters metersFor(ApiRequest request, ServedVersion servedVersion) {
        RequestInfo info = request.info();
        boolean dryRun =
                !info.isReadOnly() && !request.query().firstValue("dryRun").isEmpty();
        String verb = ConnectEndpoint.SUBRESOURCES.contains(info.subresource()) ? "CONNECT" : verbLabel(request);
        return RequestMeters.of(verb, info, servedVersion, dryRun);
    }

    /** Returns the verb used in metrics. */
    static String verbLabel(ApiRequest request) {
        String verb = request.info().verb();
        return RequestMeters.toVerbLabel(
                verb, verb.equals("patch") && WriteRequests.mediaType(request).equals(MediaTypes.APPLY_PATCH));
    }
}
