package io.davit.kinds;

import tools.jackson.databind.node.ObjectNode;

/** For strategies of kinds whose bodies may be unreadable though the types of all fields are right. */
public interface ReadableBody {

    /** What keeps a body from being read as an object of the kind; empty when nothing does. */
    String unreadable(ObjectNode body);
}
