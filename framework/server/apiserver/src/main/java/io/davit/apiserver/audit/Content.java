package io.davit.apiserver.audit;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The body of a request or an answer. It is read by whoever writes the event, not by the thread that serves the client.
 *
 * @param size about how many bytes it holds in memory
 * @param tree a tree of its own; null where the body cannot be read
 */
public record Content(int size, Supplier<@Nullable JsonNode> tree) {}
