package io.davit.registry.crd;

import io.davit.kinds.ResourceDefinition;
import io.davit.kinds.SelectableField;
import io.davit.kinds.Subresource;
import io.davit.kinds.table.PrinterColumn;
import io.davit.kinds.table.TablePrinters;
import io.davit.model.GroupVersionKind;
import io.davit.model.VersionPriority;
import io.davit.model.json.Json;
import io.davit.registry.meta.Conditions;
import io.davit.registry.resource.ScalePaths;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.StoredResource;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.watchcache.RenderCache;
import io.davit.registry.webhook.WebhookClient;
import io.davit.schema.Schema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A parsed CustomResourceDefinition. */
final class Crd {

    private static final Set<String> VERBS =
            Set.of("create", "delete", "deletecollection", "get", "list", "patch", "update", "watch");
    private static final Set<String> SUBRESOURCE_VERBS = Set.of("get", "patch", "update");

    private final CachedObject cachedObject;
    private final ObjectNode crd;

    /** Versions with identical schemas share one parsed schema. */
    private final Map<ObjectNode, Schema> parsedSchemas = new HashMap<>();

    Crd(CachedObject cachedObject) {
        this.cachedObject = cachedObject;
        this.crd = cachedObject.tree();
    }

    /** One entry of {@code spec.versions}. */
    record Version(String name, ObjectNode json) {

        boolean isServed() {
            return json.path("served").asBoolean(false);
        }

        boolean isStorage() {
            return json.path("storage").asBoolean(false);
        }

        ObjectNode schema() {
            return json.path("schema").path("openAPIV3Schema") instanceof ObjectNode schema ? schema : Json.object();
        }
    }

    String group() {
        return crd.path("spec").path("group").asString("");
    }

    String plural() {
        return crd.path("spec").path("names").path("plural").asString("");
    }

    boolean namespaced() {
        return crd.path("spec").path("scope").asString("").equals("Namespaced");
    }

    /** Serving starts just before the CRD is established, so a client that sees the condition can use the resource. */
    boolean isServed() {
        return Conditions.isTrue(crd, "NamesAccepted") || Conditions.isTrue(crd, "Established");
    }

    List<Version> versions() {
        List<Version> all = new ArrayList<>();
        for (JsonNode version : crd.path("spec").path("versions")) {
            if (version instanceof ObjectNode json) {
                all.add(new Version(json.path("name").asString(""), json));
            }
        }
        return all;
    }

    /** Returns the storage version. A valid CRD has exactly one. */
    String storageVersion() {
        return versions().stream()
                .filter(Version::isStorage)
                .map(Version::name)
                .findFirst()
                .orElse("");
    }

    /**
     * Describes one version for discovery and routing.
     *
     * @param broken whether it cannot be served although its names are accepted
     */
    ResourceDefinition toResourceDefinition(Version version, boolean broken) {
        JsonNode names = crd.path("status").path("acceptedNames");
        GroupVersionKind kind =
                new GroupVersionKind(group(), version.name(), names.path("kind").asString(""));
        Schema schema = schema(version);
        List<PrinterColumn> columns = printerColumns(version);
        ResourceDefinition.Builder definition = ResourceDefinition.builder(kind, plural())
                .singular(names.path("singular").asString(""))
                .listKind(names.path("listKind").asString(""))
                .shortNames(toStrings(names.path("shortNames")))
                .categories(toStrings(names.path("categories")))
                .namespaced(namespaced())
                .verbs(broken ? Set.of() : VERBS)
                .customResource(true)
                .schema(() -> schema)
                .schemaWithDescriptions(schemaWithDescriptions(cachedObject, version.name()))
                .selectableFields(selectableFields(version))
                .tablePrinter(() -> TablePrinters.forCustomColumns(columns))
                .requiresResourceVersion(true)
                .deprecationWarning(deprecationWarning(version, kind));
        if (hasStatusSubresource(version)) {
            definition.subresource(new Subresource("status", kind, false, SUBRESOURCE_VERBS));
        }
        if (scalePaths(version) != null) {
            GroupVersionKind scale = new GroupVersionKind("autoscaling", "v1", "Scale");
            definition.subresource(new Subresource("scale", scale, true, SUBRESOURCE_VERBS));
        }
        return definition.build();
    }

    Schema schema(Version version) {
        return parsedSchemas.computeIfAbsent(version.schema(), SharedSchemas::internWithoutDescriptions);
    }

    /** Returns a supplier that parses the schema from the stored bytes on each call and caches nothing. */
    private static Supplier<Schema> schemaWithDescriptions(CachedObject state, String version) {
        return () -> Schema.read(new Crd(state)
                .versions().stream()
                        .filter(each -> each.name().equals(version))
                        .findFirst()
                        .orElseThrow()
                        .schema());
    }

    /** Returns the converter between all versions. */
    VersionConverter createVersionConverter(WebhookClient client) {
        Map<String, Schema> byVersion = new HashMap<>();
        versions().forEach(version -> byVersion.put(apiVersion(version.name()), schema(version)));
        JsonNode conversion = crd.path("spec").path("conversion");
        boolean usesWebhook = conversion.path("strategy").asString("").equals("Webhook");
        return new VersionConverter(
                Map.copyOf(byVersion),
                apiVersion(storageVersion()),
                !preservesUnknownFields(),
                usesWebhook ? new WebhookConversion(client, conversion.path("webhook")) : Conversion.API_VERSION_ONLY);
    }

    /** Returns a version that serves objects as stored, without conversion, pruning or defaulting. */
    ServedVersion rawStorageVersion(StoredResource storedResource, RenderCache renderCache) {
        Version stored = versions().stream()
                .filter(Version::isStorage)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the CRD has no storage version"));
        ResourceDefinition resource = toResourceDefinition(stored, false);
        VersionConverter untouched =
                new VersionConverter(Map.of(), apiVersion(stored.name()), false, Conversion.IDENTITY);
        return new ServedVersion(
                storedResource, resource, new CustomVersionCodec(resource, untouched, null, renderCache));
    }

    private String apiVersion(String version) {
        return group() + "/" + version;
    }

    private boolean preservesUnknownFields() {
        return crd.path("spec").path("preserveUnknownFields").asBoolean(false);
    }

    /**
     * Returns whether the names are accepted but the CRD cannot be established, because its conversion webhook cannot
     * be trusted.
     */
    boolean hasInvalidCaBundle() {
        return Conditions.isTrue(crd, "NamesAccepted")
                && Conditions.find(crd, "Established")
                        .path("reason")
                        .asString("")
                        .equals("InvalidCABundle");
    }

    static boolean hasStatusSubresource(Version version) {
        return version.json().path("subresources").has("status");
    }

    static @Nullable ScalePaths scalePaths(Version version) {
        JsonNode scale = version.json().path("subresources").path("scale");
        if (!scale.isObject()) {
            return null;
        }
        return new ScalePaths(
                splitJsonPath(scale.path("specReplicasPath").asString("")),
                splitJsonPath(scale.path("statusReplicasPath").asString("")),
                splitJsonPath(scale.path("labelSelectorPath").asString("")));
    }

    private static List<SelectableField> selectableFields(Version version) {
        List<SelectableField> fields = new ArrayList<>();
        for (JsonNode field : version.json().path("selectableFields")) {
            List<String> path = splitJsonPath(field.path("jsonPath").asString(""));
            fields.add(new SelectableField(String.join(".", path), path, ""));
        }
        return fields;
    }

    private static List<PrinterColumn> printerColumns(Version version) {
        List<PrinterColumn> columns = new ArrayList<>();
        for (JsonNode column : version.json().path("additionalPrinterColumns")) {
            columns.add(new PrinterColumn(
                    column.path("name").asString(""),
                    column.path("type").asString(""),
                    column.path("format").asString(""),
                    column.path("description").asString(""),
                    column.path("priority").asInt(0),
                    column.path("jsonPath").asString("")));
        }
        return columns;
    }

    /** Returns the deprecation warning, which recommends a newer version if there is one. */
    private String deprecationWarning(Version version, GroupVersionKind kind) {
        if (!isDeprecated(version)) {
            return "";
        }
        JsonNode custom = version.json().path("deprecationWarning");
        if (custom.isString()) {
            return custom.stringValue();
        }
        String plain = kind.apiVersion() + " " + kind.kind() + " is deprecated";
        return versions().stream()
                .filter(other -> other.isServed() && !isDeprecated(other))
                .map(Version::name)
                .filter(other -> VersionPriority.BEST_FIRST.compare(other, version.name()) < 0)
                .min(VersionPriority.BEST_FIRST)
                .map(better -> plain + "; use " + group() + "/" + better + " " + kind.kind())
                .orElse(plain);
    }

    private static boolean isDeprecated(Version version) {
        return version.json().path("deprecated").asBoolean(false);
    }

    /** Splits a simple JSON path such as {@code .spec.replicas} into field names. */
    private static List<String> splitJsonPath(String jsonPath) {
        String trimmed = jsonPath.startsWith(".") ? jsonPath.substring(1) : jsonPath;
        return trimmed.isEmpty() ? List.of() : List.of(trimmed.split("\\."));
    }

    private static List<String> toStrings(JsonNode list) {
        return list.values().stream().map(text -> text.asString("")).toList();
    }
}
