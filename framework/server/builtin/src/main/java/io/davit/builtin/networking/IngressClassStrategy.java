package io.davit.builtin.networking;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import tools.jackson.databind.node.ObjectNode;

/** Validation for IngressClasses: the controller is a domain-prefixed path, and parameters are optional. */
final class IngressClassStrategy extends KindStrategy {

    private static final int MAX_CONTROLLER_NAME_LENGTH = 250;
    private static final String CONTROLLER_PATH_REGEX = "[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+";

    IngressClassStrategy() {
        super(Names::dns1123Subdomain, Trait.GENERATION);
    }

    @Override
    public void setDefaults(ObjectNode object) {
        ObjectNode parameters = Defaulting.objectOrNull(Defaulting.objectOrNull(object, "spec"), "parameters");
        if (parameters != null) {
            Defaulting.defaultStringIfAbsent(parameters, "scope", "Cluster");
        }
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        Field spec = Field.of(object).get("spec");
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        fieldValidator.validateMaxLength(spec.get("controller"), MAX_CONTROLLER_NAME_LENGTH);
        validateController(spec.get("controller"), fieldValidator);
        Field parameters = spec.get("parameters");
        if (parameters.isPresent()) {
            validateParameters(parameters, fieldValidator);
        }
    }

    private static void validateController(Field controller, FieldValidator fieldValidator) {
        if (!fieldValidator.requireNonEmpty(controller)) {
            return;
        }
        String[] parts = controller.text().split("/", 2);
        if (parts.length < 2 || parts[0].isEmpty() || parts[1].isEmpty()) {
            fieldValidator.invalid(controller, "must be a domain-prefixed path (such as \"acme.io/foo\")");
            return;
        }
        Names.dns1123Subdomain(parts[0])
                .forEach(problem -> fieldValidator.errors().invalid(controller.path(), parts[0], problem));
        if (!parts[1].matches(CONTROLLER_PATH_REGEX)) {
            fieldValidator
                    .errors()
                    .invalid(
                            controller.path(),
                            parts[1],
                            "Invalid path (regex used for validation is '" + CONTROLLER_PATH_REGEX + "')");
        }
    }

    private static void validateParameters(Field parameters, FieldValidator fieldValidator) {
        ReferenceRules.validateTypedReference(parameters, fieldValidator);
        Field scope = parameters.get("scope");
        Field namespace = parameters.get("namespace");
        if (scope.isAbsent()) {
            fieldValidator.required(scope);
            return;
        }
        fieldValidator.validateOneOf(scope, "Cluster", "Namespace");
        if (scope.textEquals("Namespace")) {
            if (namespace.isAbsent()) {
                fieldValidator.required(namespace, "`parameters.scope` is set to 'Namespace'");
            } else {
                fieldValidator.validateString(namespace, Names::dns1123Label);
            }
        }
        if (scope.textEquals("Cluster") && namespace.isPresent()) {
            fieldValidator.forbidden(namespace, "`parameters.scope` is set to 'Cluster'");
        }
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        FieldValidator.reportingTo(errors)
                .validateImmutableString(
                        Field.of(object).get("spec", "controller"),
                        Field.of(old).get("spec", "controller"));
        validate(object, errors);
    }
}
