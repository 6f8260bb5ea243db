package org.example.workerpool;

import io.fabric8.generator.annotation.Default;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.LabelSelector;
import io.fabric8.kubernetes.model.annotation.SpecReplicas;
import io.fabric8.kubernetes.model.annotation.StatusReplicas;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;

@Group("example.com")
@Version("v1")
public class WorkerPool extends CustomResource<WorkerPool.Spec, WorkerPool.Status> implements Namespaced {

    public record Spec(@NotBlank String image, @SpecReplicas @Default("1") @Min(0) @Max(10) int replicas) {}

    public record Status(@StatusReplicas int replicas, @LabelSelector String selector) {}
}
