package io.davit.webhook.review;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import java.util.stream.Collectors;

/** Describes a field that cannot be deserialized, in the format of Kubernetes' validation messages. */
final class DeserializationErrors {

    private DeserializationErrors() {}

    /** Returns a message such as {@code spec.every: Text '5x' cannot be parsed to a Duration}. */
    static String describe(JsonProcessingException problem) {
        Throwable cause = problem.getCause() == null ? problem : problem.getCause();
        String reason = cause instanceof JsonProcessingException json
                ? json.getOriginalMessage()
                : String.valueOf(cause.getMessage());
        String path = problem instanceof JsonMappingException mapping
                ? mapping.getPath().stream()
                        .map(step ->
                                step.getFieldName() == null ? "[" + step.getIndex() + "]" : "." + step.getFieldName())
                        .collect(Collectors.joining())
                : "";
        String line = reason.lines().findFirst().orElse("cannot be read");
        return path.isEmpty() ? line : path.substring(path.startsWith(".") ? 1 : 0) + ": " + line;
    }
}
