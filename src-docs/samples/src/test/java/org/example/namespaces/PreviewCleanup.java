package org.example.namespaces;

import io.davit.operator.RbacRule;
import io.davit.operator.cache.Cache;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.Namespace;
import java.time.Duration;
import java.time.Instant;
import org.springframework.stereotype.Component;

/** Deletes preview namespaces a week after their creation. */
@Component
@RbacRule(resources = "namespaces", verbs = {"list", "watch", "delete"})
class PreviewCleanup implements Controller {

    static final Duration TTL = Duration.ofDays(7);

    @Override
    public String name() {
        return "preview-cleanup";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<Namespace> previews = cluster.watch(cluster.cache(Namespace.class, "example.com/preview=true", ""));
        return key -> previews.get(key).filter(each -> !each.isMarkedForDeletion()).map(preview -> {
            Instant expiry = Instant.parse(preview.getMetadata().getCreationTimestamp()).plus(TTL);
            Duration remaining = Duration.between(cluster.now(), expiry);
            if (remaining.isPositive()) {
                return Result.requeueAfter(remaining);
            }
            cluster.api().deleteUnchanged(preview, DeletionPropagation.BACKGROUND);
            return Result.done();
        }).orElse(Result.done());
    }
}
