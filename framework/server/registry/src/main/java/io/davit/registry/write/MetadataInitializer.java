package io.davit.registry.write;

import io.davit.model.internal.Uuids;
import io.davit.model.meta.Meta;
import io.davit.model.name.GeneratedName;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.random.RandomGenerator;
import tools.jackson.databind.node.ObjectNode;

/** Sets the server-generated metadata of a new object: UID, creation timestamp and generated name. */
final class MetadataInitializer {

    private static final List<String> SYSTEM_FIELDS =
            List.of("uid", "creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds", "selfLink");

    private final Clock clock;
    private final RandomGenerator random;

    MetadataInitializer(Clock clock, RandomGenerator random) {
        this.random = random;
        this.clock = clock;
    }

    /**
     * Clears the server-generated fields. A resourceVersion is kept, and rejected just before the object would be
     * stored.
     */
    void wipeSystemFields(ObjectNode object) {
        Meta.of(object).node().remove(SYSTEM_FIELDS);
    }

    void fillSystemFields(ObjectNode object) {
        Meta meta = Meta.of(object);
        ObjectNode node = meta.node();
        node.put("uid", Uuids.random(random));
        node.put("creationTimestamp", currentTimestamp());
        if (meta.name().isEmpty() && !meta.generateName().isEmpty()) {
            meta.name(GeneratedName.from(meta.generateName(), random));
        }
    }

    /** Returns the current timestamp, with second precision. */
    String currentTimestamp() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
