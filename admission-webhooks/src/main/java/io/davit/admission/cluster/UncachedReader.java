package io.davit.admission.cluster;

import io.davit.admission.known.ReadThrough;
import io.davit.model.meta.Meta;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads objects from the API server for one review. If that fails, the cache has the last word, as it has while a watch
 * fails. Not thread-safe.
 */
final class UncachedReader {

    private static final Logger LOG = LoggerFactory.getLogger(UncachedReader.class);

    /** For all reads together, so that the review ends within the webhooks' timeout. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final ClusterReader cluster;
    private final long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();

    UncachedReader(ClusterReader cluster) {
        this.cluster = cluster;
    }

    List<ObjectNode> read(ServedResource resource, ReadThrough.Query query) {
        long remaining = deadlineNanos - System.nanoTime();
        if (remaining <= 0) {
            return List.of();
        }
        FutureTask<List<ObjectNode>> request = new FutureTask<>(() -> list(resource, query));
        Thread.startVirtualThread(request);
        try {
            return request.get(remaining, TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("Failed to look for new objects of kind {}: {}", query.kind(), e.toString());
            return List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        } finally {
            request.cancel(true);
        }
    }

    /** Lists even a single object, because a watch needs no permission to get it. */
    private List<ObjectNode> list(ServedResource resource, ReadThrough.Query query) {
        String selector = query.name().isEmpty()
                ? "labelSelector=" + encode(query.labels().toString())
                : "fieldSelector=" + encode("metadata.name=" + query.name().replaceAll("[\\\\,=]", "\\\\$0"));
        List<ObjectNode> found = new ArrayList<>();
        cluster.readPage(resource.path(query.namespace()) + "?" + selector, object -> {
            Meta.of(object).node().remove("managedFields");
            found.add(resource.withTypeMeta(object));
        });
        return found;
    }

    private static String encode(String selector) {
        return URLEncoder.encode(selector, StandardCharsets.UTF_8);
    }
}
