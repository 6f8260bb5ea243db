package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.Differences;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.repository.Entry;
import io.davit.repository.RunReader;
import java.util.List;

/** The objects of a run, as they are sent to the cluster and compared with what is there. */
final class Contents {

    private static final String METADATA = "metadata";

    private final RunReader run;
    private final Choice choice;

    Contents(RunReader run, Choice choice) {
        this.run = run;
        this.choice = choice;
    }

    /** As it was when it was copied. */
    ObjectNode read(Entry entry) {
        return ObjectJson.read(entry.path(), run.read(entry));
    }

    /** Without what the cluster sets itself, in its new namespace. The addresses of a Service are there still: they may be free. */
    ObjectNode wanted(Planned planned) {
        ObjectNode object = read(planned.entry());
        String resource = planned.from().resource();
        tidy(resource, object);
        move(planned.from(), object);
        if (resource.equals("services")) {
            object.set("spec", read(planned.entry()).withObject("/spec"));
        }
        return object;
    }

    /** The PersistentVolume that a claim had; empty for none, and for other kinds. */
    String volumeOf(Planned planned) {
        return planned.from().resource().equals("persistentvolumeclaims")
                ? read(planned.entry()).path("spec").path("volumeName").asText()
                : "";
    }

    /** The fields that differ between the copy and an object that is there. Owners are compared by themselves. */
    List<String> differences(ObjectPath from, JsonNode copy, JsonNode present) {
        ObjectNode one = copy.deepCopy();
        ObjectNode other = present.deepCopy();
        tidy(from.resource(), one);
        move(from, one);
        tidy(from.resource(), other);
        other.set("apiVersion", one.get("apiVersion"));
        return Differences.between(one, other, from.resource().equals("secrets"));
    }

    private void tidy(String resource, ObjectNode object) {
        OwnFields.removeCommon(object);
        OwnFields.removeSpecial(resource, object);
        if (!choice.statusOf().contains(resource)) {
            object.remove(OwnFields.STATUS);
        }
    }

    private void move(ObjectPath from, ObjectNode object) {
        ObjectNode metadata = object.withObject("/" + METADATA);
        ObjectPath to = choice.target(from);
        if (to.namespace() != null) {
            metadata.put("namespace", to.namespace());
        }
        metadata.put("name", to.name());
        if (choice.mapping().isEmpty()) {
            return;
        }
        if (from.resource().equals("namespaces")
                && metadata.path("labels") instanceof ObjectNode labels
                && labels.has("kubernetes.io/metadata.name")) {
            labels.put("kubernetes.io/metadata.name", to.name());
        }
        if (from.resource().equals("rolebindings.rbac.authorization.k8s.io")) {
            object.path("subjects").forEach(subject -> mapNamespace(subject));
        }
        mapNamespace(object.path("spec").path("claimRef"));
    }

    private void mapNamespace(JsonNode reference) {
        if (reference instanceof ObjectNode changed && changed.has("namespace")) {
            changed.put("namespace", choice.mapped(changed.path("namespace").asText()));
        }
    }
}
