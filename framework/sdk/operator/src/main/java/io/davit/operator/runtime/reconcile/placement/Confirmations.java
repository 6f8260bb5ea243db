package io.davit.operator.runtime.reconcile.placement;

import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.davit.operator.runtime.reconcile.step.Commands;
import io.davit.operator.runtime.reconcile.step.DeletionPolicy;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.springframework.util.StringUtils;

/**
 * The annotations with which a user lets the operator delete or leave behind the objects in a target. A value is valid for
 * one resource, and only until any of them has been used, so a manifest that keeps it confirms nothing later. All methods
 * are pure.
 *
 * @param moves see {@link PlacementAnnotation#moves}
 */
record Confirmations(HasMetadata resource, int moves) {
    private static final String MOVE_ANNOTATION = "davit.io/move-to";

    boolean allowsMove(Step method, Placement from, Placement to) {
        return Annotations.get(resource, MOVE_ANNOTATION).equals(Optional.of(moveValue(method, from, to)));
    }

    String moveCommand(Step method, Placement from, Placement to) {
        return command(MOVE_ANNOTATION, moveValue(method, from, to));
    }

    boolean abandons(Placement place) {
        return abandoned().contains(abandonValue(place));
    }

    /** Adds the command to a message. It keeps the other values, because a resource may have lost several targets. */
    String offerToAbandon(Placement place, String message) {
        Set<String> values = abandoned();
        values.add(abandonValue(place));
        return "%s; the operator goes on when that is resolved. If the target %s is gone for good, leave its objects behind with: %s"
                .formatted(
                        message,
                        place.target(),
                        command(DeletionPolicy.ABANDON_TARGET_ANNOTATION, String.join(",", values)));
    }

    /** Other text is dropped, because it would become part of a command. */
    private Set<String> abandoned() {
        Set<String> values =
                StringUtils.commaDelimitedListToSet(Annotations.get(resource, DeletionPolicy.ABANDON_TARGET_ANNOTATION)
                        .orElse(""));
        values.removeIf(value -> !value.matches("[-.\\w]+/\\p{XDigit}{8}"));
        return values;
    }

    private String moveValue(Step method, Placement from, Placement to) {
        return String.join("/", method.name(), from.target(), to.target(), digest(List.of(from, to)));
    }

    private String abandonValue(Placement place) {
        return place.target() + "/" + digest(List.of(place));
    }

    private String digest(List<Placement> places) {
        StringBuilder text = new StringBuilder(resource.getMetadata().getUid() + " " + moves);
        places.forEach(place ->
                text.append(String.join(" ", "", place.cluster(), place.installation(), place.namespacePrefix())));
        return UUID.nameUUIDFromBytes(text.toString().getBytes(StandardCharsets.UTF_8))
                .toString()
                .substring(0, 8);
    }

    private String command(String annotation, String value) {
        return "%s %s=%s".formatted(Commands.annotate(resource), annotation, value);
    }
}
