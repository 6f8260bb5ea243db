package io.davit.kubelet.access;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.Optional;

/**
 * One instance of a container, from its start to its termination.
 *
 * @param id the runtime's container ID
 * @param finishedAt empty while it is running
 */
public record ContainerInstance(
        Pod pod, Container container, String id, Instant startedAt, Optional<Instant> finishedAt) {}
