package io.davit.registry.resource;

import java.util.List;

/** The field paths of the scale subresource. {@code selector} is empty if there is none. */
public record ScalePaths(List<String> specReplicas, List<String> statusReplicas, List<String> selector) {

    /** The paths for built-in workloads. */
    public static final ScalePaths WORKLOAD =
            new ScalePaths(List.of("spec", "replicas"), List.of("status", "replicas"), List.of("spec", "selector"));
}
