package io.davit.test.lifecycle;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Another installation of the operator, with the same targets and another home cluster. One of its resources has a namespace
 * of its own. The other is a namesake: it has the namespace and the name of the lifecycle's resource, and so wants the same
 * objects.
 */
final class SecondInstallation {

    private static final ObjectMapper MAPPER = new ObjectMapper();

    private final Scenario scenario;
    private final Testbed.Sandbox sandbox;
    private final Journal journal;

    /** Its objects in the namespaces that both installations map to, including the deleted ones. */
    private final Set<String> sharedUids = ConcurrentHashMap.newKeySet();

    private final Map<String, StoredObject> sharedById = new ConcurrentSkipListMap<>();
    private boolean started;
    private boolean hasNamesake;

    SecondInstallation(Scenario scenario, Testbed.Sandbox sandbox, Journal journal) {
        this.scenario = scenario;
        this.sandbox = sandbox;
        this.journal = journal;
    }

    /** Takes note of a write in a target, and returns whether its object was this installation's until then. */
    boolean claim(Journal.Stored write) {
        StoredObject object = write.before() == null ? write.object() : write.before();
        if (object.homeNamespace().equals(Testbed.STAGING_NAMESPACE)) {
            return true;
        }
        boolean own = sharedUids.contains(object.uid())
                || isMarked(object, scenario)
                || object.json().at("/metadata/ownerReferences").findValuesAsText("uid").stream()
                        .anyMatch(sharedUids::contains);
        if (own) {
            sharedUids.add(object.uid());
            sharedById.compute(object.id(), (id, former) -> write.after());
        }
        return own;
    }

    /** @param namesake a manifest of the lifecycle's resource, or a saved copy with its annotations */
    Optional<String> start(ObjectNode namesake) {
        if (started) {
            return Optional.empty();
        }
        started = true;
        hasNamesake = true;
        sandbox.startSecondInstallation(request -> journal.add(new Journal.SentBySecondInstallation(request)));
        scenario.given().stream().map(StoredObject::new).forEach(given -> {
            if (!given.isInSecondTarget()) {
                request(given, Testbed.STAGING_NAMESPACE).create();
            }
            if (!given.isInTarget()) {
                request(given, Testbed.NAMESAKE_NAMESPACE).create();
            }
        });
        request(labelled(scenario.specs().getFirst()), Testbed.STAGING_NAMESPACE)
                .create();
        request(labelled(namesake), Testbed.NAMESAKE_NAMESPACE).create();
        return Optional.of("a second installation starts, and gets %s of the resource"
                .formatted(namesake.path("metadata").has("annotations") ? "a saved copy" : "the manifest"));
    }

    /** Confirms that a saved copy may have objects of its own, if its conditions offer that. */
    void confirmMove() {
        StoredObject stored = new StoredObject(MAPPER.valueToTree(namesake().require()));
        stored.conditions()
                .flatMap(condition ->
                        TargetAdvice.offersIn(condition.path("message").asText(), TargetAdvice.MOVE))
                .findFirst()
                .ifPresent(value -> Surroundings.patch(namesake(), TargetAdvice.MOVE, value));
    }

    private Resource<GenericKubernetesResource> namesake() {
        StoredObject manifest = new StoredObject(scenario.specs().getFirst());
        return sandbox.resources(manifest.apiVersion(), manifest.kind(), Testbed.NAMESAKE_NAMESPACE)
                .withName(manifest.name());
    }

    private static StoredObject labelled(ObjectNode manifest) {
        ObjectNode copy = manifest.deepCopy();
        copy.withObject("/metadata/labels").put(Scenario.SECOND_INSTALLATION_LABEL, "true");
        return new StoredObject(copy);
    }

    /**
     * Deletes the namesake, and lets its operator clean up. An administrator then removes what is left, because the namesake
     * may have taken a name while the lifecycle's resource did not use it.
     */
    void removeNamesake() {
        if (!hasNamesake) {
            return;
        }
        hasNamesake = false;
        Resource<GenericKubernetesResource> namesake = namesake();
        namesake.delete();
        sandbox.settle();
        if (namesake.get() != null) {
            namesake.patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\": {\"finalizers\": null}}");
        }
        List.copyOf(sharedById.values())
                .forEach(object -> sandbox.resources(object.apiVersion(), object.kind(), object.namespace())
                        .withName(object.name())
                        .delete());
    }

    /** @throws Violation if one installation has changed an object of the other */
    static void check(Journal.Fact fact, Scenario scenario, NamespaceState state) {
        Optional<String> violation = switch (fact) {
            case Journal.Stored write
            when isMarked(write.object(), scenario) ->
                Optional.of(
                        "the second installation has taken " + write.object().id());
            case Journal.StoredBySecondInstallation(Journal.Stored write) -> findLoss(write, scenario);
            case Journal.Sent(String request)
            when request.contains(Testbed.STAGING_NAMESPACE + "/") -> Optional.of("the operator sent " + request);
            case Journal.SentBySecondInstallation(String request)
            when request.startsWith("DELETE ") ->
                state.all()
                        .filter(object -> object.isInTarget()
                                && request.contains("/namespaces/" + object.namespace() + "/")
                                && request.contains("/" + object.kind().toLowerCase(Locale.ROOT))
                                && request.endsWith("/" + object.name()))
                        .findFirst()
                        .map(object -> "the second installation has deleted " + object.id());
            default -> Optional.empty();
        };
        violation.ifPresent(detail -> {
            throw new Violation(Violation.Promise.SHARES_TARGETS, detail);
        });
    }

    private static Optional<String> findLoss(Journal.Stored write, Scenario scenario) {
        StoredObject object = write.object();
        boolean taken = write.before() != null && isMarked(write.before(), scenario) && !isMarked(object, scenario);
        boolean lost = write.beginsDeletion()
                && object.homeNamespace().equals(Testbed.STAGING_NAMESPACE)
                && (object.is(Secret.class) || object.is(PersistentVolumeClaim.class));
        return Optional.of("the second installation has lost " + object.id()).filter(any -> taken || lost);
    }

    private static boolean isMarked(StoredObject object, Scenario scenario) {
        return object.annotations()
                .path(scenario.plan().name() + "/target-installation")
                .asText()
                .equals(Testbed.SECOND_INSTALLATION);
    }

    private Resource<GenericKubernetesResource> request(StoredObject object, String homeNamespace) {
        GenericKubernetesResource copy = MAPPER.convertValue(object.json(), GenericKubernetesResource.class);
        copy.getMetadata().setNamespace(object.namespaceNearby(homeNamespace));
        return sandbox.client().resource(copy);
    }
}
