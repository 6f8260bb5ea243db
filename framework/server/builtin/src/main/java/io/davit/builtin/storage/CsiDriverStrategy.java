package io.davit.builtin.storage;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.meta.Meta;
import io.davit.model.name.Names;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Defaults and validation for CSIDrivers. */
final class CsiDriverStrategy extends KindStrategy {

    private static final List<String> FIELDS_INCREMENTING_GENERATION = List.of(
            "tokenRequests",
            "requiresRepublish",
            "seLinuxMount",
            "podInfoOnMount",
            "storageCapacity",
            "fsGroupPolicy",
            "nodeAllocatableUpdatePeriodSeconds",
            "serviceAccountTokenInSecrets");
    private static final long MIN_TOKEN_EXPIRATION_SECONDS = 10L * 60;
    private static final long MAX_TOKEN_EXPIRATION_SECONDS = 1L << 32;
    private static final int MIN_ALLOCATABLE_UPDATE_PERIOD_SECONDS = 10;

    CsiDriverStrategy() {
        super(Names::dns1123Subdomain);
    }

    @Override
    public void setDefaults(ObjectNode object) {
        ObjectNode spec = Defaulting.ensureObject(object, "spec");
        Defaulting.defaultBoolean(spec, "attachRequired", true);
        Defaulting.defaultBoolean(spec, "podInfoOnMount", false);
        Defaulting.defaultBoolean(spec, "storageCapacity", false);
        Defaulting.defaultStringIfAbsent(spec, "fsGroupPolicy", "ReadWriteOnceWithFSType");
        Defaulting.defaultListIfEmpty(spec, "volumeLifecycleModes", "Persistent");
        Defaulting.defaultBoolean(spec, "requiresRepublish", false);
        Defaulting.defaultBoolean(spec, "seLinuxMount", false);
    }

    @Override
    protected void beforeUpdate(ObjectNode object, ObjectNode old) {
        Field now = Field.of(object).get("spec");
        Field before = Field.of(old).get("spec");
        if (FIELDS_INCREMENTING_GENERATION.stream()
                .anyMatch(field -> !now.get(field).semanticallyEquals(before.get(field)))) {
            Meta.of(object).generation(Meta.of(old).generation() + 1);
        }
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        Field spec = Field.of(object).get("spec");
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        validateSpec(spec, fieldValidator);
    }

    private static void validateVolumeLifecycleModes(Field modes, FieldValidator fieldValidator) {
        for (Field mode : modes.items()) {
            if (!mode.textEquals("Persistent") && !mode.textEquals("Ephemeral")) {
                fieldValidator.errors().notSupported(modes.path(), mode.text(), List.of("Persistent", "Ephemeral"));
            }
        }
    }

    private static void validateSpec(Field spec, FieldValidator fieldValidator) {
        fieldValidator.validateOneOf(spec.get("fsGroupPolicy"), "File", "None", "ReadWriteOnceWithFSType");
        validateTokenRequests(spec.get("tokenRequests"), fieldValidator);
        validateVolumeLifecycleModes(spec.get("volumeLifecycleModes"), fieldValidator);
        Field period = spec.get("nodeAllocatableUpdatePeriodSeconds");
        if (period.isPresent() && period.longValue() < MIN_ALLOCATABLE_UPDATE_PERIOD_SECONDS) {
            fieldValidator.invalid(
                    period, "must be greater than or equal to " + MIN_ALLOCATABLE_UPDATE_PERIOD_SECONDS + " seconds");
        }
        Field inSecrets = spec.get("serviceAccountTokenInSecrets");
        if (inSecrets.isPresent() && spec.get("tokenRequests").size() == 0) {
            fieldValidator.invalid(inSecrets, "serviceAccountTokenInSecrets is set but no tokenRequests are specified");
        }
    }

    private static void validateTokenRequests(Field requests, FieldValidator fieldValidator) {
        Set<String> audiences = new HashSet<>();
        for (Field request : requests.items()) {
            Field audience = request.get("audience");
            Field seconds = request.get("expirationSeconds");
            if (!audiences.add(audience.text())) {
                fieldValidator.errors().duplicate(audience.path(), audience.text());
            } else if (seconds.isPresent() && seconds.longValue() < MIN_TOKEN_EXPIRATION_SECONDS) {
                fieldValidator.invalid(seconds, "may not specify a duration less than 10 minutes");
            } else if (seconds.longValue() > MAX_TOKEN_EXPIRATION_SECONDS) {
                fieldValidator.invalid(seconds, "may not specify a duration larger than 2^32 seconds");
            }
        }
    }

    @Override
    public void addWarnings(ObjectNode object, @Nullable ObjectNode old, Consumer<String> warn) {
        Field spec = Field.of(object).get("spec");
        if (!spec.get("tokenRequests").items().isEmpty()
                && !spec.get("serviceAccountTokenInSecrets").isPresent()) {
            warn.accept(
                    "spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to true to prevent"
                            + " possible logging of tokens in volume attributes");
        }
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        Field now = Field.of(object).get("spec");
        Field before = Field.of(old).get("spec");
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        // The error paths match Kubernetes' spelling.
        validateSpec(now, fieldValidator);
        fieldValidator.validateImmutable(
                now.get("attachRequired").withPath(FieldPath.of("spec", "attachedRequired")),
                before.get("attachRequired"));
        fieldValidator.validateImmutable(now.get("volumeLifecycleModes"), before.get("volumeLifecycleModes"));
    }
}
