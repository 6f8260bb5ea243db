package io.davit.builtin.devices;

import io.davit.builtin.pods.SchedulingRules;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.name.Names;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Validates the spec of a ResourceSlice.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/resource-slice-v1/">ResourceSlice</a>
 */
final class ResourceSliceRules {

    private static final int MAX_DEVICES = 128;
    private static final int MAX_DEVICES_WITH_TAINTS_OR_COUNTERS = 64;
    private static final int MAX_COUNTER_SETS = 8;
    private static final int MAX_COUNTERS = 32;
    private static final String NODE_SELECTION_MESSAGE =
            "exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required";

    private final Field spec;
    private final @Nullable Field oldSpec;
    private final FieldValidator fieldValidator;

    ResourceSliceRules(Field spec, @Nullable Field oldSpec, FieldValidator fieldValidator) {
        this.spec = spec;
        this.oldSpec = oldSpec;
        this.fieldValidator = fieldValidator;
    }

    void validate() {
        DeviceRules.validateDriver(spec.get("driver"), fieldValidator);
        validatePool(spec.get("pool"));
        if (oldSpec != null) {
            fieldValidator.validateImmutableString(spec.get("pool", "name"), oldSpec.get("pool", "name"));
            fieldValidator.validateImmutableString(spec.get("driver"), oldSpec.get("driver"));
            fieldValidator.validateImmutable(spec.get("nodeName"), oldSpec.get("nodeName"));
        }
        validateNodeSelection();
        Field devices = spec.get("devices");
        if (spec.get("sharedCounters").isPresent() && devices.isPresent()) {
            fieldValidator.errors().invalid(spec.path(), "", "only one of `sharedCounters` or `devices` is allowed");
        }
        boolean perDevice = spec.get("perDeviceNodeSelection").isTrue();
        int max = devices.items().stream().anyMatch(ResourceSliceRules::usesTaintsOrCounters)
                ? MAX_DEVICES_WITH_TAINTS_OR_COUNTERS
                : MAX_DEVICES;
        validateUniqueItems(
                devices,
                max,
                "name",
                fieldValidator,
                device -> new SliceDeviceRules(device, findOldDevice(device), perDevice, fieldValidator).validate());
        validateUniqueItems(
                spec.get("sharedCounters"), MAX_COUNTER_SETS, "name", fieldValidator, this::validateCounterSet);
    }

    /**
     * Validates each element of a list, and that their names are unique. The elements of an oversized list are skipped.
     */
    static void validateUniqueItems(
            Field list, int max, String key, FieldValidator fieldValidator, Consumer<Field> itemValidator) {
        if (list.size() > max) {
            fieldValidator.errors().tooMany(list.path(), list.size(), max);
            return;
        }
        list.items().forEach(itemValidator);
        Set<String> seen = new HashSet<>();
        for (Field item : list.items()) {
            String name = key.isEmpty() ? item.text() : item.get(key).text();
            if (!seen.add(name)) {
                fieldValidator.errors().duplicate(item.path(), name);
            }
        }
    }

    private static boolean usesTaintsOrCounters(Field device) {
        return device.get("taints").size() > 0 || device.get("consumesCounters").size() > 0;
    }

    private @Nullable Field findOldDevice(Field device) {
        if (oldSpec == null) {
            return null;
        }
        String name = device.get("name").text();
        return oldSpec.get("devices").items().stream()
                .filter(each -> each.get("name").textEquals(name))
                .findFirst()
                .orElse(null);
    }

    private void validatePool(Field pool) {
        DeviceRules.validatePoolName(pool.get("name"), fieldValidator);
        Field count = pool.get("resourceSliceCount");
        if (count.longValue() <= 0) {
            fieldValidator.errors().invalid(count.path(), count.longValue(), "must be greater than zero");
        }
        if (pool.get("generation").longValue() < 0) {
            fieldValidator.invalid(pool.get("generation"), "must be greater than or equal to zero");
        }
    }

    private void validateNodeSelection() {
        List<String> setFields = new ArrayList<>();
        Field node = spec.get("nodeName");
        if (node.isPresent() && node.isZeroValue()) {
            fieldValidator.reportInvalidString(node, "must be either unset or set to a non-empty string");
        } else if (node.isPresent()) {
            setFields.add("`nodeName`");
            fieldValidator.validateString(node, Names::dns1123Subdomain);
        }
        Field selector = spec.get("nodeSelector");
        if (selector.isPresent()) {
            setFields.add("`nodeSelector`");
            SchedulingRules.validateNodeSelector(selector, fieldValidator);
            Field terms = selector.get("nodeSelectorTerms");
            if (terms.size() != 1) {
                fieldValidator
                        .errors()
                        .invalid(
                                terms.path(),
                                DeviceRules.formatNodeSelectorTerms(terms),
                                "must have exactly one node selector term");
            }
        }
        for (String flag : List.of("allNodes", "perDeviceNodeSelection")) {
            if (spec.get(flag).isTrue()) {
                setFields.add("`" + flag + "`");
            } else if (spec.get(flag).isPresent()) {
                fieldValidator.invalid(spec.get(flag), "must be either unset or set to true");
            }
        }
        if (setFields.isEmpty()) {
            fieldValidator.required(spec, NODE_SELECTION_MESSAGE);
        } else if (setFields.size() > 1) {
            fieldValidator
                    .errors()
                    .invalid(
                            spec.path(),
                            "{" + String.join(", ", setFields) + "}",
                            NODE_SELECTION_MESSAGE + ", but multiple fields are set");
        }
    }

    private void validateCounterSet(Field set) {
        fieldValidator.validateRequiredString(set.get("name"), Names::dns1123Label);
        validateCounters(set.get("counters"), MAX_COUNTERS, fieldValidator);
    }

    static void validateCounters(Field counters, int max, FieldValidator fieldValidator) {
        if (counters.size() == 0) {
            fieldValidator.required(counters);
        } else if (counters.size() > max) {
            fieldValidator.errors().tooMany(counters.path(), counters.size(), max);
        } else {
            counters.entries()
                    .forEach(entry -> Names.dns1123Label(entry.key())
                            .forEach(
                                    problem -> fieldValidator.errors().invalid(counters.path(), entry.key(), problem)));
        }
    }
}
