package io.davit.cel.value;

import tools.jackson.databind.node.ObjectNode;

/** A CEL map backed by a JSON object. Its type determines how fields are converted. */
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
