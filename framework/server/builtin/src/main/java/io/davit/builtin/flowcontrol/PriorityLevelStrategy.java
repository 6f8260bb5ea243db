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
    private static final int MAX_ENTROPY = 60;

    PriorityLevelStrategy() {
        super(Names::dns1123Subdomain, Trait.STATUS, Trait.GENERATION);
    }

    @Override
    public void setDefaults(ObjectNode object) {
        ObjectNode spec = Defaulting.ensureObject(object, "spec");
        if (Field.of(spec).get("type").hasValue("Exempt")) {
            ObjectNode exempt = Defaulting.ensureObject(spec, "exempt");
            Defaulting.defaultNumber(exempt, "nominalConcurrencyShares", 0);
            Defaulting.defaultNumber(exempt, "lendablePercent", 0);
        }
        if (spec.get("limited") instanceof ObjectNode limited) {
            Defaulting.defaultNumber(limited, "nominalConcurrencyShares", 30);
            Defaulting.defaultNumber(limited, "lendablePercent", 0);
            if (Defaulting.ensureObject(limited, "limitResponse").get("queuing") instanceof ObjectNode queuing) {
                Defaulting.defaultIfZero(queuing, "queues", 64);
                Defaulting.defaultIfZero(queuing, "handSize", 8);
                Defaulting.defaultIfZero(queuing, "queueLengthLimit", 50);
            }
        }
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        Field spec = Field.of(object).get("spec");
        FieldValidator fieldValidator = FieldValidator.into(errors);
        Field type = spec.get("type");
        if (!fieldValidator.requireNonEmpty(type)) {
            return;
        }
        if (Meta.of(object).name().equals("exempt") != type.hasValue("Exempt")) {
            fieldValidator.invalid(type, "must be 'Exempt' if and only if `name` is 'exempt'");
        }
        Field limited = spec.get("limited");
        switch (type.text()) {
            case "Exempt" -> {
                if (limited.isPresent()) {
                    fieldValidator.forbidden(limited, "must be nil if the type is not Limited");
                }
                validateShares(spec.get("exempt"), fieldValidator);
                validateLendable(spec.get("exempt"), fieldValidator);
            }
            case "Limited" -> {
                if (spec.get("exempt").isPresent()) {
                    fieldValidator.forbidden(spec.get("exempt"), "must be nil if the type is Limited");
                }
                if (limited.isAbsent()) {
                    fieldValidator.required(limited, "must not be empty when type is Limited");
                } else {
                    validateLimited(limited, fieldValidator);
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

    private static void validateLimited(Field limited, FieldValidator fieldValidator) {
        validateShares(limited, fieldValidator);
        validateResponse(limited.get("limitResponse"), fieldValidator);
        validateLendable(limited, fieldValidator);
        Field borrowing = limited.get("borrowingLimitPercent");
        if (borrowing.number() < 0) {
            fieldValidator.invalid(borrowing, "if specified, must be a non-negative integer");
        }
    }

    private static void validateShares(Field level, FieldValidator fieldValidator) {
        if (level.get("nominalConcurrencyShares").number() < 0) {
            fieldValidator.invalid(level.get("nominalConcurrencyShares"), "must be a non-negative integer");
        }
    }

    private static void validateLendable(Field level, FieldValidator fieldValidator) {
        Field lendable = level.get("lendablePercent");
        if (lendable.number() < 0 || lendable.number() > 100) {
            fieldValidator.invalid(lendable, "must be between 0 and 100, inclusive");
        }
    }

    private static void validateResponse(Field response, FieldValidator fieldValidator) {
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
        if (queues.number() > MAX_QUEUES) {
            fieldValidator.invalid(queues, "must not be greater than " + MAX_QUEUES);
        }
        if (!validatePositive(handSize, fieldValidator)) {
            return;
        }
        double bits = Math.ceil(Math.log(queues.number()) / Math.log(2) * handSize.number());
        if (handSize.number() > queues.number()) {
            fieldValidator.invalid(handSize, "should not be greater than queues (" + queues.number() + ")");
        } else if (bits > MAX_ENTROPY) {
            fieldValidator.invalid(
                    handSize,
                    "required entropy bits of deckSize " + queues.number() + " and handSize " + handSize.number()
                            + " should not be greater than " + MAX_ENTROPY);
        }
    }

    private static boolean validatePositive(Field number, FieldValidator fieldValidator) {
        if (number.number() <= 0) {
            fieldValidator.invalid(number, "must be positive");
        }
        return number.number() > 0;
    }

    @Override
    protected void validateStatus(ObjectNode object, ObjectNode old, FieldErrors errors) {
        FlowRules.validateConditions(object, errors);
    }
}
