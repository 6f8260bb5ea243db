package io.davit.cel.value;

import tools.jackson.databind.JsonNode;

/** A value that still is the JSON it is read from. */
public interface JsonBacked {

    /** Not to be changed. */
    JsonNode node();
}
