package io.davit.schema.crd;

import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decides which names a CRD is granted: those that no other CRD in its group has taken.
 *
 * @param acceptedNames the new {@code status.acceptedNames}
 * @param namesAccepted the NamesAccepted condition, with the last conflict found
 * @param established the Established condition, which stays true once set
 */
public record NamesDecision(ObjectNode acceptedNames, Condition namesAccepted, Condition established) {

    /** Decides the names. {@code others} are the CRDs of the same group, and may include this one. */
    public static NamesDecision of(ObjectNode crd, Collection<ObjectNode> others) {
        Set<String> resources = new HashSet<>();
        Set<String> kinds = new HashSet<>();
        String self = crd.path("metadata").path("name").asString("");
        for (ObjectNode other : others) {
            if (!other.path("metadata").path("name").asString("").equals(self)) {
                JsonNode names = other.path("status").path("acceptedNames");
                resources.add(stringField(names, "plural"));
                resources.add(stringField(names, "singular"));
                resources.addAll(toStringList(names.path("shortNames")));
                kinds.add(stringField(names, "kind"));
                kinds.add(stringField(names, "listKind"));
            }
        }
        return new NameResolver(crd, resources, kinds).decide();
    }

    private static final class NameResolver {

        private final ObjectNode crd;
        private final Set<String> usedResources;
        private final Set<String> usedKinds;
        private final JsonNode requestedNames;
        private final ObjectNode acceptedNames;
        private @Nullable Condition conflict;

        NameResolver(ObjectNode crd, Set<String> usedResources, Set<String> usedKinds) {
            this.crd = crd;
            this.usedResources = usedResources;
            this.usedKinds = usedKinds;
            this.requestedNames = crd.path("spec").path("names");
            this.acceptedNames = crd.path("status").path("acceptedNames") instanceof ObjectNode names
                    ? names.deepCopy()
                    : Json.object();
        }

        NamesDecision decide() {
            acceptName("plural", usedResources, "PluralConflict");
            acceptName("singular", usedResources, "SingularConflict");
            acceptShortNames();
            acceptName("kind", usedKinds, "KindConflict");
            acceptName("listKind", usedKinds, "ListKindConflict");
            JsonNode categories = requestedNames.path("categories");
            if (categories.isEmpty()) {
                acceptedNames.remove("categories");
            } else {
                acceptedNames.set("categories", categories.deepCopy());
            }
            // Kubernetes always serializes these two.
            for (String always : List.of("plural", "kind")) {
                if (!acceptedNames.has(always)) {
                    acceptedNames.put(always, "");
                }
            }
            Condition names = conflict == null
                    ? new Condition(CrdConditions.NAMES_ACCEPTED, "True", "NoConflicts", "no conflicts found")
                    : conflict;
            return new NamesDecision(acceptedNames, names, establishedCondition(names));
        }

        private Condition establishedCondition(Condition names) {
            if (CrdConditions.isConditionTrue(crd, CrdConditions.ESTABLISHED)
                    || names.status().equals("True")) {
                boolean badBundle = !CrdConditions.isConditionTrue(crd, CrdConditions.ESTABLISHED)
                        && ConversionValidator.hasInvalidCaBundle(
                                crd.path("spec").path("conversion"));
                return badBundle
                        ? new Condition(
                                CrdConditions.ESTABLISHED,
                                "False",
                                "InvalidCABundle",
                                "The conversion webhook CABundle is invalid")
                        : new Condition(
                                CrdConditions.ESTABLISHED,
                                "True",
                                "InitialNamesAccepted",
                                "the initial names have been accepted");
            }
            return new Condition(CrdConditions.ESTABLISHED, "False", "NotAccepted", "not all names are accepted");
        }

        private void acceptName(String field, Set<String> usedNames, String reason) {
            String name = stringField(requestedNames, field);
            if (!name.equals(stringField(acceptedNames, field)) && usedNames.contains(name)) {
                recordConflict(reason, Set.of(inUseMessage(name)));
            } else if (name.isEmpty()) {
                acceptedNames.remove(field);
            } else {
                acceptedNames.put(field, name);
            }
        }

        private void acceptShortNames() {
            List<String> acceptedShortNames = toStringList(acceptedNames.path("shortNames"));
            Set<String> rejected = new LinkedHashSet<>();
            for (String name : toStringList(requestedNames.path("shortNames"))) {
                if (!acceptedShortNames.contains(name) && usedResources.contains(name)) {
                    rejected.add(inUseMessage(name));
                }
            }
            if (!rejected.isEmpty()) {
                recordConflict("ShortNamesConflict", rejected);
            } else if (requestedNames.path("shortNames").isEmpty()) {
                acceptedNames.remove("shortNames");
            } else {
                acceptedNames.set(
                        "shortNames", requestedNames.path("shortNames").deepCopy());
            }
        }

        private void recordConflict(String reason, Set<String> messages) {
            String message = String.join(", ", messages);
            conflict = new Condition(
                    CrdConditions.NAMES_ACCEPTED,
                    "False",
                    reason,
                    messages.size() == 1 ? message : "[" + message + "]");
        }
    }

    private static String inUseMessage(String name) {
        return Json.quote(name) + " is already in use";
    }

    private static String stringField(JsonNode names, String field) {
        return names.path(field).asString("");
    }

    private static List<String> toStringList(JsonNode list) {
        List<String> values = new ArrayList<>();
        list.forEach(each -> values.add(each.asString("")));
        return values;
    }
}
