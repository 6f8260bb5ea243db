package io.davit.metricsserver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.davit.model.concurrent.Concurrently;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the resource usage of nodes and pods from the kubelets, and caches it for a few seconds. */
final class KubeletScraper {

    private static final Logger LOG = LoggerFactory.getLogger(KubeletScraper.class);
    private static final Duration CACHE_TTL = Duration.ofSeconds(10);
    private static final int SCRAPE_CONCURRENCY = 16;

    private final ClusterClient clusterClient;
    private final Supplier<Instant> clock;
    private final Map<String, ScrapeResult> resultsByNode = new ConcurrentHashMap<>();

    KubeletScraper(ClusterClient clusterClient, Supplier<Instant> clock) {
        this.clusterClient = clusterClient;
        this.clock = clock;
    }

    private record ScrapeResult(Instant time, JsonNode summary) {}

    /** Returns the stats summary of each node that responds. */
    Map<String, JsonNode> fetchStatsSummaries(Collection<String> nodes) {
        resultsByNode.values().removeIf(response -> isExpired(response));
        Map<String, JsonNode> summaries = new HashMap<>();
        Concurrently.map(
                        Set.copyOf(nodes),
                        SCRAPE_CONCURRENCY,
                        node -> Map.entry(
                                node,
                                resultsByNode
                                        .computeIfAbsent(node, this::scrape)
                                        .summary()))
                .stream()
                .filter(each -> !each.getValue().isMissingNode())
                .forEach(each -> summaries.put(each.getKey(), each.getValue()));
        return summaries;
    }

    private boolean isExpired(ScrapeResult response) {
        return response.time().plus(CACHE_TTL).isBefore(clock.get());
    }

    private ScrapeResult scrape(String node) {
        JsonNode summary;
        try {
            summary = clusterClient.read("/api/v1/nodes/" + node + "/proxy/stats/summary", JsonNode.class);
        } catch (KubernetesClientException e) {
            LOG.warn("cannot scrape node {}: {}", node, e.getMessage());
            summary = MissingNode.getInstance();
        }
        return new ScrapeResult(clock.get(), summary);
    }
}
