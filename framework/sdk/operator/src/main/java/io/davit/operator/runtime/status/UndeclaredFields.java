package io.davit.operator.runtime.status;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The framework's status fields that a hand-written CRD lacks. Server-side apply rejects the whole status for one of them, so they are omitted, and
 * tried again after a minute in case the CRD was updated.
 */
final class UndeclaredFields {

    static final String CONDITIONS_FIELD = "conditions";
    static final String OBSERVED_GENERATION_FIELD = "observedGeneration";

    private static final Logger LOG = LoggerFactory.getLogger(UndeclaredFields.class);
    private static final Duration OMITTED_FIELD_RETRY_DELAY = Duration.ofMinutes(1);
    private static final Pattern REJECTED_FIELD_PATTERN = Pattern.compile(
            "\\.status\\.(?:(conditions|observedGeneration)"
                    + "|conditions\\[[^\\]]*]\\.(observedGeneration|lastTransitionTime|reason|message)): field not declared in schema");

    private final String resourcePlural;

    /** The time since which each field has been omitted. Condition fields are named {@code conditions.<field>}. */
    private final Map<String, Instant> omittedSinceByField = new ConcurrentHashMap<>();

    UndeclaredFields(String resourcePlural) {
        this.resourcePlural = resourcePlural;
    }

    /** Records the fields that an API server error names, and returns whether there are any. */
    boolean recordRejectedFields(String rejection, Instant now) {
        List<String> fields = REJECTED_FIELD_PATTERN
                .matcher(rejection)
                .results()
                .map(match -> match.group(1) != null ? match.group(1) : CONDITIONS_FIELD + "." + match.group(2))
                .toList();
        fields.forEach(field -> omitField(field, now));
        return !fields.isEmpty();
    }

    void omitField(String field, Instant now) {
        if (omittedSinceByField.put(field, now) == null) {
            LOG.warn(
                    "The CRD of {} does not declare status.{}, which is therefore not written; add the field, or generate the CRD",
                    resourcePlural,
                    field);
        }
    }

    void removeFrom(ObjectNode status, Instant now) {
        omittedSinceByField.forEach((field, since) -> {
            if (now.isBefore(since.plus(OMITTED_FIELD_RETRY_DELAY))) {
                status.remove(field);
                if (field.startsWith(CONDITIONS_FIELD + ".")) {
                    String name = field.substring(CONDITIONS_FIELD.length() + 1);
                    status.path(CONDITIONS_FIELD).forEach(condition -> ((ObjectNode) condition).remove(name));
                }
            }
        });
    }
}
