package io.davit.registry.admission;

import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.model.name.GeneratedName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Defaults a pod's service account to {@code default}, and adds the account's token volume and image pull secrets.
 *
 * <p>It must be enabled explicitly: without the controller that creates the default accounts, no pod could be created.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/service-accounts-admin/#serviceaccount-admission-controller">ServiceAccount
 *     admission controller</a>
 */
public final class ServiceAccount implements AdmissionPlugin {

    private static final GroupVersionResource SERVICE_ACCOUNTS_RESOURCE =
            new GroupVersionResource("", "v1", "serviceaccounts");
    private static final String DEFAULT_SERVICE_ACCOUNT_NAME = "default";
    private static final String MIRROR_ANNOTATION = "kubernetes.io/config.mirror";
    private static final String ENFORCE_MOUNTABLE_SECRETS_ANNOTATION = "kubernetes.io/enforce-mountable-secrets";

    private static final String TOKEN_MOUNT_PATH = "/var/run/secrets/kubernetes.io/serviceaccount";
    private static final String VOLUME_NAME_PREFIX = "kube-api-access-";
    private static final int DEFAULT_FILE_MODE = 0644;
    private static final int TOKEN_EXPIRATION_SECONDS = 3607;

    /** How long to wait for the default service account of a new namespace. */
    private static final Duration DEFAULT_ACCOUNT_WAIT_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration RETRY_DELAY = Duration.ofMillis(20);

    private final AdmissionLister admissionLister;
    private final RandomGenerator random;

    public ServiceAccount(AdmissionLister admissionLister, RandomGenerator random) {
        this.random = random;
        this.admissionLister = admissionLister;
    }

    @Override
    public String name() {
        return "ServiceAccount";
    }

    @Override
    public boolean isOnByDefault() {
        return false;
    }

    @Override
    public void admit(Attributes attributes) {
        ObjectNode pod = attributes.object();
        if (!appliesTo(attributes) || pod == null || !(pod.get("spec") instanceof ObjectNode spec) || isMirror(pod)) {
            return;
        }
        if (spec.path("serviceAccountName").asString("").isEmpty()) {
            spec.put("serviceAccountName", DEFAULT_SERVICE_ACCOUNT_NAME);
        }
        ObjectNode account = findServiceAccount(attributes, spec);
        if (shouldAutomount(spec, account)) {
            mountToken(spec);
        }
        if (spec.path("imagePullSecrets").isEmpty()
                && !account.path("imagePullSecrets").isEmpty()) {
            spec.set("imagePullSecrets", account.path("imagePullSecrets").deepCopy());
        }
    }

    @Override
    public void validate(Attributes attributes) {
        ObjectNode pod = attributes.object();
        if (!appliesTo(attributes) || pod == null) {
            return;
        }
        JsonNode spec = pod.path("spec");
        if (isMirror(pod)) {
            MirrorPods.validate(attributes, spec);
            return;
        }
        if (spec.path("serviceAccountName").asString("").isEmpty()) {
            throw attributes.forbidden("no service account specified for pod " + attributes.namespace() + "/"
                    + Meta.of(pod).name());
        }
        ObjectNode account = findServiceAccount(attributes, spec);
        if (Meta.of(account)
                .annotations()
                .getOrDefault(ENFORCE_MOUNTABLE_SECRETS_ANNOTATION, "")
                .equals("true")) {
            new MountableSecrets(account).enforce(attributes, spec);
        }
    }

    private static boolean appliesTo(Attributes attributes) {
        return attributes.operation() == Operation.CREATE && attributes.matchesResource("", "pods");
    }

    private static boolean isMirror(ObjectNode pod) {
        return Meta.of(pod).annotations().containsKey(MIRROR_ANNOTATION);
    }

    private ObjectNode findServiceAccount(Attributes attributes, JsonNode spec) {
        String name = spec.path("serviceAccountName").asString("");
        ObjectNode found = admissionLister.find(SERVICE_ACCOUNTS_RESOURCE, attributes.namespace(), name);
        for (long left = name.equals(DEFAULT_SERVICE_ACCOUNT_NAME) ? DEFAULT_ACCOUNT_WAIT_TIMEOUT.toMillis() : 0;
                found == null && left > 0;
                left -= RETRY_DELAY.toMillis()) {
            sleepBeforeRetry();
            found = admissionLister.find(SERVICE_ACCOUNTS_RESOURCE, attributes.namespace(), name);
        }
        if (found == null) {
            throw attributes.forbidden("error looking up service account " + attributes.namespace() + "/" + name
                    + ": serviceaccount " + Json.quote(name) + " not found");
        }
        return found;
    }

    private static void sleepBeforeRetry() {
        try {
            Thread.sleep(RETRY_DELAY);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for a service account", e);
        }
    }

    /** The pod's setting takes precedence over the service account's. */
    private static boolean shouldAutomount(ObjectNode spec, ObjectNode account) {
        String field = "automountServiceAccountToken";
        return spec.hasNonNull(field)
                ? spec.path(field).asBoolean(true)
                : account.path(field).asBoolean(true);
    }

    private void mountToken(ObjectNode spec) {
        Optional<String> existingVolume = spec.path("volumes")
                .valueStream()
                .map(volume -> volume.path("name").asString(""))
                .filter(name -> name.startsWith(VOLUME_NAME_PREFIX))
                .findFirst();
        String volume = existingVolume.orElseGet(() -> GeneratedName.from(VOLUME_NAME_PREFIX, random));
        List<ObjectNode> unmounted = Stream.of("initContainers", "containers")
                .flatMap(field -> spec.path(field).valueStream())
                .filter(ServiceAccount::needsTokenMount)
                .map(ObjectNode.class::cast)
                .toList();
        for (ObjectNode container : unmounted) {
            ensureArray(container, "volumeMounts")
                    .addObject()
                    .put("name", volume)
                    .put("readOnly", true)
                    .put("mountPath", TOKEN_MOUNT_PATH);
        }
        if (existingVolume.isEmpty() && !unmounted.isEmpty()) {
            ensureArray(spec, "volumes").add(createTokenVolume(volume));
        }
    }

    private static boolean needsTokenMount(JsonNode container) {
        return container.isObject()
                && container
                        .path("volumeMounts")
                        .valueStream()
                        .noneMatch(mount -> mount.path("mountPath").asString("").equals(TOKEN_MOUNT_PATH));
    }

    private static ArrayNode ensureArray(ObjectNode parent, String field) {
        return parent.get(field) instanceof ArrayNode existing ? existing : parent.putArray(field);
    }

    private static ObjectNode createTokenVolume(String name) {
        ObjectNode volume = Json.object().put("name", name);
        ObjectNode projected = volume.putObject("projected");
        ArrayNode sources = projected.putArray("sources");
        sources.addObject()
                .putObject("serviceAccountToken")
                .put("expirationSeconds", TOKEN_EXPIRATION_SECONDS)
                .put("path", "token");
        ObjectNode rootCa = sources.addObject().putObject("configMap").put("name", "kube-root-ca.crt");
        rootCa.putArray("items").addObject().put("key", "ca.crt").put("path", "ca.crt");
        ObjectNode namespace = sources.addObject()
                .putObject("downwardAPI")
                .putArray("items")
                .addObject()
                .put("path", "namespace");
        namespace.putObject("fieldRef").put("apiVersion", "v1").put("fieldPath", "metadata.namespace");
        projected.put("defaultMode", DEFAULT_FILE_MODE);
        return volume;
    }
}
