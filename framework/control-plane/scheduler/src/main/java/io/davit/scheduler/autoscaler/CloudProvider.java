package io.davit.scheduler.autoscaler;

/** Provides the machines of {@linkplain NodeGroup node groups}: a cloud or a simulation of one. */
public interface CloudProvider {

    /** Starts a machine, which joins the cluster asynchronously. */
    void startNode(String nodeName);

    /** Stops the machine of a node that has left the cluster. */
    void stopNode(String nodeName);
}
