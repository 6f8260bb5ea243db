package io.davit.cel.value;

import tools.jackson.databind.node.ArrayNode;

/** A CEL list backed by a JSON array. Its type determines how elements are converted. */
public abstract class JsonList extends ListValue implements JsonBacked {

    private final ArrayNode node;

    protected JsonList(ArrayNode node) {
        this.node = node;
    }

    @Override
    public final ArrayNode node() {
        return node;
    }

    @Override
    public final int size() {
        return node.size();
    }
}
