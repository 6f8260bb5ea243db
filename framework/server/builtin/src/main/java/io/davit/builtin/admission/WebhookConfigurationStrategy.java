package io.davit.builtin.admission;

import io.davit.builtin.apiservices.WebhookClientRules;
import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import io.davit.policy.PolicyCompiler;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/** Defaults and validation for MutatingWebhookConfigurations and ValidatingWebhookConfigurations. */
final class WebhookConfigurationStrategy extends KindStrategy {

    private static final List<String> ADMISSION_REVIEW_VERSIONS = List.of("v1", "v1beta1");

    private final boolean mutating;

    WebhookConfigurationStrategy(boolean mutating) {
        super(Names::dns1123Subdomain, Trait.GENERATION);
        this.mutating = mutating;
    }

    @Override
    public void setDefaults(ObjectNode object) {
        for (ObjectNode hook : Defaulting.objectsInList(object, "webhooks")) {
            Defaulting.defaultStringIfAbsent(hook, "failurePolicy", "Fail");
            Defaulting.defaultStringIfAbsent(hook, "matchPolicy", "Equivalent");
            Defaulting.ensureObject(hook, "namespaceSelector");
            Defaulting.ensureObject(hook, "objectSelector");
            Defaulting.defaultNumber(hook, "timeoutSeconds", 10);
            if (mutating) {
                Defaulting.defaultStringIfAbsent(hook, "reinvocationPolicy", "Never");
            }
            Defaulting.objectsInList(hook, "rules")
                    .forEach(rule -> Defaulting.defaultStringIfAbsent(rule, "scope", "*"));
            if (Defaulting.ensureObject(hook, "clientConfig").get("service") instanceof ObjectNode service) {
                Defaulting.defaultNumber(service, "port", 443);
            }
        }
    }

    @Override
    protected boolean hasContentChanged(ObjectNode object, ObjectNode old) {
        return !Objects.equals(object.get("webhooks"), old.get("webhooks"));
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        validate(object, true, errors);
    }

    /** Validates an update, skipping match conditions that are unchanged. */
    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        validate(object, !hasSameMatchConditions(Field.of(object), Field.of(old)), errors);
    }

    private static boolean hasSameMatchConditions(Field object, Field old) {
        List<Field> now = object.get("webhooks").items();
        List<Field> before = old.get("webhooks").items();
        return now.size() == before.size()
                && IntStream.range(0, now.size())
                        .allMatch(i -> now.get(i)
                                .get("matchConditions")
                                .semanticallyEquals(before.get(i).get("matchConditions")));
    }

    private void validate(ObjectNode object, boolean validateMatchConditions, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        Set<String> names = new HashSet<>();
        for (Field hook : Field.of(object).get("webhooks").items()) {
            validateWebhook(hook, fieldValidator);
            if (validateMatchConditions) {
                MatchRules.validateMatchConditions(
                        hook.get("matchConditions"), PolicyCompiler.forWebhook(), fieldValidator);
            }
            validateReviewVersions(hook.get("admissionReviewVersions"), fieldValidator);
            Field name = hook.get("name");
            if (!name.isZeroValue() && !names.add(name.text())) {
                errors.duplicate(name.path(), name.text());
            }
        }
    }

    private void validateWebhook(Field hook, FieldValidator fieldValidator) {
        validateName(hook.get("name"), fieldValidator);
        hook.get("rules").items().forEach(rule -> MatchRules.validateRule(rule, fieldValidator));
        fieldValidator.validateOneOf(hook.get("failurePolicy"), "Fail", "Ignore");
        fieldValidator.validateOneOf(hook.get("matchPolicy"), "Equivalent", "Exact");
        if (hook.get("sideEffects").isAbsent()) {
            fieldValidator.required(hook.get("sideEffects"), "must specify one of None, NoneOnDryRun");
        } else {
            fieldValidator.validateOneOf(hook.get("sideEffects"), "None", "NoneOnDryRun");
        }
        Field timeout = hook.get("timeoutSeconds");
        if (timeout.longValue() < 1 || timeout.longValue() > 30) {
            fieldValidator.invalid(timeout, "the timeout value must be between 1 and 30 seconds");
        }
        fieldValidator.validateLabelSelector(hook.get("namespaceSelector"));
        fieldValidator.validateLabelSelector(hook.get("objectSelector"));
        if (mutating) {
            fieldValidator.validateOneOf(hook.get("reinvocationPolicy"), "IfNeeded", "Never");
        }
        WebhookClientRules.validateClientConfig(hook.get("clientConfig"), fieldValidator);
    }

    private static void validateName(Field name, FieldValidator fieldValidator) {
        if (!fieldValidator.requireNonEmpty(name)) {
            return;
        }
        List<String> problems = Names.dns1123Subdomain(name.text());
        if (!problems.isEmpty()) {
            fieldValidator.reportInvalidString(name, String.join(",", problems));
        } else if (name.text().split("\\.").length < 3) {
            fieldValidator.reportInvalidString(
                    name, "should be a domain with at least three segments separated by dots");
        }
    }

    private static void validateReviewVersions(Field versions, FieldValidator fieldValidator) {
        String supported = String.join(", ", ADMISSION_REVIEW_VERSIONS);
        if (versions.size() == 0) {
            fieldValidator.required(versions, "must specify one of " + supported);
            return;
        }
        Set<String> seen = new HashSet<>();
        for (Field version : versions.items()) {
            if (!seen.add(version.text())) {
                fieldValidator.reportInvalidString(version, "duplicate version");
            } else {
                fieldValidator.validateString(version, Names::dns1035Label);
            }
        }
        if (ADMISSION_REVIEW_VERSIONS.stream().noneMatch(seen::contains)) {
            fieldValidator.invalid(versions, "must include at least one of " + supported);
        }
    }
}
