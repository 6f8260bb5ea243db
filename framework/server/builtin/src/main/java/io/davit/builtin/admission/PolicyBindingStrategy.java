package io.davit.builtin.admission;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import java.util.HashSet;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** Defaults and validation for the bindings of admission policies. */
final class PolicyBindingStrategy extends KindStrategy {

    private static final String MUTUALLY_EXCLUSIVE_MESSAGE = "name and selector are mutually exclusive";

    private final boolean validating;

    PolicyBindingStrategy(boolean validating) {
        super(Names::dns1123Subdomain, Trait.GENERATION);
        this.validating = validating;
    }

    @Override
    public void setDefaults(ObjectNode object) {
        if (Defaulting.ensureObject(object, "spec").get("matchResources") instanceof ObjectNode match) {
            MatchRules.setDefaults(match);
        }
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        Field spec = Field.of(object).get("spec");
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        fieldValidator.validateRequiredString(spec.get("policyName"), Names::dns1123Subdomain);
        if (spec.get("paramRef").isPresent()) {
            validateParamRef(spec.get("paramRef"), fieldValidator);
        }
        if (spec.get("matchResources").isPresent()) {
            MatchRules.validateMatchResources(spec.get("matchResources"), fieldValidator);
            if (!validating) {
                MatchRules.validateMutatingOperations(spec.get("matchResources"), fieldValidator);
            }
        }
        if (validating) {
            validateActions(spec.get("validationActions"), fieldValidator);
        }
    }

    private static void validateParamRef(Field reference, FieldValidator fieldValidator) {
        Field name = reference.get("name");
        Field selector = reference.get("selector");
        if (!name.isZeroValue()) {
            fieldValidator.validateString(name, Names::pathSegment);
            if (selector.isPresent()) {
                fieldValidator.forbidden(name, MUTUALLY_EXCLUSIVE_MESSAGE);
                fieldValidator.forbidden(selector, MUTUALLY_EXCLUSIVE_MESSAGE);
            }
        } else if (selector.isAbsent()) {
            fieldValidator.required(reference, "one of name or selector must be specified");
        }
        fieldValidator.validateLabelSelector(selector);
        if (fieldValidator.requireNonEmpty(reference.get("parameterNotFoundAction"))) {
            fieldValidator.validateOneOf(reference.get("parameterNotFoundAction"), "Deny", "Allow");
        }
    }

    private static void validateActions(Field actions, FieldValidator fieldValidator) {
        Set<String> seen = new HashSet<>();
        for (Field action : actions.items()) {
            fieldValidator.validateOneOf(action, "Audit", "Deny", "Warn");
            if (!seen.add(action.text())) {
                fieldValidator.errors().duplicate(action.path(), action.text());
            }
        }
        if (seen.contains("Deny") && seen.contains("Warn")) {
            fieldValidator.invalid(
                    actions,
                    "must not contain both Deny and Warn (repeating the same validation failure information in the API"
                            + " response and headers serves no purpose)");
        }
        if (actions.size() == 0) {
            fieldValidator.required(actions, "at least one validation action is required");
        }
    }
}
