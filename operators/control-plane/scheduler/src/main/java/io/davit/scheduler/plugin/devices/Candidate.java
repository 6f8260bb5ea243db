package io.davit.scheduler.plugin.devices;

import io.davit.cel.DeviceFacts;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.resource.v1.Device;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceAttribute;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestAllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSliceSpec;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A device that a node can use. */
record Candidate(Id id, Device device, ResourceSliceSpec slice) {

    /** A device's name among all of a cluster. */
    record Id(String driver, String pool, String device) {

        static Id of(DeviceRequestAllocationResult result) {
            return new Id(result.getDriver(), result.getPool(), result.getDevice());
        }

        /** As messages name it. */
        @Override
        public String toString() {
            return driver + "/" + pool + "/" + device;
        }
    }

    static Candidate of(ResourceSliceSpec slice, Device device) {
        return new Candidate(new Id(slice.getDriver(), slice.getPool().getName(), device.getName()), device, slice);
    }

    /** The one node that it belongs to; null if there is none such. */
    @Nullable
    String nodeName() {
        return isPlacedItself() ? device.getNodeName() : slice.getNodeName();
    }

    /** The nodes that it can be used from; null where a name or nothing says so. */
    @Nullable
    NodeSelector nodes() {
        return isPlacedItself() ? device.getNodeSelector() : slice.getNodeSelector();
    }

    boolean isEverywhere() {
        return Boolean.TRUE.equals(isPlacedItself() ? device.getAllNodes() : slice.getAllNodes());
    }

    private boolean isPlacedItself() {
        return Boolean.TRUE.equals(slice.getPerDeviceNodeSelection());
    }

    /** An attribute by its full name, such as {@code gpu.example.com/model}; null if the device does not have it. */
    @Nullable
    Object attribute(String name) {
        Map<String, DeviceAttribute> attributes = Objects.requireNonNullElse(device.getAttributes(), Map.of());
        DeviceAttribute attribute = attributes.get(name);
        if (attribute == null && name.startsWith(id.driver() + "/")) {
            attribute = attributes.get(name.substring(id.driver().length() + 1));
        }
        return attribute == null ? null : value(attribute);
    }

    DeviceFacts facts() {
        Map<String, Object> attributes = new HashMap<>();
        if (device.getAttributes() != null) {
            device.getAttributes().forEach((name, attribute) -> {
                Object value = value(attribute);
                if (value != null) {
                    attributes.put(name, value);
                }
            });
        }
        Map<String, String> capacity = new HashMap<>();
        if (device.getCapacity() != null) {
            device.getCapacity().forEach((name, each) -> capacity.put(name, text(each.getValue())));
        }
        return new DeviceFacts(
                id.driver(), Boolean.TRUE.equals(device.getAllowMultipleAllocations()), attributes, capacity);
    }

    private static String text(@Nullable Quantity quantity) {
        return quantity == null ? "0" : quantity.toString();
    }

    private static @Nullable Object value(DeviceAttribute attribute) {
        if (attribute.getVersion() != null) {
            return new DeviceFacts.Version(attribute.getVersion());
        }
        return attribute.getString() != null
                ? attribute.getString()
                : attribute.getInt() != null ? attribute.getInt() : attribute.getBool();
    }
}
