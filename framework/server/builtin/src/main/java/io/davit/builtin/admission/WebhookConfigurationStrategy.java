package io.davit.builtin.admission;

import io.davit.builtin.apiservices.WebhookClientRules;
import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import io.davit.policy.PolicyExpressions;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/** Defaults and validation for MutatingWebhookConfigurations and ValidatingWebhookConfigurations. */
final class WebhookConfigurationStrategy extends KindStrategy {

    private static final List<String> REVIEWS = List.of("v1", "v1beta1");

    private final boolean mutating;

    WebhookConfigurationStrategy(boolean mutating) {
        super(Names::dns1123Subdomain, Trait.GENERATION);
        this.mutating = mutating;
    }

    @Override
    public void defaults(ObjectNode object) {
        for (ObjectNode hook : Defaulting.objects(object, "webhooks")) {
            Defaulting.pointer(hook, "failurePolicy", "Fail");
            Defaulting.pointer(hook, "matchPolicy", "Equivalent");
            Defaulting.object(hook, "namespaceSelector");
            Defaulting.object(hook, "objectSelector");
            Defaulting.number(hook, "timeoutSeconds", 10);
            if (mutating) {
                Defaulting.pointer(hook, "reinvocationPolicy", "Never");
            }
            Defaulting.objects(hook, "rules").forEach(rule -> Defaulting.pointer(rule, "scope", "*"));
            if (Defaulting.object(hook, "clientConfig").get("service") instanceof ObjectNode service) {
                Defaulting.number(service, "port", 443);
            }
        }
    }

    @Override
    protected boolean contentChanged(ObjectNode object, ObjectNode old) {
        return !Objects.equals(object.get("webhooks"), old.get("webhooks"));
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        validate(object, true, errors);
    }

    /** Validates an update, skipping match conditions that are unchanged. */
    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        validate(object, !sameConditions(Field.of(object), Field.of(old)), errors);
    }

    private static boolean sameConditions(Field object, Field old) {
        List<Field> now = object.get("webhooks").items();
        List<Field> before = old.get("webhooks").items();
        return now.size() == before.size()
                && IntStream.range(0, now.size())
                        .allMatch(i -> now.get(i)
                                .get("matchConditions")
                                .semanticallyEquals(before.get(i).get("matchConditions")));
    }

    private void validate(ObjectNode object, boolean conditions, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.into(errors);
        Set<String> names = new HashSet<>();
        for (Field hook : Field.of(object).get("webhooks").items()) {
            validateHook(hook, fieldValidator);
            if (conditions) {
                MatchRules.validateConditions(
                        hook.get("matchConditions"), PolicyExpressions.ofWebhook(), fieldValidator);
            }
            validateReviewVersions(hook.get("admissionReviewVersions"), fieldValidator);
            Field name = hook.get("name");
            if (!name.isZero() && !names.add(name.text())) {
                errors.duplicate(name.path(), name.text());
            }
        }
    }

    private void validateHook(Field hook, FieldValidator fieldValidator) {
        name(hook.get("name"), fieldValidator);
        hook.get("rules").items().forEach(rule -> MatchRules.validateRule(rule, fieldValidator));
        fieldValidator.oneOf(hook.get("failurePolicy"), "Fail", "Ignore");
        fieldValidator.oneOf(hook.get("matchPolicy"), "Equivalent", "Exact");
        if (hook.get("sideEffects").isAbsent()) {
            fieldValidator.required(hook.get("sideEffects"), "must specify one of None, NoneOnDryRun");
        } else {
            fieldValidator.oneOf(hook.get("sideEffects"), "None", "NoneOnDryRun");
        }
        Field timeout = hook.get("timeoutSeconds");
        if (timeout.number() < 1 || timeout.number() > 30) {
            fieldValidator.invalid(timeout, "the timeout value must be between 1 and 30 seconds");
        }
        fieldValidator.labelSelector(hook.get("namespaceSelector"));
        fieldValidator.labelSelector(hook.get("objectSelector"));
        if (mutating) {
            fieldValidator.oneOf(hook.get("reinvocationPolicy"), "IfNeeded", "Never");
        }
        WebhookClientRules.check(hook.get("clientConfig"), fieldValidator);
    }

    private static void name(Field name, FieldValidator fieldValidator) {
        if (!fieldValidator.requireNonEmpty(name)) {
            return;
        }
        List<String> problems = Names.dns1123Subdomain(name.text());
        if (!problems.isEmpty()) {
            fieldValidator.invalidText(name, String.join(",", problems));
        } else if (name.text().split("\\.").length < 3) {
            fieldValidator.invalidText(name, "should be a domain with at least three segments separated by dots");
        }
    }

    private static void validateReviewVersions(Field versions, FieldValidator fieldValidator) {
        String supported = String.join(", ", REVIEWS);
        if (versions.size() == 0) {
            fieldValidator.required(versions, "must specify one of " + supported);
            return;
        }
        Set<String> seen = new HashSet<>();
        for (Field version : versions.items()) {
            if (!seen.add(version.text())) {
                fieldValidator.invalidText(version, "duplicate version");
            } else {
                fieldValidator.text(version, Names::dns1035Label);
            }
        }
        if (REVIEWS.stream().noneMatch(seen::contains)) {
            fieldValidator.invalid(versions, "must include at least one of " + supported);
        }
    }
}
