package io.davit.admission.verdict;

import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.UnreadableManifestException;
import io.davit.model.meta.Meta;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Policies as a cluster evaluates them by itself. */
public final class Export {

    private Export() {}

    /**
     * The objects to apply. Exceptions become match conditions of their policies; those that have ended are left out.
     *
     * @throws io.davit.admission.manifest.UnreadableManifestException when one is for a policy in Java
     */
    public static List<ObjectNode> of(List<Manifest> manifests, Collection<? extends JavaPolicy> java, Clock clock) {
        List<PolicyException> exceptions = manifests.stream()
                .filter(each -> each.kind().equals(PolicyException.KIND))
                .map(PolicyException::of)
                .filter(each -> clock.instant().isBefore(each.end()))
                .toList();
        List<ObjectNode> objects = new ArrayList<>();
        for (Manifest each : manifests) {
            ObjectNode object = each.object().deepCopy();
            String bound = object.at("/spec/policyName").asString("");
            if (java.stream().anyMatch(policy -> policy.name().equals(bound))) {
                throw new UnreadableManifestException(
                        bound,
                        "is written in Java, so a cluster cannot evaluate it by itself: the webhook service does");
            }
            if (PolicyObjects.is(object, PolicyObjects.VALIDATING)) {
                exceptions.stream()
                        .filter(exception ->
                                exception.policies().contains(Meta.of(object).name()))
                        .forEach(exception -> object.withArray("/spec/matchConditions")
                                .addObject()
                                .put("name", "exception.davit.io/" + exception.name())
                                .put("expression", exception.condition()));
            }
            if (!each.kind().equals(PolicyException.KIND)) {
                objects.add(object);
            }
        }
        return objects;
    }
}
