package io.davit.scheduler.autoscaler;

/** Whoever has the machines of {@linkplain NodeGroup groups}: a cloud, or a simulation of one. */
public interface CloudProvider {

    /** Has a node join the cluster, some time later. */
    void start(String node);

    /** The node has left the cluster. */
    void stop(String node);
}
