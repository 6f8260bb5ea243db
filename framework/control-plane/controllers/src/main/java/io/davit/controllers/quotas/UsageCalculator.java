package io.davit.controllers.quotas;

import io.davit.model.GroupResource;
import io.davit.model.json.Json;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.runtime.discovery.ServerResource;
import io.davit.quota.Quota;
import io.davit.quota.QuotaEvaluator;
import io.davit.quota.ResourceList;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Computes the quota usage of a namespace. Each resource is listed once, and only if a quota covers it. */
final class UsageCalculator {

    private static final int PAGE_SIZE = 500;
    private static final String ACCEPT_FULL_OBJECTS = "application/json";
    private static final String ACCEPT_METADATA =
            "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json";

    private final ClusterClient api;
    private final String namespace;

    UsageCalculator(ClusterClient api, String namespace) {
        this.api = api;
        this.namespace = namespace;
    }

    /** Returns each quota's usage, with zero for unused resources. */
    List<ResourceList> calculateUsage(List<Quota> quotas, List<ServerResource> resources) {
        List<ResourceList> used = new ArrayList<>(Collections.nCopies(quotas.size(), ResourceList.empty()));
        for (ServerResource resource : resources) {
            QuotaEvaluator quotaEvaluator =
                    QuotaEvaluator.forResource(new GroupResource(resource.group(), resource.plural()));
            if (!resource.namespaced() || !resource.supportsVerbs("list")) {
                continue;
            }
            for (int i = 0; i < quotas.size(); i++) {
                addUsage(
                        used,
                        i,
                        ResourceList.withSameAmount(List.copyOf(quotas.get(i).matchingResources(quotaEvaluator)), 0));
            }
            if (quotas.stream()
                    .anyMatch(quota -> !quota.matchingResources(quotaEvaluator).isEmpty())) {
                forEachObject(
                        resource,
                        quotaEvaluator.countsObjectsOnly() ? ACCEPT_METADATA : ACCEPT_FULL_OBJECTS,
                        object -> {
                            for (int i = 0; i < quotas.size(); i++) {
                                if (quotas.get(i).appliesTo(quotaEvaluator, object)) {
                                    addUsage(
                                            used,
                                            i,
                                            quotaEvaluator
                                                    .usage(object)
                                                    .mask(quotas.get(i).matchingResources(quotaEvaluator)));
                                }
                            }
                        });
            }
        }
        return used;
    }

    private static void addUsage(List<ResourceList> used, int quota, ResourceList more) {
        used.set(quota, used.get(quota).plus(more));
    }

    private void forEachObject(ServerResource resource, String accept, Consumer<ObjectNode> action) {
        String next = "";
        do {
            String path = resource.path(namespace) + "?limit=" + PAGE_SIZE
                    + (next.isEmpty() ? "" : "&continue=" + URLEncoder.encode(next, StandardCharsets.UTF_8));
            JsonNode page = Json.parse(api.readBytes(path, accept));
            page.path("items").forEach(object -> action.accept((ObjectNode) object));
            next = page.path("metadata").path("continue").asString("");
        } while (!next.isEmpty());
    }
}
