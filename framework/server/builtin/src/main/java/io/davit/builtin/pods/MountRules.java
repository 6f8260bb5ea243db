package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Validates the {@code volumeMounts} and {@code volumeDevices} of a container. */
final class MountRules {

    private MountRules() {}

    static void validateMountsAndDevices(Field container, PodContext podContext) {
        validateMounts(container, podContext);
        validateDevices(container, podContext);
    }

    private static void validateMounts(Field container, PodContext podContext) {
        FieldValidator fieldValidator = podContext.validator();
        Field mounts = container.get("volumeMounts");
        Map<String, String> devices = pathsByVolumeName(container.get("volumeDevices"), "devicePath");
        Set<String> mountPaths = new HashSet<>();
        for (Field mount : mounts.items()) {
            Field name = mount.get("name");
            Field field = mount.get("mountPath");
            fieldValidator.requireNonEmpty(name);
            if (!podContext.volumesByName().containsKey(name.text())) {
                fieldValidator.errors().notFound(name.path(), name.text());
            }
            fieldValidator.requireNonEmpty(field);
            if (!mountPaths.add(field.text())) {
                fieldValidator.reportInvalidString(field, "must be unique");
            }
            if (devices.containsKey(name.text())) {
                fieldValidator.reportInvalidString(name, "must not already exist in volumeDevices");
            }
            if (devices.containsValue(field.text())) {
                fieldValidator.reportInvalidString(field, "must not already exist as a path in volumeDevices");
            }
            validateSubPaths(mount, mounts, fieldValidator);
            validatePropagation(mount, mounts, container, fieldValidator);
            validateRecursiveReadOnly(mount, mounts, fieldValidator);
        }
    }

    private static void validateSubPaths(Field mount, Field mounts, FieldValidator fieldValidator) {
        Field sub = mount.get("subPath");
        Field expression = mount.get("subPathExpr");
        if (!sub.text().isEmpty()) {
            PodFieldChecks.validateRelativePath(
                    sub.withPath(mounts.get("subPath").path()), fieldValidator);
        }
        if (!expression.text().isEmpty()) {
            if (!sub.text().isEmpty()) {
                fieldValidator.invalid(expression, "subPathExpr and subPath are mutually exclusive");
            }
            PodFieldChecks.validateRelativePath(
                    expression.withPath(mounts.get("subPathExpr").path()), fieldValidator);
        }
    }

    private static void validatePropagation(Field mount, Field mounts, Field container, FieldValidator fieldValidator) {
        Field propagation = mount.get("mountPropagation")
                .withPath(mounts.get("mountPropagation").path());
        if (propagation.isAbsent()) {
            return;
        }
        fieldValidator.validateOneOf(propagation, "Bidirectional", "HostToContainer", "None");
        if (propagation.textEquals("Bidirectional")
                && !container.get("securityContext").get("privileged").isTrue()) {
            fieldValidator.forbidden(
                    propagation, "Bidirectional mount propagation is available only to privileged containers");
        }
    }

    private static void validateRecursiveReadOnly(Field mount, Field mounts, FieldValidator fieldValidator) {
        Field recursive = mount.get("recursiveReadOnly")
                .withPath(mounts.get("recursiveReadOnly").path());
        if (recursive.isAbsent() || recursive.textEquals("Disabled")) {
            return;
        }
        if (!recursive.textEquals("Enabled") && !recursive.textEquals("IfPossible")) {
            fieldValidator.validateOneOf(recursive, "Disabled", "Enabled", "IfPossible");
            return;
        }
        if (!mount.get("readOnly").isTrue()) {
            fieldValidator.forbidden(recursive, "may only be specified when readOnly is true");
        }
        Field propagation = mount.get("mountPropagation");
        if (propagation.isPresent() && !propagation.textEquals("None")) {
            fieldValidator.forbidden(recursive, "may only be specified when mountPropagation is None or not specified");
        }
    }

    private static void validateDevices(Field container, PodContext podContext) {
        FieldValidator fieldValidator = podContext.validator();
        Map<String, String> mounts = pathsByVolumeName(container.get("volumeMounts"), "mountPath");
        Set<String> names = new HashSet<>();
        Set<String> mountPaths = new HashSet<>();
        for (Field device : container.get("volumeDevices").items()) {
            Field name = device.get("name");
            Field field = device.get("devicePath");
            Field volume = podContext.volumesByName().get(name.text());
            fieldValidator.requireNonEmpty(name);
            if (names.contains(name.text())) {
                fieldValidator.reportInvalidString(name, "must be unique");
            }
            if (volume == null) {
                fieldValidator.errors().notFound(name.path(), name.text());
            } else if (volume.get("persistentVolumeClaim").isAbsent()
                    && volume.get("ephemeral").isAbsent()) {
                fieldValidator.reportInvalidString(
                        name, "can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode");
            }
            fieldValidator.requireNonEmpty(field);
            if (mountPaths.contains(field.text())) {
                fieldValidator.reportInvalidString(field, "must be unique");
            }
            if (PodFieldChecks.hasBacksteps(field.text())) {
                fieldValidator.reportInvalidString(field, "can not contain backsteps ('..')");
            } else {
                mountPaths.add(field.text());
            }
            if (mounts.containsKey(name.text())) {
                fieldValidator.reportInvalidString(name, "must not already exist in volumeMounts");
            }
            if (mounts.containsValue(field.text())) {
                fieldValidator.reportInvalidString(field, "must not already exist as a path in volumeMounts");
            }
            if (!name.text().isEmpty()) {
                names.add(name.text());
            }
        }
    }

    private static Map<String, String> pathsByVolumeName(Field list, String path) {
        Map<String, String> all = new HashMap<>();
        list.items()
                .forEach(each -> all.put(each.get("name").text(), each.get(path).text()));
        return all;
    }
}
