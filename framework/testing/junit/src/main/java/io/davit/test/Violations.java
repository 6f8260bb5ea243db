package io.davit.test;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.cel.Budget;
import io.davit.cel.rule.Rules;
import io.davit.generator.crd.CrdGenerator;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.schema.Defaulter;
import io.davit.schema.Schema;
import io.davit.schema.Validator;
import io.davit.webhook.review.ConstraintCheck;
import io.davit.webhook.review.JakartaConstraints;
import io.fabric8.kubernetes.client.CustomResource;
import jakarta.validation.NoProviderFoundException;
import jakarta.validation.Validation;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Validates a custom resource against the constraints on its class without a cluster, and returns the API server's
 * messages:
 *
 * <pre>{@code
 * assertThat(Violations.of(page)).containsExactly("spec.html: Invalid value: \"\": must not be blank");
 * }</pre>
 */
public final class Violations {

    private static final ObjectMapper OBJECT_MAPPER = new KubernetesJson().mapper();

    private Violations() {}

    /**
     * Returns the violations of the schema and its CEL rules or, if there are none, those that the operator's webhook
     * reports.
     */
    public static List<String> of(CustomResource<?, ?> resource) {
        Schema schema = schemaOf(resource.getClass());
        ObjectNode object = toJson(resource);
        Defaulter.apply(object, schema);
        FieldErrors errors = new FieldErrors();
        errors.addAll(Validator.validate(object, schema));
        Rules rules = errors.isEmpty() ? Rules.of(schema, true) : null;
        if (rules != null) {
            rules.check(FieldPath.root(), object, Budget.perObject(), errors);
        }
        return errors.isEmpty()
                ? newConstraintCheck().violations(resource)
                : errors.causes().stream()
                        .map(cause -> cause.field() + ": " + cause.message())
                        .toList();
    }

    private static Schema schemaOf(Class<?> kind) {
        return Schema.read(toJson(CrdGenerator.of(List.of(kind))
                .getFirst()
                .getSpec()
                .getVersions()
                .getFirst()
                .getSchema()
                .getOpenAPIV3Schema()));
    }

    /** Converts from the client's Jackson tree to the server's. */
    private static ObjectNode toJson(Object value) {
        try {
            return Json.parseObject(OBJECT_MAPPER.writeValueAsBytes(value));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("cannot be written as JSON: " + e.getOriginalMessage(), e);
        }
    }

    /** Without a validator, the application's webhook checks no constraints. */
    private static ConstraintCheck newConstraintCheck() {
        try {
            return new JakartaConstraints(
                    Validation.buildDefaultValidatorFactory().getValidator());
        } catch (NoProviderFoundException e) {
            return ConstraintCheck.none();
        }
    }
}
