package io.davit.controllers.bootstrap;

import io.davit.operator.cache.Cache;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.util.Optional;

/** Deletes bootstrap tokens when they expire. */
public final class TokenCleaner implements Controller {

    @Override
    public String name() {
        return "token-cleaner-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<Secret> secrets = cluster.watch(cluster.cache(Secret.class, "", BootstrapToken.FIELD_SELECTOR));
        return key -> {
            Optional<Secret> secret = secrets.get(key).filter(found -> !found.isMarkedForDeletion());
            Optional<Duration> left = secret.map(BootstrapToken::new)
                    .flatMap(BootstrapToken::expiration)
                    .map(expiration -> Duration.between(cluster.now(), expiration));
            if (left.isPresent() && !left.get().isPositive()) {
                cluster.api().deleteUnchanged(secret.orElseThrow(), DeletionPropagation.BACKGROUND);
                return Result.done();
            }
            return new Result(left);
        };
    }
}
