package io.davit.cel.value;

import tools.jackson.databind.JsonNode;

/** A value that wraps a JSON node. */
public interface JsonBacked {

    /** Not to be changed. */
    JsonNode node();
}
