package io.davit.bench.operator;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The benchmark's custom resource. Each has a dependent ConfigMap with its address. */
@Group("bench.davit.example")
@Version("v1")
public class Parcel extends CustomResource<Parcel.Spec, Parcel.Status> implements Namespaced {

    private static final long serialVersionUID = 1;

    public record Spec(String address) {}

    public record Status(
            @Nullable Long observedGeneration, @Nullable List<Condition> conditions) {}

    /** Returns whether the operator has reconciled the current spec. */
    boolean isReady() {
        return getStatus() != null
                && getMetadata().getGeneration().equals(getStatus().observedGeneration())
                && getStatus().conditions() != null
                && getStatus().conditions().stream()
                        .anyMatch(each -> each.getType().equals("Ready")
                                && each.getStatus().equals("True"));
    }
}
