package io.davit.builtin.apiservices;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.model.name.Names;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Defaults and validation for APIServices, which are either local or backed by a Service. */
public final class ApiServiceStrategy extends KindStrategy {

    private static final int MAX_GROUP_PRIORITY = 20_000;
    private static final int MAX_VERSION_PRIORITY = 1_000;

    private final Clock clock;

    ApiServiceStrategy(Clock clock) {
        super(Names::pathSegment, Trait.STATUS);
        this.clock = clock;
    }

    @Override
    public void setDefaults(ObjectNode object) {
        if (Defaulting.ensureObject(object, "spec").get("service") instanceof ObjectNode service) {
            Defaulting.defaultNumber(service, "port", 443);
        }
    }

    @Override
    protected void beforeCreate(ObjectNode object) {
        if (Field.of(object).get("spec", "service").isAbsent()) {
            ObjectNode available = Json.object()
                    .put("type", "Available")
                    .put("status", "True")
                    .put(
                            "lastTransitionTime",
                            clock.instant().truncatedTo(ChronoUnit.SECONDS).toString())
                    .put("reason", "Local")
                    .put("message", "Local APIServices are always available");
            Defaulting.ensureObject(object, "status")
                    .set("conditions", Json.array().add(available));
        }
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        Field spec = Field.of(object).get("spec");
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        Field group = spec.get("group");
        Field version = spec.get("version");
        String name = Meta.of(object).name();
        String expected = version.text() + "." + group.text();
        if (!name.isEmpty() && !name.equals(expected)) {
            errors.invalid(
                    FieldPath.of("metadata", "name"),
                    name,
                    "must be `spec.version+\".\"+spec.group`: " + Json.quote(expected));
        }
        if (!group.isZeroValue()) {
            reportInvalidIfAny(group, Names.dns1123Subdomain(group.text()), fieldValidator);
        } else if (!version.textEquals("v1")) {
            fieldValidator.required(group, "only v1 may have an empty group and it better be legacy kube");
        }
        reportInvalidIfAny(version, Names.dns1035Label(version.text()), fieldValidator);
        validatePriority(spec.get("groupPriorityMinimum"), MAX_GROUP_PRIORITY, fieldValidator);
        validatePriority(spec.get("versionPriority"), MAX_VERSION_PRIORITY, fieldValidator);
        validateService(spec, fieldValidator);
    }

    private static void reportInvalidIfAny(Field field, List<String> problems, FieldValidator fieldValidator) {
        if (!problems.isEmpty()) {
            fieldValidator.reportInvalidString(field, String.join(",", problems));
        }
    }

    private static void validatePriority(Field priority, int max, FieldValidator fieldValidator) {
        if (priority.longValue() <= 0 || priority.longValue() > max) {
            fieldValidator
                    .errors()
                    .invalid(priority.path(), priority.longValue(), "must be positive and less than " + max);
        }
    }

    private static void validateService(Field spec, FieldValidator fieldValidator) {
        Field service = spec.get("service");
        Field bundle = spec.get("caBundle");
        Field insecure = spec.get("insecureSkipTLSVerify");
        if (service.isAbsent()) {
            if (!bundle.isZeroValue()) {
                int length = Base64.getDecoder().decode(bundle.text()).length;
                fieldValidator
                        .errors()
                        .invalid(bundle.path(), length + " bytes", "local APIServices may not have a caBundle");
            }
            if (insecure.isTrue()) {
                fieldValidator.invalid(insecure, "local APIServices may not have insecureSkipTLSVerify");
            }
            return;
        }
        fieldValidator.requireNonEmpty(service.get("namespace"));
        fieldValidator.requireNonEmpty(service.get("name"));
        WebhookClientRules.validatePort(service.get("port"), fieldValidator);
        if (insecure.isTrue() && !bundle.isZeroValue()) {
            fieldValidator.invalid(insecure, "may not be true if caBundle is present");
        }
    }
}
