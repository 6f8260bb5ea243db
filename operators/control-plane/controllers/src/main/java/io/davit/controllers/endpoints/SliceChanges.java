package io.davit.controllers.endpoints;

import io.davit.controllers.workloads.Writer;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Brings the slices of one owner to what they should be, and changes as few as it takes. */
final class SliceChanges {

    private SliceChanges() {}

    /** @param wanted those without annotations leave the present ones as they are */
    static void apply(Writer writer, List<EndpointSlice> present, List<EndpointSlice> wanted) {
        List<EndpointSlice> left = new ArrayList<>(present);
        for (EndpointSlice slice : wanted) {
            EndpointSlice similar = left.stream()
                    .filter(each -> each.getAddressType().equals(slice.getAddressType()))
                    .max(Comparator.comparing(
                                    (EndpointSlice each) -> each.getPorts().equals(slice.getPorts()))
                            .thenComparing(each -> each.getEndpoints().equals(slice.getEndpoints())))
                    .orElse(null);
            if (similar == null) {
                writer.create(slice);
                continue;
            }
            left.remove(similar);
            EndpointSlice changed = changed(similar, slice);
            if (!changed.equals(similar)) {
                writer.replace(changed);
            }
        }
        left.forEach(writer::delete);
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
