package io.davit.builtin.storage;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Labels;
import io.davit.model.name.Names;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.node.ObjectNode;

/**
 * Defaults and validation for StorageClasses, whose provisioning settings are immutable, except for {@code
 * allowVolumeExpansion}.
 */
final class StorageClassStrategy extends KindStrategy {

    StorageClassStrategy() {
        super(Names::dns1123Subdomain);
    }

    @Override
    public void setDefaults(ObjectNode object) {
        Defaulting.defaultStringIfAbsent(object, "reclaimPolicy", "Delete");
        Defaulting.defaultStringIfAbsent(object, "volumeBindingMode", "Immediate");
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        Field storageClass = Field.of(object);
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        StorageRules.validateProvisioner(storageClass.get("provisioner"), fieldValidator);
        StorageRules.validateParameters(storageClass.get("parameters"), fieldValidator);
        if (!storageClass.get("reclaimPolicy").isZeroValue()) {
            fieldValidator.validateOneOf(storageClass.get("reclaimPolicy"), "Delete", "Retain");
        }
        fieldValidator.validateOneOf(storageClass.get("volumeBindingMode"), "Immediate", "WaitForFirstConsumer");
        validateTopologies(storageClass.get("allowedTopologies"), fieldValidator);
    }

    private static void validateTopologies(Field topologies, FieldValidator fieldValidator) {
        // Kubernetes starts this list with one empty entry per term, so a term without expressions counts as a
        // duplicate.
        List<Map<String, Set<String>>> seen = new ArrayList<>(Collections.nCopies(topologies.size(), Map.of()));
        for (Field term : topologies.items()) {
            Field expressions = term.get("matchLabelExpressions");
            Map<String, Set<String>> normalized = new TreeMap<>();
            for (Field expression : expressions.items()) {
                Field key = expression.get("key");
                Field values = expression.get("values");
                if (values.size() == 0) {
                    fieldValidator.required(values);
                }
                fieldValidator.validateNoDuplicates(values.items());
                fieldValidator.validateString(key, Labels::key);
                if (normalized.put(key.text(), new TreeSet<>(new HashSet<>(values.strings()))) != null) {
                    fieldValidator.errors().duplicate(key.path(), key.text());
                }
            }
            seen.stream()
                    .filter(normalized::equals)
                    .forEach(unused -> fieldValidator.errors().duplicate(expressions.path(), ""));
            seen.add(normalized);
        }
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        validate(object, errors);
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        Field now = Field.of(object);
        Field before = Field.of(old);
        boolean none = now.get("parameters").size() + before.get("parameters").size() == 0;
        if (!none) {
            fieldValidator.validateImmutable(now.get("parameters"), before.get("parameters"));
        }
        for (String field : List.of("provisioner", "reclaimPolicy", "volumeBindingMode")) {
            fieldValidator.validateImmutable(now.get(field), before.get(field));
        }
    }
}
