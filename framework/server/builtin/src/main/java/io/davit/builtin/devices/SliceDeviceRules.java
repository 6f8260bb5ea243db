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

    private static final int MOST_FACTS = 32;
    private static final int MOST_VALUES = 48;
    private static final int MOST_TAINTS = 16;
    private static final int MOST_CONSUMPTIONS = 2;
    private static final int MOST_COUNTERS = 32;
    private static final int LONGEST_VALUE = 64;
    private static final int LONGEST_KEY = 63 + 1 + 32;
    private static final Pattern VERSION = Pattern.compile("(0|[1-9]\\d*)\\.(0|[1-9]\\d*)\\.(0|[1-9]\\d*)"
            + "(-(0|[1-9]\\d*|\\d*[a-zA-Z-][a-zA-Z0-9-]*)(\\.(0|[1-9]\\d*|\\d*[a-zA-Z-][a-zA-Z0-9-]*))*)?"
            + "(\\+[a-zA-Z0-9-]+(\\.[a-zA-Z0-9-]+)*)?");
    private static final String ONE_PLACE = "exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when"
            + " `perDeviceNodeSelection` is set to true in the ResourceSlice spec";

    private final Field device;
    private final @Nullable Field old;
    private final boolean placed;
    private final FieldValidator fieldValidator;

    /**
     * @param placed whether nodes are selected per device instead of for the slice
     */
    SliceDeviceRules(Field device, @Nullable Field old, boolean placed, FieldValidator fieldValidator) {
        this.device = device;
        this.old = old;
        this.placed = placed;
        this.fieldValidator = fieldValidator;
    }

    void check() {
        fieldValidator.text(device.get("name"), Names::dns1123Label);
        Field attributes = device.get("attributes");
        int facts = attributes.size() + device.get("capacity").size();
        if (facts > MOST_FACTS) {
            invalidCount(facts, "the total number of attributes and capacities must not exceed " + MOST_FACTS);
        }
        if (attributes.size() > MOST_VALUES) {
            invalidCount(attributes.size(), "the total number of attribute values must not exceed " + MOST_VALUES);
        }
        for (Field.Entry attribute : attributes.entries()) {
            DeviceRules.qualifiedName(attribute.key(), attributes.path(), fieldValidator);
            attribute(attribute.value().as(attributes.path().key(shortened(attribute.key()))));
        }
        capacities(device.get("capacity"));
        if (old == null || !old.get("taints").same(device.get("taints"))) {
            taints(device.get("taints"));
        }
        ResourceSliceRules.set(
                device.get("consumesCounters"), MOST_CONSUMPTIONS, "counterSet", fieldValidator, consumption -> {
                    fieldValidator.neededText(consumption.get("counterSet"), Names::dns1123Label);
                    ResourceSliceRules.counters(consumption.get("counters"), MOST_COUNTERS, fieldValidator);
                });
        place();
        DeviceRules.bindingConditions(device, fieldValidator);
    }

    private void invalidCount(int count, String detail) {
        fieldValidator.errors().invalid(device.path(), count, detail);
    }

    /** Abbreviates a long key for error messages by omitting its middle. */
    private static String shortened(String key) {
        int rest = LONGEST_KEY - 3;
        return key.length() <= LONGEST_KEY
                ? key
                : key.substring(0, (rest + 1) / 2) + "..." + key.substring(key.length() - rest / 2);
    }

    private void attribute(Field attribute) {
        Field text = attribute.get("string");
        Field version = attribute.get("version");
        if (text.isPresent()) {
            fieldValidator.tooLong(text, LONGEST_VALUE);
        }
        if (version.isPresent()) {
            if (!VERSION.matcher(version.text()).matches()) {
                fieldValidator.invalidText(version, "must be a string compatible with semver.org spec 2.0.0");
            }
            fieldValidator.tooLong(version, LONGEST_VALUE);
        }
        long values = List.of("int", "bool", "string", "version").stream()
                .filter(kind -> attribute.get(kind).isPresent())
                .count();
        if (values != 1) {
            Object shown = values == 0 ? "" : GoStructFormat.of("DeviceAttribute", attribute.value());
            fieldValidator.errors().invalid(attribute.path(), shown, "exactly one value must be specified");
        }
    }

    private void capacities(Field capacities) {
        boolean shared = device.get("allowMultipleAllocations").isTrue();
        for (Field.Entry entry : capacities.entries()) {
            DeviceRules.qualifiedName(entry.key(), capacities.path(), fieldValidator);
            Field capacity = entry.value().as(capacities.path().key(shortened(entry.key())));
            Field policy = capacity.get("requestPolicy");
            if (policy.isPresent() && shared) {
                new CapacityRules(capacity.get("value").quantity(), policy, fieldValidator).check();
            } else if (policy.isPresent()) {
                fieldValidator.forbidden(policy, "allowMultipleAllocations must be true");
            }
        }
    }

    private void taints(Field taints) {
        if (taints.size() > MOST_TAINTS) {
            fieldValidator.errors().tooMany(taints.path(), taints.size(), MOST_TAINTS);
            return;
        }
        for (Field taint : taints.items()) {
            fieldValidator.text(taint.get("key"), Labels::key);
            fieldValidator.text(taint.get("value"), Labels::value);
            DeviceRules.effect(taint.get("effect"), true, fieldValidator);
        }
    }

    private void place() {
        Field node = device.get("nodeName");
        Field selector = device.get("nodeSelector");
        Field all = device.get("allNodes");
        if (!placed) {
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
        List<String> given = new ArrayList<>();
        if (node.isPresent() && node.isZero()) {
            fieldValidator.invalidText(node, "must not be empty");
        } else if (node.isPresent()) {
            given.add("`nodeName`");
            fieldValidator.text(node, Names::dns1123Subdomain);
        }
        if (selector.isPresent()) {
            given.add("`nodeSelector`");
            SchedulingRules.nodeSelector(selector, fieldValidator);
        }
        if (all.isTrue()) {
            given.add("`allNodes`");
        } else if (all.isPresent()) {
            fieldValidator.invalid(all, "must be either unset or set to true");
        }
        if (given.isEmpty()) {
            fieldValidator.required(device, ONE_PLACE);
        } else if (given.size() > 1) {
            fieldValidator.errors().invalid(device.path(), "{" + String.join(", ", given) + "}", ONE_PLACE);
        }
    }
}
