package io.davit.builtin.services;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.IpValidation;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Ip;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** Validates the {@code clusterIPs}, {@code ipFamilies} and {@code ipFamilyPolicy} of a Service, and their updates. */
final class ClusterIpRules {

    private ClusterIpRules() {}

    static void validateClusterIpFields(ObjectNode service, FieldErrors errors) {
        if (ServiceFields.type(service).equals(ServiceFields.TYPE_EXTERNAL_NAME)) {
            return;
        }
        Field spec = ServiceFields.spec(service);
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        validateClusterIpMatchesList(spec, fieldValidator);
        Set<String> seen = new HashSet<>();
        for (Field family : spec.get("ipFamilies").items()) {
            fieldValidator.validateOneOf(family, "IPv4", "IPv6");
            if (!seen.add(family.text())) {
                errors.duplicate(family.path(), family.text());
            }
        }
        if (spec.get("ipFamilyPolicy").isPresent()) {
            fieldValidator.validateOneOf(
                    spec.get("ipFamilyPolicy"), "PreferDualStack", "RequireDualStack", "SingleStack");
        }
        validateAddresses(service, spec, fieldValidator);
    }

    private static void validateClusterIpMatchesList(Field spec, FieldValidator fieldValidator) {
        Field one = spec.get("clusterIP");
        Field all = spec.get("clusterIPs");
        if (one.isZeroValue()) {
            if (all.size() > 0) {
                fieldValidator.invalid(all, "must be empty when `clusterIP` is not specified");
            }
        } else if (all.size() == 0) {
            fieldValidator.required(all);
        } else if (!all.strings().getFirst().equals(one.text())) {
            fieldValidator.invalid(all, "first value must match `clusterIP`");
        }
    }

    private static void validateAddresses(ObjectNode service, Field spec, FieldValidator fieldValidator) {
        Field all = spec.get("clusterIPs");
        boolean valid = true;
        List<Field> items = all.items();
        for (int i = 0; i < items.size(); i++) {
            if (i == 0 && items.get(i).textEquals(ServiceFields.NONE)) {
                if (items.size() > 1) {
                    valid = false;
                    fieldValidator.invalid(all, "'None' must be the first and only value");
                }
                continue;
            }
            valid &= fieldValidator.validateString(items.get(i), IpValidation::validateAddress);
        }
        if (items.size() > 2) {
            fieldValidator.invalid(all, "may only hold up to 2 values");
        }
        if (!valid) {
            return;
        }
        if (items.size() > 1 && !IpValidation.isDualStack(all.strings())) {
            fieldValidator.invalid(all, "may specify no more than one IP for each IP family");
        }
        if (!ServiceFields.isHeadless(service)) {
            validateFamilies(items, spec.get("ipFamilies").strings(), fieldValidator);
        }
    }

    private static void validateFamilies(List<Field> addresses, List<String> families, FieldValidator fieldValidator) {
        for (int i = 0; i < Math.min(addresses.size(), families.size()); i++) {
            Ip address = Ip.lenient(addresses.get(i).text());
            String family = families.get(i);
            boolean supported = family.equals("IPv4") || family.equals("IPv6");
            if (address != null
                    && supported
                    && !IpValidation.familyName(address).equals(family)) {
                fieldValidator.invalid(
                        addresses.get(i), "expected an " + family + " value as indicated by `ipFamilies[" + i + "]`");
            }
        }
    }

    /** Allows the secondary cluster IP and family to be added or removed. The primary ones are immutable. */
    static void validateClusterIpUpdate(ObjectNode service, ObjectNode old, FieldErrors errors) {
        boolean external = ServiceFields.type(service).equals(ServiceFields.TYPE_EXTERNAL_NAME)
                || ServiceFields.type(old).equals(ServiceFields.TYPE_EXTERNAL_NAME);
        if (external) {
            return;
        }
        boolean headless = ServiceFields.isHeadless(service) && ServiceFields.isHeadless(old);
        if (!headless) {
            validateDualStackFieldUpdate(service, old, "clusterIPs", "clusterIP", errors);
        }
        if (!(headless && ServiceFields.spec(service).get("selector").size() == 0)) {
            validateDualStackFieldUpdate(service, old, "ipFamilies", "ipFamily", errors);
        }
    }

    private static void validateDualStackFieldUpdate(
            ObjectNode service, ObjectNode old, String field, String singular, FieldErrors errors) {
        Field now = ServiceFields.spec(service).get(field);
        List<String> values = now.strings();
        List<String> before = ServiceFields.spec(old).get(field).strings();
        int compared =
                values.size() == before.size() ? values.size() : Math.min(1, Math.min(values.size(), before.size()));
        for (int i = 0; i < compared; i++) {
            if (!values.get(i).equals(before.get(i))) {
                errors.invalid(now.path().index(i), now.valueForError(), "may not change once set");
            }
        }
        if (values.size() >= before.size()) {
            return;
        }
        if (values.isEmpty()) {
            errors.invalid(now.path().index(0), now.valueForError(), "primary " + singular + " can not be unset");
        }
        Field policy = ServiceFields.spec(service).get("ipFamilyPolicy");
        if (values.size() == 1 && !policy.textEquals("SingleStack")) {
            errors.invalid(
                    policy.path(),
                    policy.valueForError(),
                    "must be set to 'SingleStack' when releasing the secondary " + singular);
        }
    }
}
