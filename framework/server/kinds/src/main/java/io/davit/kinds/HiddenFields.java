package io.davit.kinds;

import tools.jackson.databind.node.ObjectNode;

/** For strategies of kinds with fields that are kept but not shown. */
public interface HiddenFields {

    /** Takes out what is not shown as long as the object is as it is; answers whether there was any. */
    boolean hide(ObjectNode object);
}
