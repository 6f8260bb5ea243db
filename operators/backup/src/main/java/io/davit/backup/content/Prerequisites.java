package io.davit.backup.content;

import io.davit.crds.backup.Backup;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What may start before the dumps are in.
 *
 * @param names objects such as {@code deployments.apps/operators/postgres}, resources, or {@code namespaces/NAME} for
 *     everything in a namespace
 */
public record Prerequisites(Set<String> names) {

    /** States that a database needs nothing. */
    public static final String NONE = "none";

    public static List<String> namedBy(Backup.Command command) {
        return Objects.requireNonNullElse(command.prerequisites(), List.of());
    }

    public boolean includes(ObjectPath object) {
        return namesOf(object).anyMatch(names::contains);
    }

    /** Returns the names that select an object. */
    public static Stream<String> namesOf(ObjectPath object) {
        return Stream.concat(
                Stream.of(object.toString(), object.resource()),
                Stream.ofNullable(object.namespace()).map("namespaces/"::concat));
    }
}
