package io.davit.controllers.endpoints;

import io.davit.controllers.workloads.ControllerClient;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Reconciles the EndpointSlices of one owner with as few writes as possible. */
final class EndpointSliceReconciler {

    private EndpointSliceReconciler() {}

    /**
     * @param wanted the desired slices; one without annotations leaves the existing annotations unchanged
     */
    static void apply(ControllerClient controllerClient, List<EndpointSlice> present, List<EndpointSlice> wanted) {
        List<EndpointSlice> left = new ArrayList<>(present);
        for (EndpointSlice slice : wanted) {
            EndpointSlice similar = left.stream()
                    .filter(each -> each.getAddressType().equals(slice.getAddressType()))
                    .max(Comparator.comparing(
                                    (EndpointSlice each) -> each.getPorts().equals(slice.getPorts()))
                            .thenComparing(each -> each.getEndpoints().equals(slice.getEndpoints())))
                    .orElse(null);
            if (similar == null) {
                controllerClient.create(slice);
                continue;
            }
            left.remove(similar);
            EndpointSlice changed = changed(similar, slice);
            if (!changed.equals(similar)) {
                controllerClient.replace(changed);
            }
        }
        left.forEach(controllerClient::delete);
    }

    /** A slice that was orphaned, or that a deleted Service of the same name has left, gets the current owner. */
    private static List<OwnerReference> owners(EndpointSlice present, EndpointSlice wanted) {
        List<OwnerReference> owners = present.getMetadata().getOwnerReferences();
        List<OwnerReference> required = wanted.getMetadata().getOwnerReferences();
        return owners.containsAll(required) ? owners : required;
    }

    private static EndpointSlice changed(EndpointSlice present, EndpointSlice wanted) {
        ObjectMeta meta = wanted.getMetadata();
        return new EndpointSliceBuilder(present)
                .editMetadata()
                .withLabels(meta.getLabels())
                .withOwnerReferences(owners(present, wanted))
                .withAnnotations(
                        meta.getAnnotations() == null ? present.getMetadata().getAnnotations() : meta.getAnnotations())
                .endMetadata()
                .withPorts(wanted.getPorts())
                .withEndpoints(wanted.getEndpoints())
                .build();
    }
}
