package io.davit.registry.crd;

import io.davit.builtin.rules.Defaulting;
import io.davit.cel.Budget;
import io.davit.cel.rule.Rules;
import io.davit.kinds.ResourceDefinition;
import io.davit.kinds.Strategy;
import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.model.name.Names;
import io.davit.registry.resource.ScalePaths;
import io.davit.schema.Correlation;
import io.davit.schema.Defaulter;
import io.davit.schema.Schema;
import io.davit.schema.Validator;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The strategy for custom resources: schema validation, and upstream's rules for generation and status. */
final class CustomResourceStrategy implements Strategy {

    private static final Set<String> BLOCKING_ERROR_TYPES = Set.of(
            "FieldValueNotSupported",
            "FieldValueRequired",
            "FieldValueTooLong",
            "FieldValueTooMany",
            "FieldValueTypeInvalid");

    private final GroupVersionKind kind;
    private final Schema schema;
    private final boolean hasStatusSubresource;
    private final ScaleValidation scaleValidation;

    /** Compiled lazily, because many CRDs never have objects written. */
    private final Lazy<@Nullable Rules> celRules;

    CustomResourceStrategy(ResourceDefinition definition, Schema schema, @Nullable ScalePaths scale) {
        this.kind = definition.kind();
        this.schema = schema;
        this.hasStatusSubresource = definition.subresource("status") != null;
        this.scaleValidation = new ScaleValidation(scale);
        this.celRules = new Lazy<>(() -> Rules.of(schema, true));
    }

    @Override
    public void setDefaults(ObjectNode object) {
        Defaulter.fill(object, schema);
    }

    @Override
    public void prepareForCreate(ObjectNode object) {
        if (hasStatusSubresource) {
            object.remove("status");
        }
        Meta.of(object).generation(1);
    }

    @Override
    public void prepareForUpdate(ObjectNode object, ObjectNode old) {
        if (hasStatusSubresource) {
            Defaulting.copyField("status", object, old);
        }
        if (!fieldsIncrementingGeneration(object).equals(fieldsIncrementingGeneration(old))) {
            Meta.of(object).generation(Meta.of(old).generation() + 1);
        }
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        requireMatchingTypeMeta(object);
        errors.addAll(Validator.validate(object, schema));
        scaleValidation.validate(object, errors);
        Rules compiled = celRules.get();
        if (compiled != null && !hasBlockingErrors(errors)) {
            compiled.check(FieldPath.root(), object, Budget.perObject(), errors);
        }
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        requireMatchingTypeMeta(object);
        Correlation change = Correlation.of(object, old, schema);
        errors.addAll(Validator.validateUpdate(object, old, change, schema));
        scaleValidation.validate(object, errors);
        validateCelRules(object, old, change, errors);
    }

    private void validateCelRules(ObjectNode object, ObjectNode old, Correlation change, FieldErrors errors) {
        Rules compiled = celRules.get();
        if (compiled != null && !hasBlockingErrors(errors)) {
            compiled.checkUpdate(FieldPath.root(), object, old, change, Budget.perObject(), errors, errors::warn);
        }
    }

    /** CEL rules are not evaluated for an object that is structurally invalid. */
    private static boolean hasBlockingErrors(FieldErrors errors) {
        boolean blocked = errors.causes().stream().anyMatch(cause -> BLOCKING_ERROR_TYPES.contains(cause.reason()));
        if (blocked) {
            errors.invalid(
                    FieldPath.root(),
                    null,
                    "some validation rules were not checked because the object was invalid; correct the existing errors to complete validation");
        }
        return blocked;
    }

    @Override
    public void addWarnings(ObjectNode object, @Nullable ObjectNode old, Consumer<String> warn) {
        FinalizerNames.warnIfUnqualified(object, old, warn);
    }

    /** Rejects an object of another kind or version under the kind that it declares, without reporting other errors. */
    private void requireMatchingTypeMeta(ObjectNode object) {
        String apiVersion = object.path("apiVersion").asString("");
        String declaredKind = object.path("kind").asString("");
        FieldErrors errors = new FieldErrors();
        if (!declaredKind.equals(kind.kind())) {
            errors.invalid(FieldPath.of("kind"), declaredKind, "must be " + kind.kind());
        }
        if (!apiVersion.equals(kind.apiVersion())) {
            errors.invalid(FieldPath.of("apiVersion"), apiVersion, "must be " + kind.apiVersion());
        }
        if (!errors.isEmpty()) {
            String group = apiVersion.contains("/") ? apiVersion.substring(0, apiVersion.indexOf('/')) : "";
            throw ApiException.invalid(group, declaredKind, Meta.of(object).name(), errors.causes());
        }
    }

    @Override
    public List<String> checkName(String name, boolean prefix) {
        return Names.dns1123Subdomain(prefix ? stripTrailingDash(name) : name);
    }

    @Override
    public @Nullable Strategy subresource(String name) {
        return name.equals("status") && hasStatusSubresource ? new StatusStrategy() : null;
    }

    /**
     * Returns the fields whose changes increment the generation: all except metadata and, if it is a subresource,
     * status.
     */
    private ObjectNode fieldsIncrementingGeneration(ObjectNode object) {
        ObjectNode content = Json.object();
        object.properties().forEach(field -> {
            if (!field.getKey().equals("metadata")
                    && !(hasStatusSubresource && field.getKey().equals("status"))) {
                content.set(field.getKey(), field.getValue());
            }
        });
        return content;
    }

    private static String stripTrailingDash(String prefix) {
        return prefix.endsWith("-") ? prefix.substring(0, prefix.length() - 1) : prefix;
    }

    /** The strategy for the status subresource. It changes only the status and the metadata that upstream allows. */
    private final class StatusStrategy implements Strategy {

        @Override
        public void setDefaults(ObjectNode object) {
            CustomResourceStrategy.this.setDefaults(object);
        }

        @Override
        public void prepareForUpdate(ObjectNode object, ObjectNode old) {
            List<String> names = new ArrayList<>(object.propertyNames());
            for (String name : names) {
                if (!name.equals("status") && !name.equals("metadata")) {
                    Defaulting.copyField(name, object, old);
                }
            }
            old.propertyNames().forEach(name -> {
                if (!name.equals("status") && !name.equals("metadata")) {
                    Defaulting.copyField(name, object, old);
                }
            });
            ObjectNode managed = Meta.of(object).node();
            JsonNode managers = managed.get("managedFields");
            object.set("metadata", Meta.of(old).node().deepCopy());
            if (managers != null) {
                Meta.of(object).node().set("managedFields", managers);
            }
        }

        @Override
        public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
            requireMatchingTypeMeta(object);
            Correlation change = Correlation.of(object, old, schema);
            errors.addAll(Validator.validateStatusUpdate(object, old, change, schema));
            scaleValidation.validateStatus(object, errors);
            validateCelRules(object, old, change, errors);
        }

        @Override
        public List<String> checkName(String name, boolean prefix) {
            return CustomResourceStrategy.this.checkName(name, prefix);
        }
    }
}
