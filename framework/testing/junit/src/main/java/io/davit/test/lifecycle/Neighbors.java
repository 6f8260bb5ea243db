package io.davit.test.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The other resources of the operator. One is in the same namespace, shares the given objects, and is never touched. The
 * other belongs to a tenant that uses the same names in its own namespace, and has usually made a mistake in its spec.
 */
final class Neighbors {

    /** The name of the first, which is a part of the names of all its objects. */
    static final String NAME = "neighbor";

    private static final String COPY_NAME = NAME + "-copy";
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private final Scenario scenario;
    private final Testbed.Sandbox sandbox;
    private final NamespaceState state;
    private final NamespaceState tenantState;

    Neighbors(Scenario scenario, Testbed.Sandbox sandbox) {
        this.scenario = scenario;
        this.sandbox = sandbox;
        this.state = new NamespaceState(scenario.plan());
        this.tenantState = new NamespaceState(scenario.plan());
    }

    boolean own(String namespace, String name) {
        return scenario.harsh() && (namespace.equals(sandbox.otherNamespace()) || name.contains(NAME));
    }

    void apply(Journal.Stored write) {
        (write.object().homeNamespace().equals(sandbox.namespace()) ? state : tenantState).apply(write);
    }

    Stream<StoredObject> objects() {
        return Stream.concat(state.all(), tenantState.all());
    }

    Stream<StoredObject> stuckJobs() {
        return state.stuckJobs();
    }

    String moveIn(int choice) {
        ObjectNode neighbor = scenario.specs().getLast().deepCopy();
        neighbor.withObjectProperty("metadata").put("name", NAME);
        if (choice % 4 != 0) {
            neighbor.withObject("/metadata/labels").put("davit.io/rollout-order", "first");
        }
        request(sandbox.namespace(), neighbor).create();

        sandbox.client()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(sandbox.otherNamespace())
                        .endMetadata()
                        .build())
                .create();
        sandbox.settle();
        ObjectNode broken = scenario.specs().getLast().deepCopy();
        if (!scenario.mistakes().isEmpty() && choice % 5 != 0) {
            Owner.merge(
                    broken, scenario.mistakes().get(choice % scenario.mistakes().size()));
        }
        Stream.concat(scenario.given().stream(), Stream.of(broken))
                .filter(object -> !new StoredObject(object).isInSecondTarget())
                .forEach(object -> request(sandbox.otherNamespace(), object).create());
        return "a neighbor is created, and another tenant applies " + broken.path("spec");
    }

    /** A tenant whose turn fails halts a release for all, so an administrator has to step in. */
    void removeTenant() {
        tenantState
                .all(scenario.plan().resource())
                .forEach(resource ->
                        request(sandbox.otherNamespace(), resource.json()).delete());
    }

    Optional<String> copy(StoredObject dependent) {
        if (state.find(dependent.idNearby(dependent.kind(), COPY_NAME)).isPresent()) {
            return Optional.empty();
        }
        ObjectNode copy = dependent.json().deepCopy();
        copy.withObjectProperty("metadata")
                .retain("namespace", "labels", "annotations")
                .put("name", COPY_NAME);
        ObjectNode nearby = copy.deepCopy();
        if (!dependent.isInTarget()) { // in a target, the annotations prove nothing under another name
            nearby.withObjectProperty("metadata").remove("annotations");
        }
        request(sandbox.namespace(), nearby).create();
        if (tenantState.all().anyMatch(it -> !it.isInTarget()) && !dependent.isInSecondTarget()) {
            request(sandbox.otherNamespace(), copy).create();
        }
        return Optional.of("someone copies " + dependent.id() + " with its labels");
    }

    /** Describes what keeps the first neighbor from working. Crashes may have used up the attempts of its tasks. */
    Optional<String> findTrouble() {
        return state.all(scenario.plan().resource())
                .filter(it -> !it.hasFailedTask())
                .flatMap(it -> sandbox.problemsOf(it.apiVersion(), it.kind(), NAME).stream())
                .findFirst()
                .map(problem -> "the neighbor is not ready: " + problem);
    }

    /** @throws Violation if the write deletes data of the first neighbor, or a copy */
    static void check(Journal.Stored write) {
        StoredObject object = write.object();
        boolean holdsData = object.is(Secret.class) || object.is(PersistentVolumeClaim.class);
        if (write.beginsDeletion()
                && (object.name().equals(COPY_NAME)
                        || (holdsData && object.name().contains(NAME)))) {
            throw new Violation(Violation.Promise.NEEDS_OWNERSHIP, object.id() + " was deleted");
        }
    }

    private Resource<GenericKubernetesResource> request(String homeNamespace, JsonNode object) {
        GenericKubernetesResource copy = MAPPER.convertValue(object, GenericKubernetesResource.class);
        copy.getMetadata().setNamespace(new StoredObject(object).namespaceNearby(homeNamespace));
        return sandbox.client().resource(copy);
    }
}
