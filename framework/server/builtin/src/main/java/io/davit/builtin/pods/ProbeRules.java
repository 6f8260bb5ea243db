package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.name.Names;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Validates probes and lifecycle hooks. */
final class ProbeRules {

    private ProbeRules() {}

    static void validateProbes(Field container, PodContext podContext) {
        FieldValidator fieldValidator = podContext.validator();
        Field liveness = container.get("livenessProbe");
        Field readiness = container.get("readinessProbe");
        Field startup = container.get("startupProbe");
        if (liveness.isPresent()) {
            validateProbe(liveness, fieldValidator);
            validateSuccessThreshold(liveness, fieldValidator);
        }
        if (readiness.isPresent()) {
            validateProbe(readiness, fieldValidator);
            Field gracePeriodSeconds = readiness.get("terminationGracePeriodSeconds");
            if (gracePeriodSeconds.isPresent()) {
                fieldValidator.invalid(gracePeriodSeconds, "must not be set for readinessProbes");
            }
        }
        if (startup.isPresent()) {
            validateProbe(startup, fieldValidator);
            validateSuccessThreshold(startup, fieldValidator);
        }
    }

    private static void validateSuccessThreshold(Field probe, FieldValidator fieldValidator) {
        Field threshold = probe.get("successThreshold");
        if (threshold.longValue() != 1) {
            fieldValidator.errors().invalid(threshold.path(), threshold.longValue(), "must be 1");
        }
    }

    private static void validateProbe(Field probe, FieldValidator fieldValidator) {
        validateHandler(probe, List.of("exec", "httpGet", "tcpSocket", "grpc"), null, fieldValidator);
        for (String field : List.of(
                "initialDelaySeconds", "timeoutSeconds", "periodSeconds", "successThreshold", "failureThreshold")) {
            fieldValidator.validateNonNegative(probe.get(field));
        }
        Field gracePeriodSeconds = probe.get("terminationGracePeriodSeconds");
        if (gracePeriodSeconds.isPresent() && gracePeriodSeconds.longValue() <= 0) {
            fieldValidator.invalid(gracePeriodSeconds, "must be greater than 0");
        }
    }

    static void validateLifecycle(Field lifecycle, PodContext podContext) {
        if (lifecycle.isAbsent()) {
            return;
        }
        for (String hook : List.of("postStart", "preStop")) {
            if (lifecycle.get(hook).isPresent()) {
                validateHandler(
                        lifecycle.get(hook),
                        List.of("exec", "httpGet", "tcpSocket", "sleep"),
                        podContext,
                        podContext.validator());
            }
        }
    }

    /** Requires exactly one handler type. {@code podContext} is needed only if {@code sleep} is allowed. */
    private static void validateHandler(
            Field handler, List<String> kinds, @Nullable PodContext podContext, FieldValidator fieldValidator) {
        int handlers = 0;
        for (String kind : kinds) {
            Field action = handler.get(kind);
            if (action.isAbsent()) {
                continue;
            }
            handlers++;
            if (handlers > 1) {
                fieldValidator.forbidden(action, "may not specify more than 1 handler type");
            } else {
                validateAction(kind, action, podContext, fieldValidator);
            }
        }
        if (handlers == 0) {
            fieldValidator.required(handler, "must specify a handler type");
        }
    }

    private static void validateAction(
            String kind, Field action, @Nullable PodContext podContext, FieldValidator fieldValidator) {
        switch (kind) {
            case "exec" -> {
                if (action.get("command").size() == 0) {
                    fieldValidator.required(action.get("command"));
                }
            }
            case "httpGet" -> {
                fieldValidator.requireNonEmpty(action.get("path"));
                fieldValidator.validatePortNumberOrName(action.get("port"));
                fieldValidator.validateOneOf(action.get("scheme"), "HTTP", "HTTPS");
                for (Field header : action.get("httpHeaders").items()) {
                    fieldValidator.validateString(
                            header.get("name")
                                    .withPath(action.get("httpHeaders").path()),
                            Names::httpHeaderName);
                }
            }
            case "sleep" ->
                validateSleep(
                        action, podContext == null ? 0 : podContext.terminationGracePeriodSeconds(), fieldValidator);
            default -> fieldValidator.validatePortNumberOrName(action.get("port"));
        }
    }

    private static void validateSleep(Field action, long gracePeriodSeconds, FieldValidator fieldValidator) {
        long seconds = action.get("seconds").longValue();
        if (seconds < 0 || seconds > gracePeriodSeconds) {
            fieldValidator
                    .errors()
                    .invalid(
                            action.path(),
                            seconds,
                            "must be non-negative and less than terminationGracePeriodSeconds (" + gracePeriodSeconds
                                    + ")");
        }
    }
}
