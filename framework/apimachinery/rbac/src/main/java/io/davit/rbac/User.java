package io.davit.rbac;

import java.util.List;

/** The identity that makes a request: a person, a service account or a cluster component. */
public interface User {

    /** The prefix of a node's user name. */
    String NODE = "system:node:";

    /** The group that all nodes are in. */
    String NODES = "system:nodes";

    String name();

    List<String> groups();

    /** Returns the name of the requesting node, or an empty string for other users. */
    default String node() {
        return name().startsWith(NODE) && groups().contains(NODES) ? name().substring(NODE.length()) : "";
    }
}
