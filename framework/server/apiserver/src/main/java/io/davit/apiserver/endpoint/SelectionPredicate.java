package io.davit.apiserver.endpoint;

import io.davit.apiserver.request.ListOptions;
import io.davit.kinds.ResourceDefinition;
import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.selector.FieldSelector;
import io.davit.model.selector.FieldSelector.Term;
import io.davit.model.selector.LabelSelector;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.watchcache.CachedObject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Matches the objects of a list or watch by namespace, label selector and field selector, like {@code
 * SelectionPredicate} in k8s.io/apiserver.
 */
public final class SelectionPredicate implements Predicate<CachedObject> {

    private final ServedVersion servedVersion;
    private final String namespace;
    private final String keyPrefix;
    private final LabelSelector labelSelector;
    private final FieldSelector fieldSelector;

    private SelectionPredicate(
            ServedVersion servedVersion, String namespace, LabelSelector labelSelector, FieldSelector fieldSelector) {
        this.servedVersion = servedVersion;
        this.namespace = namespace;
        this.keyPrefix = servedVersion.storage().keyPrefix(namespace);
        this.labelSelector = labelSelector;
        this.fieldSelector = fieldSelector;
    }

    /** Parses the selectors. An invalid label or unsupported field is a bad request. */
    public static SelectionPredicate of(ServedVersion servedVersion, String namespace, ListOptions options) {
        LabelSelector labels = LabelSelector.parse(options.labelSelector());
        FieldSelector fields = FieldSelector.parse(options.fieldSelector());
        SelectionPredicate selection = new SelectionPredicate(servedVersion, namespace, labels, fields);
        fields.terms().forEach(term -> selection.validateField(term.field()));
        return selection;
    }

    /** Narrows the selection to one name. A field selector for a different name is a bad request. */
    SelectionPredicate withName(String name) {
        if (fieldSelector.terms().stream()
                .anyMatch(term -> term.field().equals("metadata.name") && !term.matches(name))) {
            throw ApiException.badRequest("fieldSelector metadata.name doesn't match requested name");
        }
        List<Term> terms = new ArrayList<>(fieldSelector.terms());
        terms.add(new Term("metadata.name", true, name));
        return new SelectionPredicate(servedVersion, namespace, labelSelector, FieldSelector.of(terms));
    }

    /** Returns whether the selection identifies a single key, in which case the list is not paginated. */
    boolean selectsSingleObject() {
        return (!servedVersion.storage().namespaced() || !namespace.isEmpty())
                && fieldSelector.terms().stream()
                        .anyMatch(term -> term.field().equals("metadata.name") && term.equal());
    }

    /** Returns the key prefix of the selected objects. */
    public String keyPrefix() {
        return keyPrefix;
    }

    public boolean hasSelector() {
        return !labelSelector.isEverything() || !fieldSelector.isEverything();
    }

    @Override
    public boolean test(CachedObject object) {
        return (labelSelector.isEverything() || labelSelector.matches(object.labels()))
                && (fieldSelector.isEverything() || matchesFields(object));
    }

    private boolean matchesFields(CachedObject object) {
        return fieldSelector.matches(field -> switch (field) {
            case "metadata.name" -> object.name();
            case "metadata.namespace" -> servedVersion.storage().namespaceOf(object.key());
            default -> servedVersion.selectableFields(object).getOrDefault(field, "");
        });
    }

    private void validateField(String field) {
        ResourceDefinition definition = servedVersion.definition();
        boolean hasCustomFields =
                definition.isCustomResource() || !servedVersion.fields().all().isEmpty();
        boolean namespace =
                field.equals("metadata.namespace") && (servedVersion.storage().namespaced() || !hasCustomFields);
        if (field.equals("metadata.name") || namespace || servedVersion.fields().contains(field)) {
            return;
        }
        if (!hasCustomFields) {
            throw ApiException.badRequest(Json.quote(field)
                    + " is not a known field selector: only \"metadata.name\", \"metadata.namespace\"");
        }
        GroupVersionKind kind = definition.kind();
        throw ApiException.badRequest(
                switch (definition.isCustomResource() ? "" : kind.kind()) {
                    case "Job" -> "field label " + Json.quote(field) + " not supported for Job";
                    case "ResourceSlice" ->
                        "field label not supported for " + kind.apiVersion() + ", Kind=ResourceSlice: " + field;
                    default -> "field label not supported: " + field;
                });
    }
}
