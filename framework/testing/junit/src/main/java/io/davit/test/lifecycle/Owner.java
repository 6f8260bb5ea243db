package io.davit.test.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Edits the resource as its owner does.  */
final class Owner {

    private static final ObjectMapper MAPPER = new ObjectMapper();

    /** A valid spec, or that spec with a mistake. */
    private record Version(int spec, @Nullable ObjectNode mistake, SimulatedTarget target) {}

    private record Backup(Version version, StoredObject resource) {}

    private final Scenario scenario;
    private final Installation installation;
    private final Journal journal;
    private Version current;
    private Version previous;
    private @Nullable Backup backup;

    Owner(Scenario scenario, Installation installation, Journal journal, int firstSpec) {
        this.scenario = scenario;
        this.installation = installation;
        this.journal = journal;
        this.current = new Version(firstSpec, null, SimulatedTarget.FIRST);
        this.previous = current;
    }

    int spec() {
        return current.spec();
    }

    SimulatedTarget target() {
        return current.target();
    }

    ObjectNode manifest() {
        return manifestOf(current);
    }

    boolean isMistaken() {
        return current.mistake() != null;
    }

    String create() {
        announce(current);
        installation.create(manifestOf(current));
        return "the owner creates the resource with " + manifestOf(current).path("spec");
    }

    Optional<String> edit(int spec) {
        return change(new Version(spec, null, target()), "applies");
    }

    Optional<String> makeMistake(ObjectNode patch) {
        return scenario.mistakes().contains(patch)
                ? change(new Version(current.spec(), patch, target()), "applies by mistake")
                : Optional.empty();
    }

    Optional<String> selectOtherTarget() {
        if (installation.isAtRest() && installation.state().findLeftBehind().isEmpty()) {
            backup = new Backup(current, installation.resource().orElseThrow());
        }
        return change(new Version(current.spec(), current.mistake(), target().other()), "applies");
    }

    /** Returns the resource as it was before the last move, and continues with its spec. */
    Optional<StoredObject> returnToBackup() {
        return Optional.ofNullable(backup).map(saved -> {
            current = saved.version();
            previous = current;
            announce(current);
            return saved.resource();
        });
    }

    /** The backup of a deleted resource names external resources that no longer exist. */
    void discardBackup() {
        backup = null;
    }

    Optional<String> revert() {
        return change(previous, "reverts to");
    }

    Optional<String> correctMistake() {
        return change(new Version(current.spec(), null, target()), "reverts to");
    }

    String replace() {
        journal.add(new Journal.RecordLost());
        installation.request(new StoredObject(manifestOf(current))).update();
        return "the owner runs kubectl replace";
    }

    String reapply() {
        installation
                .request(new StoredObject(manifestOf(current)))
                .fieldManager("gitops")
                .forceConflicts()
                .serverSideApply();
        return "a GitOps controller applies the same manifest";
    }

    private Optional<String> change(Version next, String verb) {
        if (next.equals(current)) {
            return Optional.empty();
        }
        JsonNode spec = manifestOf(next).path("spec");
        ArrayNode patch = MAPPER.createArrayNode();
        patch.addObject().put("op", "add").put("path", "/spec").set("value", spec);
        announce(next);
        try {
            installation.resourceClient().patch(PatchContext.of(PatchType.JSON), patch.toString());
        } catch (KubernetesClientException e) {
            if (e.getCode() / 100 != 4) {
                throw e;
            }
            announce(current); // the schema does not permit this change
            return Optional.empty();
        }
        previous = current;
        current = next;
        return Optional.of("the owner " + verb + " " + spec);
    }

    private void announce(Version version) {
        installation.announce(new Journal.Editing(version.spec(), version.mistake() != null));
    }

    private ObjectNode manifestOf(Version version) {
        ObjectNode manifest = scenario.specs().get(version.spec()).deepCopy();
        if (version.target() != SimulatedTarget.FIRST) {
            manifest.withObjectProperty("spec")
                    .put(SimulatedTarget.SPEC_FIELD, version.target().targetName());
        }
        if (version.mistake() != null) {
            merge(manifest, version.mistake());
        }
        return manifest;
    }

    static void merge(ObjectNode target, ObjectNode patch) {
        patch.forEachEntry((name, value) -> {
            if (target.get(name) instanceof ObjectNode inner && value instanceof ObjectNode fields) {
                merge(inner, fields);
            } else {
                target.set(name, value);
            }
        });
    }
}
