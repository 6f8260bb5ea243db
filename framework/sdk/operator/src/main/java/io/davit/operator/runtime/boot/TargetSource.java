package io.davit.operator.runtime.boot;

import io.davit.operator.runtime.reconcile.placement.Target;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.function.Function;

/** Provides the targets of the operators. A bean of this type replaces those in the properties, as in a test. */
@FunctionalInterface
public interface TargetSource {

    /**
     * Returns the targets as they are now. It is called repeatedly, and must not connect to them. A target with a known name
     * keeps its connection while its location and its {@link Target#configVersion} stay the same.
     *
     * @param clients creates a client with the application's interceptors and metrics
     */
    List<Target> targets(Function<Config, KubernetesClient> clients);
}
