package io.davit.builtin.devices;

import io.davit.builtin.pods.SchedulingRules;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.model.name.Labels;
import io.davit.model.name.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates one device of a ResourceSlice. */
final class SliceDeviceRules {

    private static final int MAX_ATTRIBUTES_AND_CAPACITIES = 32;
    private static final int MAX_ATTRIBUTE_VALUES = 48;
    private static final int MAX_TAINTS = 16;
    private static final int MAX_COUNTER_CONSUMPTIONS = 2;
    private static final int MAX_COUNTERS = 32;
    private static final int MAX_VALUE_LENGTH = 64;
    private static final int MAX_KEY_LENGTH = 63 + 1 + 32;
    private static final Pattern SEMVER_PATTERN = Pattern.compile("(0|[1-9]\\d*)\\.(0|[1-9]\\d*)\\.(0|[1-9]\\d*)"
            + "(-(0|[1-9]\\d*|\\d*[a-zA-Z-][a-zA-Z0-9-]*)(\\.(0|[1-9]\\d*|\\d*[a-zA-Z-][a-zA-Z0-9-]*))*)?"
            + "(\\+[a-zA-Z0-9-]+(\\.[a-zA-Z0-9-]+)*)?");
    private static final String NODE_SELECTION_MESSAGE =
            "exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when"
                    + " `perDeviceNodeSelection` is set to true in the ResourceSlice spec";

    private final Field device;
    private final @Nullable Field oldDevice;
    private final boolean perDeviceNodeSelection;
    private final FieldValidator fieldValidator;

    /**
     * @param perDeviceNodeSelection whether nodes are selected per device instead of for the slice
     */
    SliceDeviceRules(
            Field device, @Nullable Field oldDevice, boolean perDeviceNodeSelection, FieldValidator fieldValidator) {
        this.device = device;
        this.oldDevice = oldDevice;
        this.perDeviceNodeSelection = perDeviceNodeSelection;
        this.fieldValidator = fieldValidator;
    }

    void validate() {
        fieldValidator.validateString(device.get("name"), Names::dns1123Label);
        Field attributes = device.get("attributes");
        int entryCount = attributes.size() + device.get("capacity").size();
        if (entryCount > MAX_ATTRIBUTES_AND_CAPACITIES) {
            reportInvalidCount(
                    entryCount,
                    "the total number of attributes and capacities must not exceed " + MAX_ATTRIBUTES_AND_CAPACITIES);
        }
        if (attributes.size() > MAX_ATTRIBUTE_VALUES) {
            reportInvalidCount(
                    attributes.size(), "the total number of attribute values must not exceed " + MAX_ATTRIBUTE_VALUES);
        }
        for (Field.Entry attribute : attributes.entries()) {
            DeviceRules.validateQualifiedName(attribute.key(), attributes.path(), fieldValidator);
            validateAttribute(attribute.value().withPath(attributes.path().key(truncateKey(attribute.key()))));
        }
        validateCapacities(device.get("capacity"));
        if (oldDevice == null || !oldDevice.get("taints").semanticallyEquals(device.get("taints"))) {
            validateTaints(device.get("taints"));
        }
        ResourceSliceRules.validateUniqueItems(
                device.get("consumesCounters"), MAX_COUNTER_CONSUMPTIONS, "counterSet", fieldValidator, consumption -> {
                    fieldValidator.validateRequiredString(consumption.get("counterSet"), Names::dns1123Label);
                    ResourceSliceRules.validateCounters(consumption.get("counters"), MAX_COUNTERS, fieldValidator);
                });
        validateNodeSelection();
        DeviceRules.validateBindingConditions(device, fieldValidator);
    }

    private void reportInvalidCount(int count, String detail) {
        fieldValidator.errors().invalid(device.path(), count, detail);
    }

    /** Abbreviates a long key for error messages by omitting its middle. */
    private static String truncateKey(String key) {
        int rest = MAX_KEY_LENGTH - 3;
        return key.length() <= MAX_KEY_LENGTH
                ? key
                : key.substring(0, (rest + 1) / 2) + "..." + key.substring(key.length() - rest / 2);
    }

    private void validateAttribute(Field attribute) {
        Field text = attribute.get("string");
        Field version = attribute.get("version");
        if (text.isPresent()) {
            fieldValidator.validateMaxLength(text, MAX_VALUE_LENGTH);
        }
        if (version.isPresent()) {
            if (!SEMVER_PATTERN.matcher(version.text()).matches()) {
                fieldValidator.reportInvalidString(version, "must be a string compatible with semver.org spec 2.0.0");
            }
            fieldValidator.validateMaxLength(version, MAX_VALUE_LENGTH);
        }
        long values = List.of("int", "bool", "string", "version").stream()
                .filter(kind -> attribute.get(kind).isPresent())
                .count();
        if (values != 1) {
            Object badValue = values == 0 ? "" : GoStructFormat.format("DeviceAttribute", attribute.value());
            fieldValidator.errors().invalid(attribute.path(), badValue, "exactly one value must be specified");
        }
    }

    private void validateCapacities(Field capacities) {
        boolean shared = device.get("allowMultipleAllocations").isTrue();
        for (Field.Entry entry : capacities.entries()) {
            DeviceRules.validateQualifiedName(entry.key(), capacities.path(), fieldValidator);
            Field capacity = entry.value().withPath(capacities.path().key(truncateKey(entry.key())));
            Field policy = capacity.get("requestPolicy");
            if (policy.isPresent() && shared) {
                new CapacityRules(capacity.get("value").quantity(), policy, fieldValidator).validate();
            } else if (policy.isPresent()) {
                fieldValidator.forbidden(policy, "allowMultipleAllocations must be true");
            }
        }
    }

    private void validateTaints(Field taints) {
        if (taints.size() > MAX_TAINTS) {
            fieldValidator.errors().tooMany(taints.path(), taints.size(), MAX_TAINTS);
            return;
        }
        for (Field taint : taints.items()) {
            fieldValidator.validateString(taint.get("key"), Labels::key);
            fieldValidator.validateString(taint.get("value"), Labels::value);
            DeviceRules.validateTaintEffect(taint.get("effect"), true, fieldValidator);
        }
    }

    private void validateNodeSelection() {
        Field node = device.get("nodeName");
        Field selector = device.get("nodeSelector");
        Field all = device.get("allNodes");
        if (!perDeviceNodeSelection) {
            if (node.isPresent() || selector.isPresent() || all.isPresent()) {
                fieldValidator
                        .errors()
                        .invalid(
                                device.path(),
                                null,
                                "`nodeName`, `nodeSelector` and `allNodes` can only be set if"
                                        + " `perDeviceNodeSelection` is set to true in the ResourceSlice spec");
            }
            return;
        }
        List<String> setFields = new ArrayList<>();
        if (node.isPresent() && node.isZeroValue()) {
            fieldValidator.reportInvalidString(node, "must not be empty");
        } else if (node.isPresent()) {
            setFields.add("`nodeName`");
            fieldValidator.validateString(node, Names::dns1123Subdomain);
        }
        if (selector.isPresent()) {
            setFields.add("`nodeSelector`");
            SchedulingRules.validateNodeSelector(selector, fieldValidator);
        }
        if (all.isTrue()) {
            setFields.add("`allNodes`");
        } else if (all.isPresent()) {
            fieldValidator.invalid(all, "must be either unset or set to true");
        }
        if (setFields.isEmpty()) {
            fieldValidator.required(device, NODE_SELECTION_MESSAGE);
        } else if (setFields.size() > 1) {
            fieldValidator
                    .errors()
                    .invalid(device.path(), "{" + String.join(", ", setFields) + "}", NODE_SELECTION_MESSAGE);
        }
    }
}
