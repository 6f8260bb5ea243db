package io.davit.cel.value;

import tools.jackson.databind.node.ObjectNode;

/** A JSON object as a value. Its type says how its fields are read. */
public abstract class JsonMap extends MapValue implements JsonBacked {

    private final ObjectNode node;

    protected JsonMap(ObjectNode node) {
        this.node = node;
    }

    @Override
    public final ObjectNode node() {
        return node;
    }

    @Override
    public final int size() {
        return node.size();
    }
}
