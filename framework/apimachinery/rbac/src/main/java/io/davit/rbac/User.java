package io.davit.rbac;

import java.util.List;

/** Somebody who wants to do something: a person, a service account, a part of the cluster. */
public interface User {

    /** What a node's name follows in its user name. */
    String NODE = "system:node:";

    /** The group that all nodes are in. */
    String NODES = "system:nodes";

    String name();

    List<String> groups();

    /** The name of the node that makes the request; empty for everybody else. */
    default String node() {
        return name().startsWith(NODE) && groups().contains(NODES) ? name().substring(NODE.length()) : "";
    }
}
