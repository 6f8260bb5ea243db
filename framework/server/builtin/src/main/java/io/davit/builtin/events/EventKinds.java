package io.davit.builtin.events;

import io.davit.builtin.kind.BuiltInKind;
import io.davit.kinds.MetadataChecks;
import java.util.List;

/** Declares Event in the core and {@code events.k8s.io} groups. */
public final class EventKinds {

    private EventKinds() {}

    public static List<BuiltInKind> all() {
        return List.of(
                BuiltInKind.of("v1", "Event", "events")
                        .namespaced()
                        .shortNames("ev")
                        .selectableFields(
                                "involvedObject.kind",
                                "involvedObject.namespace",
                                "involvedObject.name",
                                "involvedObject.uid",
                                "involvedObject.apiVersion",
                                "involvedObject.resourceVersion",
                                "involvedObject.fieldPath",
                                "reason",
                                "reportingComponent",
                                "source:source.component=.reportingComponent",
                                "type")
                        .columns(EventColumns::forEvents)
                        .allowCreateOnUpdate()
                        .immutabilityChecks(1)
                        .finalizerChecks(0)
                        .metadataTiming(MetadataChecks.Timing.WHEN_VALID)
                        .withStrategy(new EventStrategy(false)),
                BuiltInKind.of("events.k8s.io/v1", "Event", "events")
                        .namespaced()
                        .shortNames("ev")
                        .selectableFields(
                                "regarding.kind",
                                "regarding.namespace",
                                "regarding.name",
                                "regarding.uid",
                                "regarding.apiVersion",
                                "regarding.resourceVersion",
                                "regarding.fieldPath",
                                "reason",
                                "reportingController",
                                "type")
                        .columns(EventColumns::forEvents)
                        .allowCreateOnUpdate()
                        .metadataTiming(MetadataChecks.Timing.LAST)
                        .storedAs("v1", new EventConverter())
                        .withStrategy(new EventStrategy(true)));
    }
}
