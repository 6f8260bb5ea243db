package io.davit.node.access;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/**
 * Looks into containers. Each call has a thread of its own, which may wait; it is interrupted when its client is gone.
 *
 * <p>The agent has found the container, and knows that it runs where it has to.
 */
public interface PodAccess {

    /** Tells the lines that a container has printed, the oldest first. */
    void logs(ContainerRun run, LogLines lines) throws IOException, InterruptedException;

    /** What containers use now. */
    Usage usage();

    /** Runs a command in a container, and returns its exit code. */
    int exec(ContainerRun run, List<String> command, Streams streams) throws IOException, InterruptedException;

    /**
     * Joins the streams to those of the container's own process until that ends.
     *
     * @param printed shows the client what a process prints that reads nothing
     */
    void attach(ContainerRun run, Streams streams, LogLines printed) throws IOException, InterruptedException;

    /**
     * Connects to a port of a pod.
     *
     * @throws java.net.ConnectException if nothing listens there
     */
    void forward(Pod pod, int port, InputStream in, OutputStream out) throws IOException, InterruptedException;
}
