package io.davit.crds.etcd;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.PrinterColumn;
import io.fabric8.generator.annotation.Default;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.NotNull;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Defragments the members of an etcd cluster and recovers from {@code NOSPACE} alarms. */
@Group("davit.io")
@Version("v1")
public class EtcdMaintenance extends CustomResource<EtcdMaintenance.Spec, EtcdMaintenance.Status>
        implements Namespaced {

    public record Spec(
            @NotNull @JsonPropertyDescription("Name all members here: each is looked after for itself.")
            EtcdConnection etcd,

            @JsonPropertyDescription(
                    "Members are defragmented when that gives back so much, one after the other and the"
                            + " leader last. The default is 100Mi.")
            @Nullable
            Quantity defragmentAbove,

            @Default("true")
            @JsonPropertyDescription("Ends a NOSPACE alarm: compacts, defragments all members, and disarms it."
                    + " The history of keys until then is gone.")
            boolean endNoSpace) {}

    public record Status(
            @PrinterColumn(name = "State") @JsonPropertyDescription("What happens now, or how the cluster is.")
            String state,

            @JsonPropertyDescription("Members as they were last.") @Nullable
            List<Member> members,

            @JsonPropertyDescription("When a member was defragmented last.") @Nullable
            Instant lastDefragmentTime) {}

    public record Member(
            String endpoint,

            @JsonPropertyDescription("Of etcd, such as 3.6.5.")
            String version,

            @JsonPropertyDescription("Whether it leads the others.")
            boolean leader,

            @JsonPropertyDescription("The size of its database, in MiB.")
            long sizeMiB,

            @JsonPropertyDescription("How much of it defragmentation would give back, in MiB.")
            long reclaimableMiB) {}
}
