package io.davit.operator.runtime.boot;

import io.davit.operator.runtime.reconcile.placement.Target;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.function.Function;

/** Provides the targets of the operators. A bean of this type replaces those in the properties, as in a test. */
@FunctionalInterface
public interface TargetSource {

    /** @param clients creates a client with the application's interceptors and metrics */
    List<Target> targets(Function<Config, KubernetesClient> clients);
}
