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
     * @param desired the desired slices; one without annotations leaves the existing annotations unchanged
     */
    static void apply(ControllerClient controllerClient, List<EndpointSlice> existing, List<EndpointSlice> desired) {
        List<EndpointSlice> unmatched = new ArrayList<>(existing);
        for (EndpointSlice slice : desired) {
            EndpointSlice similar = unmatched.stream()
                    .filter(each -> each.getAddressType().equals(slice.getAddressType()))
                    .max(Comparator.comparing(
                                    (EndpointSlice each) -> each.getPorts().equals(slice.getPorts()))
                            .thenComparing(each -> each.getEndpoints().equals(slice.getEndpoints())))
                    .orElse(null);
            if (similar == null) {
                controllerClient.create(slice);
                continue;
            }
            unmatched.remove(similar);
            EndpointSlice changed = withUpdates(similar, slice);
            if (!changed.equals(similar)) {
                controllerClient.replace(changed);
            }
        }
        unmatched.forEach(controllerClient::delete);
    }

    /** A slice that was orphaned, or that a deleted Service of the same name has left, gets the current owner. */
    private static List<OwnerReference> desiredOwnerReferences(EndpointSlice existing, EndpointSlice desired) {
        List<OwnerReference> owners = existing.getMetadata().getOwnerReferences();
        List<OwnerReference> required = desired.getMetadata().getOwnerReferences();
        return owners.containsAll(required) ? owners : required;
    }

    private static EndpointSlice withUpdates(EndpointSlice existing, EndpointSlice desired) {
        ObjectMeta meta = desired.getMetadata();
        return new EndpointSliceBuilder(existing)
                .editMetadata()
                .withLabels(meta.getLabels())
                .withOwnerReferences(desiredOwnerReferences(existing, desired))
                .withAnnotations(
                        meta.getAnnotations() == null ? existing.getMetadata().getAnnotations() : meta.getAnnotations())
                .endMetadata()
                .withPorts(desired.getPorts())
                .withEndpoints(desired.getEndpoints())
                .build();
    }
}
