package io.davit.controllers.bootstrap;

import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.controller.Controller;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.watch.Key;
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
    public Reconcile start(Cluster cluster) {
        InformerCache<Secret> secrets = cluster.watchSelected(Secret.class, BootstrapToken.FIELD_SELECTOR, Key::of);
        return key -> {
            Optional<Secret> secret = secrets.get(key).filter(found -> !found.isMarkedForDeletion());
            Optional<Duration> left = secret.map(BootstrapToken::new)
                    .flatMap(BootstrapToken::expiration)
                    .map(expiration -> Duration.between(cluster.now(), expiration));
            if (left.isPresent() && !left.get().isPositive()) {
                cluster.api().deleteUnchanged(secret.orElseThrow(), DeletionPropagation.BACKGROUND);
                return Next.change();
            }
            return new Next(left);
        };
    }
}
