package io.davit.operator.runtime.reconcile.placement;

import io.davit.operator.runtime.reconcile.step.Annotations;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.util.Map;
import java.util.Optional;

/**
 * Says to which home namespace a namespace in a target belongs. It is stored in the annotations of a Lease there.
 *
 * @param id a random value, which stays the same when the claim follows restored resources to a new namespace
 */
record NamespaceClaim(String id, String homeName, String homeUid) {

    private static final String ID = "davit.io/claim-id";
    private static final String HOME_NAME = "davit.io/home-namespace";
    private static final String HOME_UID = "davit.io/home-namespace-uid";

    static Optional<NamespaceClaim> of(Lease lease) {
        return Annotations.get(lease, ID)
                .map(id -> new NamespaceClaim(
                        id,
                        Annotations.get(lease, HOME_NAME).orElse(""),
                        Annotations.get(lease, HOME_UID).orElse("")));
    }

    Map<String, String> toAnnotations() {
        return Map.of(ID, id, HOME_NAME, homeName, HOME_UID, homeUid);
    }
}
