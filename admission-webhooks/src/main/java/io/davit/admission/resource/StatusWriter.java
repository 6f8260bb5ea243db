package io.davit.admission.resource;

import io.davit.admission.manifest.Manifest;
import io.davit.model.GroupVersionKind;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Updates the status of resources. Every replica does so, without leader election: they compute the same status, and
 * the {@code resourceVersion} lets only the first write succeed.
 */
final class StatusWriter {

    private static final Logger LOG = LoggerFactory.getLogger(StatusWriter.class);

    /** Keeps replicas that disagree, as during a rollout, from overwriting each other in a loop. */
    private static final Duration MIN_REWRITE_INTERVAL = Duration.ofSeconds(20);

    private final ClusterClient api;
    private final Map<GroupVersionKind, String> pluralsByKind;
    private final Clock clock;
    private final Map<String, WrittenStatus> lastWrittenByUid = new HashMap<>();

    private record WrittenStatus(
            long generation, Readiness readiness, @Nullable Revision lastValid, Instant writtenAt) {}

    StatusWriter(ClusterClient api, Map<GroupVersionKind, String> pluralsByKind, Clock clock) {
        this.api = api;
        this.pluralsByKind = pluralsByKind;
        this.clock = clock;
    }

    void write(ObjectNode resource, Readiness readiness, @Nullable Revision lastValid) {
        Meta meta = Meta.of(resource);
        Instant now = clock.instant();
        ObjectNode status = readiness.toStatus(resource, lastValid, now);
        WrittenStatus before = lastWrittenByUid.get(meta.uid());
        if (status.equals(resource.get("status"))
                || (before != null
                        && before.equals(new WrittenStatus(meta.generation(), readiness, lastValid, before.writtenAt()))
                        && now.isBefore(before.writtenAt().plus(MIN_REWRITE_INTERVAL)))) {
            return;
        }
        GroupVersionKind kind = Manifest.kindOf(resource);
        ObjectNode updated = Json.object().setAll(resource);
        updated.set("status", status);
        try {
            api.send(
                    "PUT",
                    "/apis/%s/%s/%s/status".formatted(kind.apiVersion(), pluralsByKind.get(kind), meta.name()),
                    "application/json",
                    Json.mapper().convertValue(updated, Map.class));
            if (!readiness.isReady()) {
                LOG.warn("{} is not ready. {}", Manifest.titleOf(resource), readiness.message());
            }
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT || e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                // The watch is about to report the change.
                return;
            }
            LOG.warn("Failed to update the status of {}: {}", Manifest.titleOf(resource), e.getMessage());
        }
        lastWrittenByUid.put(meta.uid(), new WrittenStatus(meta.generation(), readiness, lastValid, now));
    }

    /** Forgets the resources that have other UIDs. */
    void retainUids(Set<String> uids) {
        lastWrittenByUid.keySet().retainAll(uids);
    }
}
