package io.davit.cel.value;

import tools.jackson.databind.JsonNode;

/** A value that wraps a JSON node. */
public interface JsonBacked {

    /** Returns the underlying JSON, which callers must not modify. */
    JsonNode node();
}
