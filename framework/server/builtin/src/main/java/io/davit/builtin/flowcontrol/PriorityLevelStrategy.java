package io.davit.builtin.flowcontrol;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldErrors;
import io.davit.model.meta.Meta;
import io.davit.model.name.Names;
import tools.jackson.databind.node.ObjectNode;

/** Defaults and validation for PriorityLevelConfigurations, which set concurrency shares and queuing. */
final class PriorityLevelStrategy extends KindStrategy {

    private static final int MAX_QUEUES = 10_000_000;
    private static final int MAX_ENTROPY_BITS = 60;

    PriorityLevelStrategy() {
        super(Names::dns1123Subdomain, Trait.STATUS, Trait.GENERATION);
    }

    @Override
    public void setDefaults(ObjectNode object) {
        ObjectNode spec = Defaulting.ensureObject(object, "spec");
        if (Field.of(spec).get("type").textEquals("Exempt")) {
            ObjectNode exempt = Defaulting.ensureObject(spec, "exempt");
            Defaulting.defaultNumber(exempt, "nominalConcurrencyShares", 0);
            Defaulting.defaultNumber(exempt, "lendablePercent", 0);
        }
        if (spec.get("limited") instanceof ObjectNode limited) {
            Defaulting.defaultNumber(limited, "nominalConcurrencyShares", 30);
            Defaulting.defaultNumber(limited, "lendablePercent", 0);
            if (Defaulting.ensureObject(limited, "limitResponse").get("queuing") instanceof ObjectNode queuing) {
                Defaulting.defaultNumberIfZero(queuing, "queues", 64);
                Defaulting.defaultNumberIfZero(queuing, "handSize", 8);
                Defaulting.defaultNumberIfZero(queuing, "queueLengthLimit", 50);
            }
        }
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        Field spec = Field.of(object).get("spec");
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        Field type = spec.get("type");
        if (!fieldValidator.requireNonEmpty(type)) {
            return;
        }
        if (Meta.of(object).name().equals("exempt") != type.textEquals("Exempt")) {
            fieldValidator.invalid(type, "must be 'Exempt' if and only if `name` is 'exempt'");
        }
        Field limited = spec.get("limited");
        switch (type.text()) {
            case "Exempt" -> {
                if (limited.isPresent()) {
                    fieldValidator.forbidden(limited, "must be nil if the type is not Limited");
                }
                validateConcurrencyShares(spec.get("exempt"), fieldValidator);
                validateLendablePercent(spec.get("exempt"), fieldValidator);
            }
            case "Limited" -> {
                if (spec.get("exempt").isPresent()) {
                    fieldValidator.forbidden(spec.get("exempt"), "must be nil if the type is Limited");
                }
                if (limited.isAbsent()) {
                    fieldValidator.required(limited, "must not be empty when type is Limited");
                } else {
                    validateLimitedConfiguration(limited, fieldValidator);
                }
            }
            default -> fieldValidator.validateOneOf(type, "Exempt", "Limited");
        }
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        if (!Field.of(object).get("spec").semanticallyEquals(Field.of(old).get("spec"))) {
            validate(object, errors);
        }
    }

    private static void validateLimitedConfiguration(Field limited, FieldValidator fieldValidator) {
        validateConcurrencyShares(limited, fieldValidator);
        validateLimitResponse(limited.get("limitResponse"), fieldValidator);
        validateLendablePercent(limited, fieldValidator);
        Field borrowing = limited.get("borrowingLimitPercent");
        if (borrowing.longValue() < 0) {
            fieldValidator.invalid(borrowing, "if specified, must be a non-negative integer");
        }
    }

    private static void validateConcurrencyShares(Field level, FieldValidator fieldValidator) {
        if (level.get("nominalConcurrencyShares").longValue() < 0) {
            fieldValidator.invalid(level.get("nominalConcurrencyShares"), "must be a non-negative integer");
        }
    }

    private static void validateLendablePercent(Field level, FieldValidator fieldValidator) {
        Field lendable = level.get("lendablePercent");
        if (lendable.longValue() < 0 || lendable.longValue() > 100) {
            fieldValidator.invalid(lendable, "must be between 0 and 100, inclusive");
        }
    }

    private static void validateLimitResponse(Field response, FieldValidator fieldValidator) {
        Field queuing = response.get("queuing");
        switch (response.get("type").text()) {
            case "" -> fieldValidator.required(response.get("type"));
            case "Reject" -> {
                if (queuing.isPresent()) {
                    fieldValidator.forbidden(queuing, "must be nil if limited.limitResponse.type is not Limited");
                }
            }
            case "Queue" -> {
                if (queuing.isAbsent()) {
                    fieldValidator.required(queuing, "must not be empty if limited.limitResponse.type is Limited");
                } else {
                    validateQueuing(queuing, fieldValidator);
                }
            }
            default -> fieldValidator.validateOneOf(response.get("type"), "Queue", "Reject");
        }
    }

    private static void validateQueuing(Field queuing, FieldValidator fieldValidator) {
        Field queues = queuing.get("queues");
        Field handSize = queuing.get("handSize");
        validatePositive(queuing.get("queueLengthLimit"), fieldValidator);
        validatePositive(queues, fieldValidator);
        if (queues.longValue() > MAX_QUEUES) {
            fieldValidator.invalid(queues, "must not be greater than " + MAX_QUEUES);
        }
        if (!validatePositive(handSize, fieldValidator)) {
            return;
        }
        double bits = Math.ceil(Math.log(queues.longValue()) / Math.log(2) * handSize.longValue());
        if (handSize.longValue() > queues.longValue()) {
            fieldValidator.invalid(handSize, "should not be greater than queues (" + queues.longValue() + ")");
        } else if (bits > MAX_ENTROPY_BITS) {
            fieldValidator.invalid(
                    handSize,
                    "required entropy bits of deckSize " + queues.longValue() + " and handSize " + handSize.longValue()
                            + " should not be greater than " + MAX_ENTROPY_BITS);
        }
    }

    private static boolean validatePositive(Field number, FieldValidator fieldValidator) {
        if (number.longValue() <= 0) {
            fieldValidator.invalid(number, "must be positive");
        }
        return number.longValue() > 0;
    }

    @Override
    protected void validateStatus(ObjectNode object, ObjectNode old, FieldErrors errors) {
        FlowSchemaRules.validateConditions(object, errors);
    }
}
