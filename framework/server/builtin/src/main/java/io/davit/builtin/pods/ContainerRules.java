package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.name.Names;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates regular, init, sidecar and ephemeral containers. */
final class ContainerRules {

    private static final int MAX_RESTART_RULES = 20;
    private static final int MAX_EXIT_CODES = 255;
    private static final String NON_SIDECAR_FORBIDDEN_MESSAGE =
            "may not be set for init containers without restartPolicy=Always";
    private static final String EPHEMERAL_FORBIDDEN_MESSAGE = "cannot be set for an Ephemeral Container";
    private static final List<String> EPHEMERAL_FORBIDDEN_COLLECTIONS =
            List.of("ports", "resources", "resizePolicy", "restartPolicyRules");
    private static final List<String> EPHEMERAL_FORBIDDEN_FIELDS =
            List.of("restartPolicy", "livenessProbe", "readinessProbe", "startupProbe", "lifecycle");

    private ContainerRules() {}

    static void validateContainers(PodContext podContext) {
        FieldValidator fieldValidator = podContext.validator();
        Field containers = podContext.spec().get("containers");
        if (containers.size() == 0) {
            fieldValidator.required(containers);
            return;
        }
        Set<String> names = new HashSet<>();
        for (Field container : containers.items()) {
            validateCommonFields(container, podContext);
            validateUniqueName(container, names, fieldValidator);
            ProbeRules.validateLifecycle(container.get("lifecycle"), podContext);
            ProbeRules.validateProbes(container, podContext);
            validateRestartPolicy(container, fieldValidator);
        }
        ContainerPortRules.validateUniqueHostPorts(containers.items(), containers.path(), fieldValidator);
    }

    static void validateInitContainers(PodContext podContext) {
        FieldValidator fieldValidator = podContext.validator();
        Set<String> names = new HashSet<>(containerNames(podContext.spec().get("containers")));
        Field all = podContext.spec().get("initContainers");
        for (Field container : all.items()) {
            validateCommonFields(container, podContext);
            validateRestartPolicy(container, fieldValidator);
            validateUniqueName(container, names, fieldValidator);
            // Each container is checked alone, so errors always show index 0.
            ContainerPortRules.validateUniqueHostPorts(List.of(container), all.path(), fieldValidator);
            if (Containers.isSidecar(container)) {
                ProbeRules.validateLifecycle(container.get("lifecycle"), podContext);
                ProbeRules.validateProbes(container, podContext);
            } else {
                for (String field : List.of("lifecycle", "livenessProbe", "readinessProbe", "startupProbe")) {
                    PodFieldChecks.forbidIfSet(container.get(field), NON_SIDECAR_FORBIDDEN_MESSAGE, fieldValidator);
                }
                if (container.get("resizePolicy").size() > 0) {
                    fieldValidator.invalid(container.get("resizePolicy"), "must not be set for init containers");
                }
            }
        }
    }

    static void validateEphemeralContainers(PodContext podContext) {
        FieldValidator fieldValidator = podContext.validator();
        Set<String> others = new HashSet<>(containerNames(podContext.spec().get("containers")));
        others.addAll(containerNames(podContext.spec().get("initContainers")));
        Set<String> names = new HashSet<>(others);
        for (Field container : podContext.spec().get("ephemeralContainers").items()) {
            validateCommonFields(container, podContext);
            validateImageWhitespace(container, fieldValidator);
            Field name = container.get("name");
            if (!names.add(name.text())) {
                fieldValidator.errors().duplicate(name.path(), name.text());
            }
            Field target = container.get("targetContainerName");
            if (!target.text().isEmpty() && !others.contains(target.text())) {
                fieldValidator.errors().notFound(target.path(), target.text());
            }
            for (String field : EPHEMERAL_FORBIDDEN_COLLECTIONS) {
                if (container.get(field).size() > 0
                        || container.get(field).value().isArray()) {
                    fieldValidator.forbidden(container.get(field), EPHEMERAL_FORBIDDEN_MESSAGE);
                }
            }
            for (String field : EPHEMERAL_FORBIDDEN_FIELDS) {
                PodFieldChecks.forbidIfSet(container.get(field), EPHEMERAL_FORBIDDEN_MESSAGE, fieldValidator);
            }
            for (Field mount : container.get("volumeMounts").items()) {
                for (String sub : List.of("subPath", "subPathExpr")) {
                    if (!mount.get(sub).text().isEmpty()) {
                        fieldValidator.forbidden(mount.get(sub), EPHEMERAL_FORBIDDEN_MESSAGE);
                    }
                }
            }
        }
    }

    /** Rejects whitespace around an image name in a pod. Templates allow it for backward compatibility. */
    static void validateImageWhitespace(Field container, FieldValidator fieldValidator) {
        if (PodFieldChecks.hasSurroundingWhitespace(container.get("image").text())) {
            fieldValidator.invalid(container.get("image"), "must not have leading or trailing whitespace");
        }
    }

    private static void validateCommonFields(Field container, PodContext podContext) {
        FieldValidator fieldValidator = podContext.validator();
        fieldValidator.validateRequiredString(container.get("name"), Names::dns1123Label);
        fieldValidator.requireNonEmpty(container.get("image"));
        PodFieldChecks.requireOneOf(
                container.get("terminationMessagePolicy"), fieldValidator, "File", "FallbackToLogsOnError");
        ContainerPortRules.validatePorts(container.get("ports"), fieldValidator);
        EnvRules.validateEnv(container.get("env"), podContext.volumesByName(), fieldValidator);
        EnvRules.validateEnvFrom(container.get("envFrom"), fieldValidator);
        MountRules.validateMountsAndDevices(container, podContext);
        PodFieldChecks.validatePullPolicy(container.get("imagePullPolicy"), fieldValidator);
        ResourceRules.validateContainerResources(
                container.get("resources"), podContext.resourceClaimNames(), fieldValidator);
        validateResizePolicy(container.get("resizePolicy"), podContext);
        SecurityRules.validateContainer(container.get("securityContext"), podContext);
    }

    private static void validateUniqueName(Field container, Set<String> names, FieldValidator fieldValidator) {
        Field name = container.get("name");
        if (!name.text().isEmpty() && !names.add(name.text())) {
            fieldValidator.errors().duplicate(name.path(), name.text());
        }
    }

    private static void validateRestartPolicy(Field container, FieldValidator fieldValidator) {
        Field policy = container.get("restartPolicy");
        Field restartRules = container.get("restartPolicyRules");
        PodFieldChecks.validateOneOfIfSet(policy, fieldValidator, "Always", "Never", "OnFailure");
        if (restartRules.size() > 0 && policy.isAbsent()) {
            fieldValidator.required(policy, "must specify restartPolicy when restart rules are used");
        }
        if (restartRules.size() > MAX_RESTART_RULES) {
            fieldValidator.errors().tooMany(restartRules.path(), restartRules.size(), MAX_RESTART_RULES);
        }
        for (Field rule : restartRules.items()) {
            fieldValidator.validateOneOf(rule.get("action"), "Restart", "RestartAllContainers");
            Field codes = rule.get("exitCodes");
            if (codes.isAbsent()) {
                fieldValidator.required(codes, "must be specified");
                continue;
            }
            PodFieldChecks.requireOneOf(codes.get("operator"), fieldValidator, "In", "NotIn");
            if (codes.get("values").size() > MAX_EXIT_CODES) {
                fieldValidator
                        .errors()
                        .tooMany(codes.get("values").path(), codes.get("values").size(), MAX_EXIT_CODES);
            }
        }
    }

    private static void validateResizePolicy(Field policies, PodContext podContext) {
        FieldValidator fieldValidator = podContext.validator();
        Set<String> resources = new HashSet<>();
        for (Field policy : policies.items()) {
            String resource = policy.get("resourceName").text();
            if (!resources.add(resource)) {
                fieldValidator.errors().duplicate(policy.path(), resource);
            }
            PodFieldChecks.requireOneOf(
                    policy.get("resourceName").withPath(policies.path()), fieldValidator, "cpu", "memory");
            Field restart = policy.get("restartPolicy").withPath(policies.path());
            PodFieldChecks.requireOneOf(restart, fieldValidator, "NotRequired", "RestartContainer");
            if (podContext.spec().get("restartPolicy").textEquals("Never") && !restart.textEquals("NotRequired")) {
                fieldValidator.reportInvalidString(restart, "must be 'NotRequired' when `restartPolicy` is 'Never'");
            }
        }
    }

    private static List<String> containerNames(Field containers) {
        return containers.items().stream()
                .map(container -> container.get("name").text())
                .filter(name -> !name.isEmpty())
                .toList();
    }
}
