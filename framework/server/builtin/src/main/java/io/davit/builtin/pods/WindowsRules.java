package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.name.Names;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Validates Windows-specific pod fields, and rejects fields that Windows does not support.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/windows/intro/">Windows containers</a>
 */
final class WindowsRules {

    private static final int MAX_CREDENTIAL_SPEC_KIB = 64;
    private static final int MAX_DOMAIN_LENGTH = 256;
    private static final int MAX_USER_LENGTH = 104;
    private static final Pattern CONTROL_CHARACTER_PATTERN = Pattern.compile("\\p{Cntrl}");
    private static final Pattern NETBIOS_NAME_PATTERN = Pattern.compile("[^\\\\/:*?\"<>|.][^\\\\/:*?\"<>|]{0,14}");
    private static final String DNS_LABEL_REGEX = "[a-zA-Z0-9](?:[a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?";
    private static final Pattern DNS_NAME_PATTERN =
            Pattern.compile(DNS_LABEL_REGEX + "(?:\\." + DNS_LABEL_REGEX + ")*");
    private static final Pattern ONLY_DOTS_OR_SPACES_PATTERN = Pattern.compile("[. ]+");
    private static final Pattern INVALID_USER_CHARACTER_PATTERN = Pattern.compile("[\"/\\\\:;|=,+*?<>@\\[\\]]");

    private WindowsRules() {}

    static void validateOptions(Field options, FieldValidator fieldValidator) {
        Field specName = options.get("gmsaCredentialSpecName");
        if (specName.isPresent()) {
            fieldValidator.validateString(specName, Names::dns1123Subdomain);
        }
        Field spec = options.get("gmsaCredentialSpec");
        if (spec.isPresent() && spec.text().isEmpty()) {
            fieldValidator.invalid(spec, "gmsaCredentialSpec cannot be an empty string");
        } else if (spec.text().length() > MAX_CREDENTIAL_SPEC_KIB * 1024) {
            fieldValidator.invalid(spec, "gmsaCredentialSpec size must be under " + MAX_CREDENTIAL_SPEC_KIB + " KiB");
        }
        Field user = options.get("runAsUserName");
        if (user.isPresent()) {
            validateRunAsUserName(user, fieldValidator);
        }
    }

    private static void validateRunAsUserName(Field name, FieldValidator fieldValidator) {
        String text = name.text();
        String[] parts = text.split("\\\\", -1);
        if (text.isEmpty()) {
            fieldValidator.invalid(name, "runAsUserName cannot be an empty string");
        } else if (CONTROL_CHARACTER_PATTERN.matcher(text).find()) {
            fieldValidator.invalid(name, "runAsUserName cannot contain control characters");
        } else if (parts.length > 2) {
            fieldValidator.invalid(name, "runAsUserName cannot contain more than one backslash");
        } else {
            if (parts.length == 2) {
                validateDomain(name, parts[0], fieldValidator);
            }
            validateUserPart(name, parts[parts.length - 1], fieldValidator);
        }
    }

    private static void validateDomain(Field name, String domain, FieldValidator fieldValidator) {
        if (domain.length() >= MAX_DOMAIN_LENGTH) {
            fieldValidator.invalid(
                    name, "runAsUserName's Domain length must be under " + MAX_DOMAIN_LENGTH + " characters");
        }
        if (!NETBIOS_NAME_PATTERN.matcher(domain).matches() && !isDnsName(domain)) {
            fieldValidator.invalid(name, "runAsUserName's Domain doesn't match the NetBios nor the DNS format");
        }
    }

    private static boolean isDnsName(String domain) {
        return domain.length() < MAX_DOMAIN_LENGTH
                && DNS_NAME_PATTERN.matcher(domain).matches();
    }

    private static void validateUserPart(Field name, String user, FieldValidator fieldValidator) {
        if (user.isEmpty()) {
            fieldValidator.invalid(name, "runAsUserName's User cannot be empty");
        } else if (user.length() > MAX_USER_LENGTH) {
            fieldValidator.invalid(
                    name, "runAsUserName's User length must not be longer than " + MAX_USER_LENGTH + " characters");
        }
        if (ONLY_DOTS_OR_SPACES_PATTERN.matcher(user).matches()) {
            fieldValidator.invalid(name, "runAsUserName's User cannot contain only periods or spaces");
        }
        if (INVALID_USER_CHARACTER_PATTERN.matcher(user).find()) {
            fieldValidator.invalid(
                    name, "runAsUserName's User cannot contain the following characters: \"/\\:;|=,+*?<>@[]");
        }
    }

    /**
     * Validates HostProcess containers: either all containers or none must be one, and they require {@code
     * hostNetwork}.
     */
    static void validateHostProcess(Field spec, FieldValidator fieldValidator) {
        Field podHostProcess = spec.get("securityContext").get("windowsOptions").get("hostProcess");
        int containers = 0;
        int hostProcesses = 0;
        for (Field container : Containers.all(spec)) {
            containers++;
            Field containerValue =
                    container.get("securityContext").get("windowsOptions").get("hostProcess");
            if (podHostProcess.isPresent()
                    && containerValue.isPresent()
                    && podHostProcess.isTrue() != containerValue.isTrue()) {
                fieldValidator.invalid(
                        containerValue,
                        "pod hostProcess value must be identical if both are specified, was "
                                + podHostProcess.isTrue());
            }
            if (containerValue.isTrue() || containerValue.isAbsent() && podHostProcess.isTrue()) {
                hostProcesses++;
            }
        }
        if (hostProcesses == 0) {
            return;
        }
        if (hostProcesses != containers) {
            fieldValidator
                    .errors()
                    .invalid(
                            spec.path(),
                            "",
                            "If pod contains any hostProcess containers then all containers must be HostProcess"
                                    + " containers");
        }
        if (!spec.get("hostNetwork").isTrue()) {
            fieldValidator
                    .errors()
                    .invalid(
                            spec.get("hostNetwork").path(),
                            false,
                            "hostNetwork must be true if pod contains any hostProcess containers");
        }
    }

    static void validateOperatingSystem(Field spec, FieldValidator fieldValidator) {
        Field os = spec.get("os");
        if (os.isAbsent()) {
            return;
        }
        String name = os.get("name").text();
        switch (name) {
            case "" -> fieldValidator.required(os.get("name"));
            case "linux" -> validateLinuxPod(spec, fieldValidator);
            case "windows" -> validateWindowsPod(spec, fieldValidator);
            default -> fieldValidator.errors().notSupported(os.path(), name, List.of("linux", "windows"));
        }
    }

    private static void validateLinuxPod(Field spec, FieldValidator fieldValidator) {
        String detail = "windows options cannot be set for a linux pod";
        PodFieldChecks.forbidIfSet(spec.get("securityContext").get("windowsOptions"), detail, fieldValidator);
        for (Field container : Containers.all(spec)) {
            PodFieldChecks.forbidIfSet(container.get("securityContext").get("windowsOptions"), detail, fieldValidator);
        }
    }

    private static void validateWindowsPod(Field spec, FieldValidator fieldValidator) {
        Field context = spec.get("securityContext");
        String detail = "cannot be set for a windows pod";
        PodFieldChecks.forbidIfSet(context.get("appArmorProfile"), detail, fieldValidator);
        PodFieldChecks.forbidIfSet(context.get("seLinuxOptions"), detail, fieldValidator);
        PodFieldChecks.forbidIfSet(spec.get("hostUsers"), detail, fieldValidator);
        for (String flag : List.of("hostPID", "hostIPC")) {
            if (spec.get(flag).isTrue()) {
                fieldValidator.forbidden(spec.get(flag), detail);
            }
        }
        for (String field : List.of("seccompProfile", "fsGroup", "fsGroupChangePolicy")) {
            PodFieldChecks.forbidIfSet(context.get(field), detail, fieldValidator);
        }
        if (context.get("sysctls").size() > 0) {
            fieldValidator.forbidden(context.get("sysctls"), detail);
        }
        PodFieldChecks.forbidIfSet(spec.get("shareProcessNamespace"), detail, fieldValidator);
        for (String field : List.of(
                "runAsUser", "runAsGroup", "supplementalGroups", "supplementalGroupsPolicy", "seLinuxChangePolicy")) {
            PodFieldChecks.forbidIfSet(context.get(field), detail, fieldValidator);
        }
        for (Field container : Containers.all(spec)) {
            for (String field : List.of(
                    "appArmorProfile",
                    "seLinuxOptions",
                    "seccompProfile",
                    "capabilities",
                    "readOnlyRootFilesystem",
                    "privileged",
                    "allowPrivilegeEscalation",
                    "procMount",
                    "runAsUser",
                    "runAsGroup")) {
                PodFieldChecks.forbidIfSet(container.get("securityContext").get(field), detail, fieldValidator);
            }
        }
    }
}
