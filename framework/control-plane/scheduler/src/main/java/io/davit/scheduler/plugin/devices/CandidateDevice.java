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

/** A device that a node can access. */
record CandidateDevice(Id id, Device device, ResourceSliceSpec slice) {

    /** The cluster-wide identifier of a device. */
    record Id(String driver, String pool, String device) {

        static Id of(DeviceRequestAllocationResult result) {
            return new Id(result.getDriver(), result.getPool(), result.getDevice());
        }

        /** Returns the form used in messages. */
        @Override
        public String toString() {
            return driver + "/" + pool + "/" + device;
        }
    }

    static CandidateDevice of(ResourceSliceSpec slice, Device device) {
        return new CandidateDevice(
                new Id(slice.getDriver(), slice.getPool().getName(), device.getName()), device, slice);
    }

    /** Returns the node that the device is local to, or null. */
    @Nullable
    String nodeName() {
        return usesPerDeviceNodeSelection() ? device.getNodeName() : slice.getNodeName();
    }

    /** Returns the selector of the nodes that can access the device, or null if it has none. */
    @Nullable
    NodeSelector nodeSelector() {
        return usesPerDeviceNodeSelection() ? device.getNodeSelector() : slice.getNodeSelector();
    }

    boolean isOnAllNodes() {
        return Boolean.TRUE.equals(usesPerDeviceNodeSelection() ? device.getAllNodes() : slice.getAllNodes());
    }

    private boolean usesPerDeviceNodeSelection() {
        return Boolean.TRUE.equals(slice.getPerDeviceNodeSelection());
    }

    /**
     * Returns an attribute by its qualified name, such as {@code gpu.example.com/model}, or null if the device does not
     * have it.
     */
    @Nullable
    Object findAttribute(String name) {
        Map<String, DeviceAttribute> attributes = Objects.requireNonNullElse(device.getAttributes(), Map.of());
        DeviceAttribute attribute = attributes.get(name);
        if (attribute == null && name.startsWith(id.driver() + "/")) {
            attribute = attributes.get(name.substring(id.driver().length() + 1));
        }
        return attribute == null ? null : attributeValue(attribute);
    }

    DeviceFacts toDeviceFacts() {
        Map<String, Object> attributes = new HashMap<>();
        if (device.getAttributes() != null) {
            device.getAttributes().forEach((name, attribute) -> {
                Object value = attributeValue(attribute);
                if (value != null) {
                    attributes.put(name, value);
                }
            });
        }
        Map<String, String> capacity = new HashMap<>();
        if (device.getCapacity() != null) {
            device.getCapacity().forEach((name, each) -> capacity.put(name, formatQuantity(each.getValue())));
        }
        return new DeviceFacts(
                id.driver(), Boolean.TRUE.equals(device.getAllowMultipleAllocations()), attributes, capacity);
    }

    private static String formatQuantity(@Nullable Quantity quantity) {
        return quantity == null ? "0" : quantity.toString();
    }

    private static @Nullable Object attributeValue(DeviceAttribute attribute) {
        if (attribute.getVersion() != null) {
            return new DeviceFacts.Version(attribute.getVersion());
        }
        return attribute.getString() != null
                ? attribute.getString()
                : attribute.getInt() != null ? attribute.getInt() : attribute.getBool();
    }
}
