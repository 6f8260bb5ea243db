package io.davit.quota;

import io.davit.model.GroupResource;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/** The evaluators for kinds whose quota covers more than the number of objects. */
final class Meters {

    /** A no-op meter for Events and for resources that are never stored. */
    private static final Meter NONE = new Meter() {
        @Override
        public boolean counts(String resource) {
            return false;
        }

        @Override
        public Amounts usage(ObjectNode object) {
            return Amounts.none();
        }
    };

    static final Map<GroupResource, Meter> SPECIAL = Map.ofEntries(
            Map.entry(new GroupResource("", "pods"), new PodMeter()),
            Map.entry(new GroupResource("", "services"), new ServiceMeter()),
            Map.entry(new GroupResource("", "persistentvolumeclaims"), new VolumeClaimMeter()),
            Map.entry(new GroupResource("resource.k8s.io", "resourceclaims"), new DeviceClaimMeter()),
            Map.entry(new GroupResource("", "bindings"), NONE),
            Map.entry(new GroupResource("", "events"), NONE),
            Map.entry(new GroupResource("events.k8s.io", "events"), NONE),
            Map.entry(new GroupResource("authorization.k8s.io", "localsubjectaccessreviews"), NONE));

    private Meters() {}
}
