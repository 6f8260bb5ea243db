package io.davit.crds.etcd;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.davit.operator.Reconciled;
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

@JsonClassDescription("Defragments the members of an etcd cluster and recovers from NOSPACE alarms.")
@Group("davit.io")
@Version("v1")
@Reconciled
public class EtcdMaintenance extends CustomResource<EtcdMaintenance.Spec, EtcdMaintenance.Status>
        implements Namespaced {

    public record Spec(
            @NotNull
            @JsonPropertyDescription("The etcd cluster to maintain. List the endpoints of all members, because each is"
                    + " defragmented individually.")
            EtcdConnection etcd,

            @JsonPropertyDescription("The reclaimable space above which a member is defragmented. Members are"
                    + " defragmented one at a time, the leader last. Defaults to 100Mi.")
            @Nullable
            Quantity defragmentAbove,

            @Default("true")
            @JsonPropertyDescription("If true, recovers from a NOSPACE alarm by compacting, defragmenting all members"
                    + " and disarming the alarm. Compaction discards the history of all keys.")
            boolean endNoSpace) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Status(
            @PrinterColumn(name = "State")
            @JsonPropertyDescription(
                    "A human-readable description of the current step or the state of the etcd cluster.")
            String state,

            @JsonPropertyDescription("The last observed state of each member.") @Nullable
            List<Member> members,

            @JsonPropertyDescription("The last time a member was defragmented.") @Nullable
            Instant lastDefragmentTime) {}

    public record Member(
            @JsonPropertyDescription("The client URL of the member.")
            String endpoint,

            @JsonPropertyDescription("The etcd version of the member, such as 3.6.5.")
            String version,

            @JsonPropertyDescription("Whether the member is the leader.")
            boolean leader,

            @JsonPropertyDescription("The size of the member's database, in MiB.")
            long sizeMiB,

            @JsonPropertyDescription("The space that defragmentation would reclaim, in MiB.")
            long reclaimableMiB) {}
}
