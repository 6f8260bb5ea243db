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
                resources.add(text(names, "plural"));
                resources.add(text(names, "singular"));
                resources.addAll(strings(names.path("shortNames")));
                kinds.add(text(names, "kind"));
                kinds.add(text(names, "listKind"));
            }
        }
        return new NameResolver(crd, resources, kinds).decide();
    }

    private static final class NameResolver {

        private final ObjectNode crd;
        private final Set<String> usedResources;
        private final Set<String> usedKinds;
        private final JsonNode requested;
        private final ObjectNode accepted;
        private @Nullable Condition conflict;

        NameResolver(ObjectNode crd, Set<String> usedResources, Set<String> usedKinds) {
            this.crd = crd;
            this.usedResources = usedResources;
            this.usedKinds = usedKinds;
            this.requested = crd.path("spec").path("names");
            this.accepted = crd.path("status").path("acceptedNames") instanceof ObjectNode names
                    ? names.deepCopy()
                    : Json.object();
        }

        NamesDecision decide() {
            accept("plural", usedResources, "PluralConflict");
            accept("singular", usedResources, "SingularConflict");
            acceptShortNames();
            accept("kind", usedKinds, "KindConflict");
            accept("listKind", usedKinds, "ListKindConflict");
            JsonNode categories = requested.path("categories");
            if (categories.isEmpty()) {
                accepted.remove("categories");
            } else {
                accepted.set("categories", categories.deepCopy());
            }
            // Kubernetes always serializes these two.
            for (String always : List.of("plural", "kind")) {
                if (!accepted.has(always)) {
                    accepted.put(always, "");
                }
            }
            Condition names = conflict == null
                    ? new Condition(CrdConditions.NAMES_ACCEPTED, "True", "NoConflicts", "no conflicts found")
                    : conflict;
            return new NamesDecision(accepted, names, establishedCondition(names));
        }

        private Condition establishedCondition(Condition names) {
            if (CrdConditions.isTrue(crd, CrdConditions.ESTABLISHED)
                    || names.status().equals("True")) {
                boolean badBundle = !CrdConditions.isTrue(crd, CrdConditions.ESTABLISHED)
                        && ConversionRules.hasBadCaBundle(crd.path("spec").path("conversion"));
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

        private void accept(String field, Set<String> usedNames, String reason) {
            String name = text(requested, field);
            if (!name.equals(text(accepted, field)) && usedNames.contains(name)) {
                reject(reason, Set.of(inUseMessage(name)));
            } else if (name.isEmpty()) {
                accepted.remove(field);
            } else {
                accepted.put(field, name);
            }
        }

        private void acceptShortNames() {
            List<String> acceptedShortNames = strings(accepted.path("shortNames"));
            Set<String> rejected = new LinkedHashSet<>();
            for (String name : strings(requested.path("shortNames"))) {
                if (!acceptedShortNames.contains(name) && usedResources.contains(name)) {
                    rejected.add(inUseMessage(name));
                }
            }
            if (!rejected.isEmpty()) {
                reject("ShortNamesConflict", rejected);
            } else if (requested.path("shortNames").isEmpty()) {
                accepted.remove("shortNames");
            } else {
                accepted.set("shortNames", requested.path("shortNames").deepCopy());
            }
        }

        private void reject(String reason, Set<String> messages) {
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

    private static String text(JsonNode names, String field) {
        return names.path(field).asString("");
    }

    private static List<String> strings(JsonNode list) {
        List<String> texts = new ArrayList<>();
        list.forEach(each -> texts.add(each.asString("")));
        return texts;
    }
}
