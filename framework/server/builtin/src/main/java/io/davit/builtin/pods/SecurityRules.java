package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Validates the security contexts of pods and containers.
 *
 * @see <a href="https://kubernetes.io/docs/tasks/configure-pod-container/security-context/">Security context</a>
 */
final class SecurityRules {

    private static final int MAX_SYSCTL_LENGTH = 253;
    private static final String SYSCTL_REGEX =
            "^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$";
    private static final Pattern SYSCTL_NAME_PATTERN = Pattern.compile(SYSCTL_REGEX);
    static final int MAX_APP_ARMOR_PROFILE_LENGTH = 4095;

    private SecurityRules() {}

    static void validateContainer(Field context, PodContext podContext) {
        if (context.isAbsent()) {
            return;
        }
        FieldValidator fieldValidator = podContext.validator();
        PodFieldChecks.validateUserOrGroupId(context.get("runAsUser"), fieldValidator);
        PodFieldChecks.validateUserOrGroupId(context.get("runAsGroup"), fieldValidator);
        Field procMount = context.get("procMount");
        if (procMount.isPresent()) {
            fieldValidator.validateOneOf(procMount, "Default", "Unmasked");
            if (podContext.usesHostUsers() && procMount.textEquals("Unmasked")) {
                fieldValidator.invalid(procMount, "`hostUsers` must be false to use `Unmasked`");
            }
        }
        validateSeccomp(context.get("seccompProfile"), fieldValidator);
        validatePrivilegeEscalation(context, fieldValidator);
        WindowsRules.validateOptions(context.get("windowsOptions"), fieldValidator);
        validateAppArmor(context.get("appArmorProfile"), fieldValidator);
    }

    private static void validatePrivilegeEscalation(Field context, FieldValidator fieldValidator) {
        if (!PodFieldChecks.equalsBoolean(
                context.get("allowPrivilegeEscalation").value(), false)) {
            return;
        }
        if (context.get("privileged").isTrue()) {
            fieldValidator
                    .errors()
                    .invalid(
                            context.path(),
                            GoStructFormat.format("SecurityContext", context.value()),
                            "cannot set `allowPrivilegeEscalation` to false and `privileged` to true");
        }
        for (String capability : context.get("capabilities").get("add").strings()) {
            if (capability.equals("CAP_SYS_ADMIN")) {
                fieldValidator
                        .errors()
                        .invalid(
                                context.path(),
                                GoStructFormat.format("SecurityContext", context.value()),
                                "cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN");
            }
        }
    }

    static void validatePod(Field spec, FieldValidator fieldValidator) {
        Field context = spec.get("securityContext");
        PodFieldChecks.validateUserOrGroupId(context.get("fsGroup"), fieldValidator);
        PodFieldChecks.validateUserOrGroupId(context.get("runAsUser"), fieldValidator);
        PodFieldChecks.validateUserOrGroupId(context.get("runAsGroup"), fieldValidator);
        context.get("supplementalGroups")
                .items()
                .forEach(group -> PodFieldChecks.validateUserOrGroupId(group, fieldValidator));
        if (spec.get("shareProcessNamespace").isTrue() && spec.get("hostPID").isTrue()) {
            fieldValidator
                    .errors()
                    .invalid(
                            context.get("shareProcessNamespace").path(),
                            true,
                            "ShareProcessNamespace and HostPID cannot both be enabled");
        }
        validateSysctls(spec, context.get("sysctls"), fieldValidator);
        PodFieldChecks.validateOneOfIfSet(
                context.get("fsGroupChangePolicy"), fieldValidator, "Always", "OnRootMismatch");
        validateSeccomp(context.get("seccompProfile"), fieldValidator);
        WindowsRules.validateOptions(context.get("windowsOptions"), fieldValidator);
        validateAppArmor(context.get("appArmorProfile"), fieldValidator);
        PodFieldChecks.validateOneOfIfSet(context.get("supplementalGroupsPolicy"), fieldValidator, "Merge", "Strict");
        PodFieldChecks.validateOneOfIfSet(context.get("seLinuxChangePolicy"), fieldValidator, "Recursive");
    }

    private static void validateSysctls(Field spec, Field sysctls, FieldValidator fieldValidator) {
        Set<String> names = new HashSet<>();
        for (Field sysctl : sysctls.items()) {
            Field name = sysctl.get("name");
            if (name.text().isEmpty()) {
                fieldValidator.required(name);
            } else if (name.text().length() > MAX_SYSCTL_LENGTH
                    || !SYSCTL_NAME_PATTERN.matcher(name.text()).matches()) {
                fieldValidator.invalid(
                        name, "must have at most " + MAX_SYSCTL_LENGTH + " characters and match regex " + SYSCTL_REGEX);
            } else if (names.contains(name.text())) {
                fieldValidator.errors().duplicate(name.path(), name.text());
            }
            validateHostNamespaceSysctl(spec, name, fieldValidator);
            names.add(name.text());
        }
    }

    /** Rejects a sysctl in a kernel namespace that the pod shares with the host, because it would change the host. */
    private static void validateHostNamespaceSysctl(Field spec, Field name, FieldValidator fieldValidator) {
        String dotted = normalizeSysctl(name.text());
        boolean isNetworkSysctl = dotted.startsWith("net.");
        boolean isIpcSysctl = dotted.startsWith("kernel.shm")
                || dotted.startsWith("kernel.msg")
                || dotted.startsWith("fs.mqueue.")
                || dotted.equals("kernel.sem");
        if (isNetworkSysctl && spec.get("hostNetwork").isTrue()) {
            fieldValidator.invalid(name, "may not be specified when 'hostNetwork' is true");
        } else if (isIpcSysctl && spec.get("hostIPC").isTrue()) {
            fieldValidator.invalid(name, "may not be specified when 'hostIPC' is true");
        }
    }

    /** Normalizes a sysctl name to dots. Slashes are the separators if one precedes the first dot. */
    private static String normalizeSysctl(String name) {
        int slash = name.indexOf('/');
        int dot = name.indexOf('.');
        boolean slashes = slash >= 0 && (dot < 0 || slash < dot);
        return slashes ? name.replace('.', ' ').replace('/', '.').replace(' ', '/') : name;
    }

    private static void validateSeccomp(Field profile, FieldValidator fieldValidator) {
        if (profile.isAbsent()) {
            return;
        }
        Field type = profile.get("type");
        Field localhostProfile = profile.get("localhostProfile");
        if (type.text().isEmpty()) {
            fieldValidator.required(type, "type is required when seccompProfile is set");
        } else {
            fieldValidator.validateOneOf(type, "Localhost", "RuntimeDefault", "Unconfined");
        }
        if (type.textEquals("Localhost")) {
            if (localhostProfile.isAbsent()) {
                fieldValidator.required(localhostProfile, "must be set when seccomp type is Localhost");
            } else {
                PodFieldChecks.validateRelativePath(localhostProfile, fieldValidator);
            }
        } else if (localhostProfile.isPresent()) {
            fieldValidator
                    .errors()
                    .invalid(
                            localhostProfile.path(),
                            GoStructFormat.format("SeccompProfile", profile.value()),
                            "can only be set when seccomp type is Localhost");
        }
    }

    private static void validateAppArmor(Field profile, FieldValidator fieldValidator) {
        if (profile.isAbsent()) {
            return;
        }
        Field type = profile.get("type");
        Field localhostProfile = profile.get("localhostProfile");
        switch (type.text()) {
            case "Localhost" -> validateAppArmorLocalhostProfile(localhostProfile, fieldValidator);
            case "RuntimeDefault", "Unconfined" -> {
                if (localhostProfile.isPresent()) {
                    fieldValidator.invalid(localhostProfile, "can only be set when AppArmor type is Localhost");
                }
            }
            case "" -> fieldValidator.required(type, "type is required when appArmorProfile is set");
            default -> fieldValidator.validateOneOf(type, "Localhost", "RuntimeDefault", "Unconfined");
        }
    }

    private static void validateAppArmorLocalhostProfile(Field localhostProfile, FieldValidator fieldValidator) {
        if (localhostProfile.isAbsent()) {
            fieldValidator.required(localhostProfile, "must be set when AppArmor type is Localhost");
            return;
        }
        if (PodFieldChecks.hasSurroundingWhitespace(localhostProfile.text())) {
            fieldValidator.invalid(localhostProfile, "must not be padded with whitespace");
        } else if (localhostProfile.text().isEmpty()) {
            fieldValidator.required(localhostProfile, "must be set when AppArmor type is Localhost");
        }
        fieldValidator.validateMaxLength(localhostProfile, MAX_APP_ARMOR_PROFILE_LENGTH);
    }

    /** Rejects host namespaces in a pod with {@code hostUsers: false}. */
    static void validateHostUsers(Field spec, FieldValidator fieldValidator) {
        if (!PodFieldChecks.equalsBoolean(spec.get("hostUsers").value(), false)) {
            return;
        }
        String detail = "when `hostUsers` is false";
        if (spec.get("hostNetwork").isTrue()) {
            fieldValidator.forbidden(spec.get("hostNetwork"), detail);
        }
        for (String flag : new String[] {"hostPID", "hostIPC"}) {
            if (spec.get(flag).isTrue()) {
                // Kubernetes capitalizes these two field names here.
                fieldValidator.errors().forbidden(spec.path().child("H" + flag.substring(1)), detail);
            }
        }
        for (Field container : Containers.all(spec)) {
            if (container.get("volumeDevices").size() > 0) {
                fieldValidator.forbidden(container.get("volumeDevices"), detail);
            }
        }
    }
}
