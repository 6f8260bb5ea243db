package io.davit.apiserver.audit;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A request or response body. It is parsed by the thread that writes the event, not by the request thread.
 *
 * @param size the approximate size in memory, in bytes
 * @param tree supplies an unshared tree, or null if the body cannot be parsed
 */
public record AuditBody(int size, Supplier<@Nullable JsonNode> tree) {}
