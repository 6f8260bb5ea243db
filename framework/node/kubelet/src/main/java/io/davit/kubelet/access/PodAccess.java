package io.davit.kubelet.access;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/**
 * Provides logs, exec, attach, port forwarding and usage for containers. Each call has its own thread and may block; it
 * is interrupted when the client disconnects.
 *
 * <p>The agent has already found the container and, where required, checked that it is running.
 */
public interface PodAccess {

    /** Emits a container's log lines, oldest first. */
    void streamLogs(ContainerInstance instance, LogConsumer logConsumer) throws IOException, InterruptedException;

    /** Returns the containers' current resource usage. */
    ResourceUsage resourceUsage();

    /** Runs a command in a container, and returns its exit code. */
    int exec(ContainerInstance instance, List<String> command, ExecStreams streams)
            throws IOException, InterruptedException;

    /**
     * Attaches the streams to the container's main process until it exits.
     *
     * @param outputConsumer sends the client the output of a process that reads no input
     */
    void attach(ContainerInstance instance, ExecStreams streams, LogConsumer outputConsumer)
            throws IOException, InterruptedException;

    /**
     * Connects to a port of a pod.
     *
     * @throws java.net.ConnectException if nothing listens there
     */
    void portForward(Pod pod, int port, InputStream in, OutputStream out) throws IOException, InterruptedException;
}
