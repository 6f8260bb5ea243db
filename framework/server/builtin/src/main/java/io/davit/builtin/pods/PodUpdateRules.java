package io.davit.builtin.pods;

import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.builtin.rules.SemanticEquality;
import io.davit.model.json.Json;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Validates pod updates, which may change only a few fields.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/pods/#pod-update-and-replacement">Pod update and
 *     replacement</a>
 */
final class PodUpdateRules {

    private static final String UPDATABLE_FIELDS_MESSAGE =
            "`spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only"
                    + " additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was"
                    + " previously negative)";
    private static final String REQUIRED_DURING_SCHEDULING_FIELD = "requiredDuringSchedulingIgnoredDuringExecution";

    private PodUpdateRules() {}

    static void validateSpecUpdate(Field spec, Field old, FieldValidator fieldValidator) {
        if (!validateContainerUpdates(spec.get("containers"), old.get("containers"), fieldValidator)
                || !validateContainerUpdates(spec.get("initContainers"), old.get("initContainers"), fieldValidator)
                || !validateActiveDeadline(
                        spec.get("activeDeadlineSeconds"), old.get("activeDeadlineSeconds"), fieldValidator)) {
            return;
        }
        validateTolerations(spec.get("tolerations"), old.get("tolerations"), fieldValidator);
        validateSchedulingGatesUpdate(spec.get("schedulingGates"), old.get("schedulingGates"), fieldValidator);
        if (spec.semanticallyEquals(old)) {
            return;
        }
        ObjectNode before = copyOrEmpty(old);
        ObjectNode allowed = revertMutableFields(spec, old);
        if (old.get("schedulingGates").size() > 0) {
            validateSchedulingGatedPodUpdate(allowed, before, spec, fieldValidator);
        }
        if (!SemanticEquality.equal(allowed, before)) {
            fieldValidator.forbidden(
                    spec,
                    "pod updates may not change fields other than " + UPDATABLE_FIELDS_MESSAGE + "\n"
                            + PodSpecPrinter.diff(before, allowed));
        }
    }

    private static boolean validateContainerUpdates(Field containers, Field old, FieldValidator fieldValidator) {
        if (containers.size() != old.size()) {
            fieldValidator.forbidden(containers, "pod updates may not add or remove containers");
            return false;
        }
        for (Field container : containers.items()) {
            fieldValidator.requireNonEmpty(container.get("image"));
            ContainerRules.validateImageWhitespace(container, fieldValidator);
        }
        return true;
    }

    private static boolean validateActiveDeadline(Field deadline, Field old, FieldValidator fieldValidator) {
        if (deadline.isAbsent()) {
            if (old.isPresent()) {
                fieldValidator
                        .errors()
                        .invalid(deadline.path(), null, "must not update from a positive integer to nil value");
            }
            return true;
        }
        if (deadline.longValue() < 0 || deadline.longValue() > Integer.MAX_VALUE) {
            fieldValidator.invalid(deadline, PodFieldChecks.rangeMessage(0, Integer.MAX_VALUE));
            return false;
        }
        if (old.isPresent() && old.longValue() < deadline.longValue()) {
            fieldValidator.invalid(deadline, "must be less than or equal to previous value");
            return false;
        }
        return true;
    }

    private static void validateTolerations(Field tolerations, Field old, FieldValidator fieldValidator) {
        for (Field before : old.items()) {
            boolean retained =
                    tolerations.items().stream().anyMatch(now -> equalsIgnoringTolerationSeconds(now, before));
            if (!retained) {
                fieldValidator.forbidden(
                        tolerations, "existing toleration can not be modified except its tolerationSeconds");
                return;
            }
        }
        SchedulingRules.validateTolerations(tolerations, fieldValidator);
    }

    private static boolean equalsIgnoringTolerationSeconds(Field updated, Field before) {
        ObjectNode a = copyOrEmpty(updated);
        ObjectNode b = copyOrEmpty(before);
        a.remove("tolerationSeconds");
        b.remove("tolerationSeconds");
        return SemanticEquality.equal(a, b);
    }

    private static void validateSchedulingGatesUpdate(Field gates, Field old, FieldValidator fieldValidator) {
        Set<String> existing = new HashSet<>();
        old.items().forEach(gate -> existing.add(gate.get("name").text()));
        for (Field gate : gates.items()) {
            String name = gate.get("name").text();
            if (!existing.contains(name)) {
                fieldValidator.forbidden(
                        gate.get("name"), "only deletion is allowed, but found new scheduling gate '" + name + "'");
            }
        }
    }

    /**
     * Returns the new spec with all mutable fields reset to their old values, so that any remaining difference is
     * forbidden.
     */
    private static ObjectNode revertMutableFields(Field spec, Field old) {
        ObjectNode allowed = copyOrEmpty(spec);
        for (String list : List.of("containers", "initContainers")) {
            List<ObjectNode> containers = Defaulting.objectsInList(allowed, list);
            List<Field> before = old.get(list).items();
            for (int i = 0; i < containers.size(); i++) {
                Defaulting.copyField("image", containers.get(i), before.get(i).objectOrNull());
            }
        }
        for (String field : List.of("activeDeadlineSeconds", "schedulingGates", "tolerations")) {
            Defaulting.copyField(field, allowed, old.objectOrNull());
        }
        boolean graceRepaired = old.get("terminationGracePeriodSeconds").longValue() < 0
                && spec.get("terminationGracePeriodSeconds").longValue() == 1;
        if (graceRepaired) {
            Defaulting.copyField("terminationGracePeriodSeconds", allowed, old.objectOrNull());
        }
        return allowed;
    }

    /** Allows a pod with scheduling gates to narrow its node selector and node affinity. */
    private static void validateSchedulingGatedPodUpdate(
            ObjectNode allowed, ObjectNode before, Field spec, FieldValidator fieldValidator) {
        JsonNode selector = before.get("nodeSelector");
        if (!SemanticEquality.equal(allowed.get("nodeSelector"), selector)) {
            if (!retainsOldSelectorEntries(allowed.path("nodeSelector"), before.path("nodeSelector"))) {
                fieldValidator.invalid(
                        spec.get("nodeSelector"),
                        "only additions to spec.nodeSelector are allowed (no mutations or deletions)");
            }
            Defaulting.copyField("nodeSelector", allowed, before);
        }
        JsonNode oldNode = before.path("affinity").get("nodeAffinity");
        JsonNode newNode = allowed.path("affinity").get("nodeAffinity");
        if (SemanticEquality.equal(oldNode, newNode)) {
            return;
        }
        validateNodeAffinity(
                spec.get("affinity").get("nodeAffinity"),
                Field.of(oldNode == null ? Json.object() : oldNode),
                fieldValidator);
        revertNodeAffinity(allowed, before, oldNode);
    }

    private static void revertNodeAffinity(ObjectNode allowed, ObjectNode before, @Nullable JsonNode oldNode) {
        ObjectNode affinity = Defaulting.objectOrNull(allowed, "affinity");
        boolean onlyNode = affinity != null && !affinity.has("podAffinity") && !affinity.has("podAntiAffinity");
        if (!before.has("affinity") && onlyNode) {
            allowed.remove("affinity");
        } else if (oldNode != null) {
            Defaulting.ensureObject(allowed, "affinity").set("nodeAffinity", oldNode);
        } else if (affinity != null) {
            affinity.remove("nodeAffinity");
        }
    }

    private static boolean retainsOldSelectorEntries(JsonNode selector, JsonNode old) {
        return old.properties().stream().allMatch(entry -> entry.getValue().equals(selector.get(entry.getKey())));
    }

    private static void validateNodeAffinity(Field affinity, Field old, FieldValidator fieldValidator) {
        List<Field> before = old.get(REQUIRED_DURING_SCHEDULING_FIELD)
                .get("nodeSelectorTerms")
                .items();
        Field terms = affinity.get(REQUIRED_DURING_SCHEDULING_FIELD).get("nodeSelectorTerms");
        List<Field> now = terms.items();
        if (before.isEmpty()) {
            return;
        }
        if (before.size() != now.size()) {
            fieldValidator
                    .errors()
                    .invalid(
                            terms.path(),
                            GoStructFormat.formatAll("NodeSelectorTerm", terms.value()),
                            "no additions/deletions to non-empty NodeSelectorTerms list are allowed");
            return;
        }
        for (int i = 0; i < now.size(); i++) {
            if (!onlyAppendsRequirements(now.get(i), before.get(i))) {
                fieldValidator
                        .errors()
                        .invalid(
                                now.get(i).path(),
                                GoStructFormat.format(
                                        "NodeSelectorTerm", now.get(i).value()),
                                "only additions are allowed (no mutations or deletions)");
            }
        }
    }

    private static boolean onlyAppendsRequirements(Field term, Field old) {
        boolean wasEmpty =
                old.get("matchExpressions").size() + old.get("matchFields").size() == 0;
        boolean isEmpty =
                term.get("matchExpressions").size() + term.get("matchFields").size() == 0;
        if (wasEmpty) {
            return isEmpty;
        }
        return startsWith(term.get("matchExpressions"), old.get("matchExpressions"))
                && startsWith(term.get("matchFields"), old.get("matchFields"));
    }

    private static boolean startsWith(Field list, Field prefix) {
        List<Field> items = list.items();
        List<Field> first = prefix.items();
        for (int i = 0; i < first.size(); i++) {
            if (i >= items.size() || !items.get(i).semanticallyEquals(first.get(i))) {
                return false;
            }
        }
        return true;
    }

    /** Allows ephemeral containers to be added, but not changed or removed. */
    static void validateEphemeralContainers(Field spec, Field old, FieldValidator fieldValidator) {
        Map<String, Field> now = new HashMap<>();
        Field all = spec.get("ephemeralContainers");
        all.items().forEach(container -> now.put(container.get("name").text(), container));
        for (Field before : old.get("ephemeralContainers").items()) {
            String name = before.get("name").text();
            Field container = now.get(name);
            if (container == null) {
                fieldValidator.forbidden(
                        all, "existing ephemeral containers " + Json.quote(name) + " may not be removed\n");
            } else if (!container.semanticallyEquals(before)) {
                fieldValidator.forbidden(
                        all,
                        "existing ephemeral containers " + Json.quote(name) + " may not be changed\n"
                                + GoStructFormat.diff("EphemeralContainer", before.value(), container.value()));
            }
        }
    }

    private static ObjectNode copyOrEmpty(Field field) {
        ObjectNode object = field.objectOrNull();
        return object == null ? Json.object() : object.deepCopy();
    }
}
