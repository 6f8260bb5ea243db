package io.davit.schema.crd;

import io.davit.model.error.Cause;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.model.name.Names;
import io.davit.schema.Formats;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Defaults and validates CustomResourceDefinitions, with Kubernetes' messages and field paths.
 *
 * <p>The metadata validation common to all kinds is done elsewhere.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/kubernetes-api/extend-resources/custom-resource-definition-v1/">CustomResourceDefinition</a>
 */
public final class CrdRules {

    private static final FieldPath SPEC_PATH = FieldPath.of("spec");
    private static final FieldPath STORED_VERSIONS_PATH = FieldPath.of("status", "storedVersions");
    private static final int MAX_DEPRECATION_WARNING_BYTES = 256;

    private CrdRules() {}

    /** Sets the default names and conversion strategy, and initializes the stored versions, in place. Idempotent. */
    public static void applyDefaults(ObjectNode crd) {
        if (crd.path("status").path("storedVersions").isEmpty()) {
            recordStorageVersion(crd);
        }
        if (!(crd.get("spec") instanceof ObjectNode spec)) {
            return;
        }
        if (!(spec.get("names") instanceof ObjectNode)) {
            spec.set("names", Json.object().put("plural", "").put("kind", ""));
        }
        ObjectNode names = (ObjectNode) spec.path("names");
        String kind = names.path("kind").asString("");
        if (names.path("singular").asString("").isEmpty() && !kind.isEmpty()) {
            names.put("singular", kind.toLowerCase(Locale.ROOT));
        }
        if (names.path("listKind").asString("").isEmpty() && !kind.isEmpty()) {
            names.put("listKind", kind + "List");
        }
        if (!spec.path("conversion").isObject()) {
            spec.set("conversion", Json.object().put("strategy", "None"));
        }
        JsonNode service =
                spec.path("conversion").path("webhook").path("clientConfig").path("service");
        if (service instanceof ObjectNode reference && !reference.path("port").isNumber()) {
            reference.put("port", 443);
        }
    }

    /** Records the storage version of a new CRD in {@code status.storedVersions}, in place. */
    public static void recordStorageVersion(ObjectNode crd) {
        for (JsonNode version : crd.path("spec").path("versions")) {
            if (version.path("storage").asBoolean(false)) {
                String name = version.path("name").asString("");
                ObjectNode status = crd.get("status") instanceof ObjectNode array ? array : crd.putObject("status");
                ArrayNode stored = status.get("storedVersions") instanceof ArrayNode existing
                        ? existing
                        : status.putArray("storedVersions");
                if (stored.valueStream().noneMatch(each -> each.asString("").equals(name))) {
                    stored.add(name);
                }
                return;
            }
        }
    }

    public static List<Cause> validateCreate(ObjectNode crd, RuleChecker rules) {
        FieldErrors errors = new FieldErrors();
        CrdSpec spec = CrdSpec.of(crd);
        String name = crd.path("metadata").path("name").asString("");
        String desired = spec.names().path("plural").asString("") + "." + spec.stringField("group");
        if (!name.isEmpty() && !name.equals(desired)) {
            errors.invalid(FieldPath.of("metadata", "name"), name, "must be spec.names.plural+\".\"+spec.group");
        }
        validateSpec(spec, new ValidationOptions(true, rules, Set.of()), errors);
        validateStatus(crd, spec, errors);
        ApprovalPolicy.validate(crd, null, errors);
        validatePreservesUnknownFields(spec, null, errors);
        return errors.causes();
    }

    public static List<Cause> validateUpdate(ObjectNode crd, ObjectNode old, RuleChecker rules) {
        FieldErrors errors = new FieldErrors();
        CrdSpec spec = CrdSpec.of(crd);
        CrdSpec before = CrdSpec.of(old);
        boolean established = CrdConditions.isConditionTrue(old, CrdConditions.ESTABLISHED);
        boolean allowInvalidCaBundle = !established || ConversionValidator.hasInvalidCaBundle(before.conversion());
        validateSpec(spec, new ValidationOptions(allowInvalidCaBundle, rules, unchangedVersions(spec, before)), errors);
        if (established) {
            validateImmutable(SPEC_PATH.child("scope"), spec.stringField("scope"), before.stringField("scope"), errors);
            validateImmutable(
                    SPEC_PATH.child("names", "kind"),
                    specNamesValue(spec, "kind"),
                    specNamesValue(before, "kind"),
                    errors);
        }
        validateImmutable(SPEC_PATH.child("group"), spec.stringField("group"), before.stringField("group"), errors);
        validateImmutable(
                SPEC_PATH.child("names", "plural"),
                specNamesValue(spec, "plural"),
                specNamesValue(before, "plural"),
                errors);
        validateStatus(crd, spec, errors);
        ApprovalPolicy.validate(crd, old, errors);
        validatePreservesUnknownFields(spec, before, errors);
        return errors.causes();
    }

    /** Returns the versions whose schemas are unchanged. */
    private static Set<String> unchangedVersions(CrdSpec spec, CrdSpec before) {
        Set<String> same = new HashSet<>();
        for (JsonNode version : spec.versions()) {
            for (JsonNode old : before.versions()) {
                if (old.path("name").equals(version.path("name"))
                        && Json.same(old.path("schema"), version.path("schema"))) {
                    same.add(version.path("name").asString(""));
                }
            }
        }
        return same;
    }

    /** The validation options. */
    private record ValidationOptions(
            boolean allowInvalidCaBundle, RuleChecker rules, Set<String> unchangedVersionNames) {}

    public static List<Cause> validateStatusUpdate(ObjectNode crd) {
        FieldErrors errors = new FieldErrors();
        CrdNamesValidator.validate(
                FieldPath.of("status", "acceptedNames"), crd.path("status").path("acceptedNames"), errors);
        return errors.causes();
    }

    /** Returns warnings about unrecognized string formats. */
    public static List<String> warnings(ObjectNode crd) {
        Set<String> warnings = new LinkedHashSet<>();
        for (JsonNode version : crd.path("spec").path("versions")) {
            collectFormatWarnings(version.path("schema").path("openAPIV3Schema"), warnings);
        }
        return new ArrayList<>(warnings);
    }

    private static void collectFormatWarnings(JsonNode schema, Set<String> warnings) {
        String format = schema.path("format").asString("");
        if (!format.isEmpty() && !Formats.supported(format, schema.path("type").asString(""))) {
            warnings.add("unrecognized format " + Json.quote(format));
        }
        schema.path("properties").forEach(each -> collectFormatWarnings(each, warnings));
        for (String keyword : List.of("items", "additionalProperties", "not")) {
            if (schema.path(keyword).isObject()) {
                collectFormatWarnings(schema.path(keyword), warnings);
            }
        }
        for (String keyword : List.of("allOf", "anyOf", "oneOf")) {
            schema.path(keyword).forEach(each -> collectFormatWarnings(each, warnings));
        }
    }

    private static void validateSpec(CrdSpec spec, ValidationOptions options, FieldErrors errors) {
        validateGroup(spec.stringField("group"), errors);
        String scope = spec.stringField("scope");
        if (scope.isEmpty()) {
            errors.required(SPEC_PATH.child("scope"), "");
        } else if (!scope.equals("Cluster") && !scope.equals("Namespaced")) {
            errors.notSupported(SPEC_PATH.child("scope"), scope, List.of("Cluster", "Namespaced"));
        }
        validateVersions(spec, options, errors);
        for (String field : List.of("plural", "singular", "kind", "listKind")) {
            if (specNamesValue(spec, field).isEmpty()) {
                errors.required(SPEC_PATH.child("names", field), "");
            }
        }
        CrdNamesValidator.validate(SPEC_PATH.child("names"), spec.names(), errors);
        JsonNode schema = spec.fieldSharedByAllVersions("schema");
        if (schema != null) {
            validateSchema(
                    SPEC_PATH.child("validation"), schema, spec.hasStatusSubresource(), options.rules(), false, errors);
        }
        SubresourceValidator.validate(
                SPEC_PATH.child("subresources"), spec.fieldSharedByAllVersions("subresources"), errors);
        SubresourceValidator.validatePrinterColumns(
                SPEC_PATH.child("additionalPrinterColumns"),
                spec.fieldSharedByAllVersions("additionalPrinterColumns"),
                errors);
        JsonNode fields = spec.fieldSharedByAllVersions("selectableFields");
        if (fields != null && schema == null) {
            errors.invalid(
                    SPEC_PATH.child("selectableFields"), "", "may only be set when validations.schema is included");
        } else if (fields != null) {
            JsonNode first = spec.versions().get(0).path("schema").path("openAPIV3Schema");
            SelectableFieldsValidator.validate(SPEC_PATH.child("selectableFields"), fields, first, errors);
        }
        ConversionValidator.validate(
                SPEC_PATH.child("conversion"), spec.conversion(), options.allowInvalidCaBundle(), errors);
    }

    private static void validateGroup(String group, FieldErrors errors) {
        if (group.isEmpty()) {
            errors.required(SPEC_PATH.child("group"), "");
            return;
        }
        List<String> problems = Names.dns1123Subdomain(group);
        if (!problems.isEmpty()) {
            errors.invalid(SPEC_PATH.child("group"), group, String.join(",", problems));
        } else if (group.indexOf('.') < 0) {
            errors.invalid(SPEC_PATH.child("group"), group, "should be a domain with at least one dot");
        }
    }

    private static void validateVersions(CrdSpec spec, ValidationOptions options, FieldErrors errors) {
        FieldPath path = SPEC_PATH.child("versions");
        List<JsonNode> versions = spec.versions();
        for (int i = 0; i < versions.size(); i++) {
            if (!versions.get(i).path("schema").path("openAPIV3Schema").isObject()) {
                errors.required(path.index(i).child("schema", "openAPIV3Schema"), "");
            }
        }
        Set<String> names = new HashSet<>();
        int storage = 0;
        for (int i = 0; i < versions.size(); i++) {
            JsonNode version = versions.get(i);
            String name = version.path("name").asString("");
            names.add(name);
            storage += version.path("storage").asBoolean(false) ? 1 : 0;
            List<String> problems = Names.dns1035Label(name);
            if (!problems.isEmpty()) {
                errors.invalid(path.index(i).child("name"), name, String.join(",", problems));
            }
            validateVersion(path.index(i), version, spec, options, errors);
        }
        if (names.size() < versions.size()) {
            errors.invalid(path, formatVersions(spec), "must contain unique version names");
        }
        if (storage != 1) {
            errors.invalid(
                    path,
                    spec.field("versions").isArray() ? formatVersions(spec) : null,
                    "must have exactly one version marked as storage version");
        }
        String first = versions.isEmpty() ? "" : versions.get(0).path("name").asString("");
        List<String> problems = Names.dns1035Label(first);
        if (!first.isEmpty() && !problems.isEmpty()) {
            errors.invalid(SPEC_PATH.child("version"), first, String.join(",", problems));
        }
    }

    /** Formats the versions like Kubernetes' internal type, which omits the fields that all versions share. */
    private static JsonNode formatVersions(CrdSpec spec) {
        ArrayNode all = Json.array();
        for (JsonNode version : spec.versions()) {
            JsonNode warning = version.path("deprecationWarning");
            ObjectNode one = all.addObject()
                    .put("Name", version.path("name").asString(""))
                    .put("Served", version.path("served").asBoolean(false))
                    .put("Storage", version.path("storage").asBoolean(false))
                    .put("Deprecated", version.path("deprecated").asBoolean(false))
                    .put("DeprecationWarning", warning.isString() ? warning.stringValue() : null);
            for (String field : List.of("schema", "subresources", "additionalPrinterColumns", "selectableFields")) {
                one.set(
                        field.substring(0, 1).toUpperCase(Locale.ROOT) + field.substring(1),
                        InternalCrdFormatter.convertVersionField(field, spec.versionSpecificField(version, field)));
            }
        }
        return all;
    }

    private static void validateVersion(
            FieldPath path, JsonNode version, CrdSpec spec, ValidationOptions options, FieldErrors errors) {
        validateDeprecationWarning(path.child("deprecationWarning"), version, errors);
        JsonNode schema = spec.versionSpecificField(version, "schema");
        if (schema != null) {
            boolean unchanged = options.unchangedVersionNames()
                    .contains(version.path("name").asString(""));
            validateSchema(
                    path.child("schema"),
                    schema,
                    CrdSpec.hasStatusSubresource(version),
                    options.rules(),
                    unchanged,
                    errors);
        }
        SubresourceValidator.validate(
                path.child("subresources"), spec.versionSpecificField(version, "subresources"), errors);
        SubresourceValidator.validatePrinterColumns(
                path.child("additionalPrinterColumns"),
                spec.versionSpecificField(version, "additionalPrinterColumns"),
                errors);
        JsonNode fields = spec.versionSpecificField(version, "selectableFields");
        if (fields != null) {
            SelectableFieldsValidator.validate(
                    path.child("selectableFields"),
                    fields,
                    version.path("schema").path("openAPIV3Schema"),
                    errors);
        }
    }

    private static void validateDeprecationWarning(FieldPath path, JsonNode version, FieldErrors errors) {
        JsonNode warning = version.path("deprecationWarning");
        if (!warning.isString()) {
            return;
        }
        String text = warning.stringValue();
        if (!version.path("deprecated").asBoolean(false)) {
            errors.invalid(path, text, "can only be set for deprecated versions");
            return;
        }
        if (text.getBytes(java.nio.charset.StandardCharsets.UTF_8).length > MAX_DEPRECATION_WARNING_BYTES) {
            errors.invalid(path, text, "must be <= 256 characters long");
        }
        if (text.isEmpty()) {
            errors.invalid(path, text, "must not be an empty string");
        }
        for (int i = 0; i < text.length(); i++) {
            int type = Character.getType(text.charAt(i));
            boolean blank = type == Character.SPACE_SEPARATOR && text.charAt(i) != ' ';
            if (Character.isISOControl(text.charAt(i))
                    || blank
                    || type == Character.FORMAT
                    || type == Character.UNASSIGNED
                    || type == Character.LINE_SEPARATOR) {
                int index = text.substring(0, i).getBytes(java.nio.charset.StandardCharsets.UTF_8).length;
                // Kubernetes quotes this string as JSON, unlike others.
                errors.add(new Cause(
                        "FieldValueInvalid",
                        "Invalid value: " + Json.quote(text)
                                + ": must only contain printable UTF-8 characters; non-printable character found at index "
                                + index,
                        path.toString()));
                return;
            }
        }
    }

    /** CEL rules are checked only if the schema is structural and its defaults are valid. */
    private static void validateSchema(
            FieldPath path,
            JsonNode validation,
            boolean status,
            RuleChecker rules,
            boolean unchanged,
            FieldErrors errors) {
        if (!(validation.path("openAPIV3Schema") instanceof ObjectNode schema)) {
            return;
        }
        FieldPath at = path.child("openAPIV3Schema");
        if (status) {
            SchemaKeywordValidator.validateRootForStatusSubresource(at, schema, unchanged, errors);
        }
        if (schema.path("nullable").asBoolean(false)) {
            errors.forbidden(at.child("nullable"), "nullable cannot be true at the root");
        }
        boolean structural = false;
        boolean readable = StructuralSchemaValidator.usesOnlyStructuralKeywords(schema);
        if (readable) {
            List<Cause> causes = StructuralSchemaValidator.validate(at, schema);
            List<Cause> defaults = causes.isEmpty() ? DefaultsValidator.validate(at, schema, rules) : causes;
            errors.addAll(defaults);
            structural = defaults.isEmpty();
        }
        FieldErrors schemaErrors = new FieldErrors();
        SchemaKeywordValidator.validate(at, schema, schemaErrors);
        errors.addAll(schemaErrors.causes());
        if (!readable && schemaErrors.isEmpty()) {
            // Any other keyword that prevents building a structural schema is reported as unsupported.
            errors.invalid(at, "", "OpenAPIV3Schema 'schema' is not supported");
        }
        if (structural) {
            errors.addAll(rules.rules(at, schema, unchanged, node -> hasNoErrorsUnder(node, schemaErrors)));
        }
    }

    private static boolean hasNoErrorsUnder(FieldPath node, FieldErrors schemaErrors) {
        String path = node.toString();
        return schemaErrors.causes().stream()
                .noneMatch(cause -> cause.field().startsWith(path)
                        && (cause.field().length() == path.length()
                                || cause.field().charAt(path.length()) == '.'
                                || cause.field().charAt(path.length()) == '['));
    }

    private static void validateStatus(ObjectNode crd, CrdSpec spec, FieldErrors errors) {
        JsonNode status = crd.path("status");
        CrdNamesValidator.validate(FieldPath.of("status", "acceptedNames"), status.path("acceptedNames"), errors);
        JsonNode stored = status.path("storedVersions");
        if (!stored.isArray() || stored.isEmpty()) {
            errors.invalid(STORED_VERSIONS_PATH, null, "must have at least one stored version");
            return;
        }
        Set<String> versionNames = new HashSet<>();
        for (JsonNode version : spec.versions()) {
            String name = version.path("name").asString("");
            // Kubernetes matches each stored version once, so a duplicate version name finds no match.
            boolean isStored = versionNames.add(name)
                    && stored.valueStream().anyMatch(each -> each.asString("").equals(name));
            if (version.path("storage").asBoolean(false) && !isStored) {
                errors.invalid(STORED_VERSIONS_PATH, stored, "must have the storage version " + name);
            }
        }
        for (int i = 0; i < stored.size(); i++) {
            String name = stored.path(i).asString("");
            if (!versionNames.contains(name)) {
                errors.invalid(
                        STORED_VERSIONS_PATH.index(i),
                        name,
                        "missing from spec.versions; " + name + " was previously a storage version, and must remain in"
                                + " spec.versions until a storage migration ensures no data remains persisted in "
                                + name
                                + " and removes " + name + " from status.storedVersions");
            }
        }
    }

    private static void validatePreservesUnknownFields(CrdSpec spec, @Nullable CrdSpec before, FieldErrors errors) {
        boolean previouslyEnabled =
                before != null && before.field("preserveUnknownFields").asBoolean(false);
        if (spec.field("preserveUnknownFields").asBoolean(false) && spec.hasDefaults()) {
            errors.invalid(
                    SPEC_PATH.child("preserveUnknownFields"),
                    true,
                    "must be false in order to use defaults in the schema");
        }
        if (spec.field("preserveUnknownFields").asBoolean(false) && !previouslyEnabled) {
            errors.invalid(
                    SPEC_PATH.child("preserveUnknownFields"),
                    true,
                    "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead");
        }
    }

    private static void validateImmutable(FieldPath path, String current, String before, FieldErrors errors) {
        if (!current.equals(before)) {
            errors.invalid(path, current, "field is immutable");
        }
    }

    private static String specNamesValue(CrdSpec spec, String field) {
        return spec.names().path(field).asString("");
    }
}
