package io.davit.apiserver.published;

import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.registry.Registry;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Records the date on which each legacy, Secret-based service account token was last used, so that unused ones can be
 * cleaned up.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/service-accounts-admin/#legacy-serviceaccount-token-cleaner">Cleaner
 *     of legacy tokens</a>
 */
public final class LegacyTokenTracker {

    private static final Logger LOG = LoggerFactory.getLogger(LegacyTokenTracker.class);

    private static final GroupVersionResource CONFIG_MAPS_RESOURCE = new GroupVersionResource("", "v1", "configmaps");
    private static final GroupVersionResource SECRETS_RESOURCE = new GroupVersionResource("", "v1", "secrets");
    private static final String TRACKING_CONFIG_MAP = "kube-apiserver-legacy-service-account-token-tracking";
    private static final String SINCE_KEY = "since";
    private static final String LAST_USED_LABEL = "kubernetes.io/legacy-token-last-used";

    private final Registry registry;
    private final Clock clock;

    /** The last recorded date, by the Secret's namespace and name. */
    private final Map<String, LocalDate> lastUsedBySecret = new ConcurrentHashMap<>();

    public LegacyTokenTracker(Registry registry, Clock clock) {
        this.registry = registry;
        this.clock = clock;
    }

    /** Records in a ConfigMap when tracking began. */
    public void startTracking() {
        try {
            new ServerManagedObject(registry, CONFIG_MAPS_RESOURCE, "kube-system", TRACKING_CONFIG_MAP)
                    .createOrUpdate(map -> {
                        ObjectNode data = map.withObjectProperty("data");
                        return data.has(SINCE_KEY) ? map : withCurrentDate(map, data, SINCE_KEY);
                    });
        } catch (ApiException e) {
            LOG.warn("failed to record the start of legacy token tracking reason={}", e.message());
        }
    }

    /** Records a use asynchronously, at most once a day per Secret. */
    public void recordUse(String namespace, String secret) {
        LocalDate today = today();
        if (!today.equals(lastUsedBySecret.put(namespace + "/" + secret, today))) {
            Thread.ofVirtual().name("legacy-token-tracker").start(() -> updateLastUsedLabel(namespace, secret));
        }
    }

    private void updateLastUsedLabel(String namespace, String secret) {
        try {
            new ServerManagedObject(registry, SECRETS_RESOURCE, namespace, secret)
                    .update(object -> withCurrentDate(
                            object,
                            object.withObjectProperty("metadata").withObjectProperty("labels"),
                            LAST_USED_LABEL));
        } catch (ApiException e) {
            LOG.debug(
                    "failed to record the use of a legacy token namespace={} secret={} reason={}",
                    namespace,
                    secret,
                    e.message());
        }
    }

    private ObjectNode withCurrentDate(ObjectNode object, ObjectNode part, String field) {
        part.put(field, today().toString());
        return object;
    }

    private LocalDate today() {
        return LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
    }
}
