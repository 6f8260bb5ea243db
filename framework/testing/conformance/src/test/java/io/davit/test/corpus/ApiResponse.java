package io.davit.test.corpus;

import java.util.List;
import tools.jackson.databind.JsonNode;

/** A response's status code, its warnings in order, and its body. */
record ApiResponse(int statusCode, List<String> warnings, JsonNode body) {}
