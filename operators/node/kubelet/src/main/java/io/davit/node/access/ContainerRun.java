package io.davit.node.access;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.Optional;

/**
 * One run of a container, from a start to an end.
 *
 * @param id of the container at the runtime
 * @param ended empty if it runs
 */
public record ContainerRun(Pod pod, Container container, String id, Instant started, Optional<Instant> ended) {}
