package io.davit.operator.runtime.state;

import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * The condition {@code <operator>/StateRecorded}, which proves that a resource had a record. Unlike the annotation, it
 * survives {@code kubectl replace}. Its reason identifies the resource, so that it does not apply to a copy.
 */
public record StateCondition(StateAnnotation annotation) {

    private static final Pattern REASON_PATTERN =
            Pattern.compile("Recorded:(?<resource>\\w{8}):(?<milestone>\\d{1,18})");

    public String type() {
        return annotation.operatorName() + "/StateRecorded";
    }

    public Condition of(Key resource, long milestone) {
        return new ConditionBuilder()
                .withType(type())
                .withStatus("True")
                .withReason("Recorded:" + fingerprint(resource) + ":" + milestone)
                .withMessage("External work is recorded in the annotation " + annotation.annotationKey())
                .build();
    }

    public OptionalLong provenMilestone(Key resource, List<Condition> conditions) {
        return conditions.stream()
                .filter(each -> type().equals(each.getType()))
                .map(each -> REASON_PATTERN.matcher(String.valueOf(each.getReason())))
                .filter(reason -> reason.matches() && reason.group("resource").equals(fingerprint(resource)))
                .mapToLong(reason -> Long.parseLong(reason.group("milestone")))
                .findFirst();
    }

    private String fingerprint(Key resource) {
        return annotation.resourceFingerprint(resource).substring(0, 8);
    }
}
