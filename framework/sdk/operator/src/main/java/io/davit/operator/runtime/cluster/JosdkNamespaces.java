package io.davit.operator.runtime.cluster;

import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Causes;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.operator.runtime.workqueue.RequeueTimer;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.RegisteredController;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps java-operator-sdk reconcilers out of the configured namespaces in which they may not list their kind. That library
 * waits for every namespace before it reconciles any.
 */
final class JosdkNamespaces implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(JosdkNamespaces.class);
    private static final Duration PERMISSION_CHECK_INTERVAL = Duration.ofSeconds(30);

    private final ApiClient api;
    private final Set<String> configuredNamespaces;
    private final OperatorClock clock;
    private final Map<RegisteredController<?>, Set<String>> watchedNamespaces = new ConcurrentHashMap<>();
    private final RequeueTimer<RegisteredController<?>> timer;

    JosdkNamespaces(ApiClient api, Set<String> configuredNamespaces, OperatorClock clock) {
        this.api = api;
        this.configuredNamespaces = configuredNamespaces;
        this.clock = clock;
        this.timer = new RequeueTimer<>(clock, this::updateNamespaces);
    }

    /** Returns the namespaces to watch. If all are forbidden, it returns all, because none would mean the whole cluster. */
    Set<String> allowedNamespaces(Class<? extends HasMetadata> type) {
        if (configuredNamespaces.size() < 2 || !Namespaced.class.isAssignableFrom(type)) {
            return configuredNamespaces;
        }
        Set<String> allowed = configuredNamespaces.stream()
                .filter(namespace -> canList(Kind.of(type), namespace))
                .collect(Collectors.toSet());
        return allowed.isEmpty() ? configuredNamespaces : allowed;
    }

    /** Follows changes of a started controller's permissions. */
    void trackPermissions(RegisteredController<?> controller) {
        if (configuredNamespaces.size() > 1) {
            recordWatchedNamespaces(
                    controller,
                    controller.getConfiguration().getInformerConfig().getNamespaces());
            timer.schedule(controller, clock.now().plus(PERMISSION_CHECK_INTERVAL));
        }
    }

    boolean isForbidden(String namespace) {
        return watchedNamespaces.values().stream().anyMatch(namespaces -> !namespaces.contains(namespace));
    }

    private void updateNamespaces(RegisteredController<?> controller) {
        try {
            Set<String> current = watchedNamespaces.get(controller);
            if (!configuredNamespaces.equals(current)
                    || !controller
                            .getControllerHealthInfo()
                            .unhealthyEventSources()
                            .isEmpty()) {
                Set<String> allowed =
                        allowedNamespaces(controller.getConfiguration().getResourceClass());
                if (!allowed.equals(current)) {
                    controller.changeNamespaces(allowed);
                    recordWatchedNamespaces(controller, allowed);
                }
            }
        } catch (RuntimeException e) {
            LOG.warn(
                    "{} could not update its namespaces: {}",
                    controller.getConfiguration().getName(),
                    Causes.describe(e));
        }
        timer.schedule(controller, clock.now().plus(PERMISSION_CHECK_INTERVAL));
    }

    private void recordWatchedNamespaces(RegisteredController<?> controller, Set<String> namespaces) {
        watchedNamespaces.put(controller, namespaces);
        configuredNamespaces.stream()
                .filter(namespace -> !namespaces.contains(namespace))
                .forEach(namespace -> LOG.warn(
                        "{} skips namespace {}, in which it may not list its resources",
                        controller.getConfiguration().getName(),
                        namespace));
    }

    private boolean canList(Kind<?> kind, String namespace) {
        try {
            api.readBytes(kind.path(namespace) + "?limit=1", "application/json");
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() != 403 && e.getCode() != 404) {
                throw e;
            }
            return e.getCode() == 404; // the informer waits for the CRD
        }
    }

    @Override
    public void close() {
        timer.close();
    }
}
