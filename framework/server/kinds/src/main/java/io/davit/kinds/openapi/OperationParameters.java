package io.davit.kinds.openapi;

import io.davit.kinds.openapi.Operation.Parameter;
import io.davit.kinds.type.Descriptions;
import io.davit.kinds.type.Field;
import io.davit.kinds.type.StructType;
import io.davit.kinds.type.TypeTable;
import io.davit.model.GroupVersionKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Derives the query parameters of operations from their options types, such as {@code ListOptions}. */
final class OperationParameters {

    static final Parameter PRETTY_PARAMETER =
            Parameter.query("pretty", "string", StaticDescriptions.PRETTY_DESCRIPTION);
    static final List<Parameter> WRITE_PARAMETERS =
            optionsParameters("CreateOptions", "dryRun", "fieldManager", "fieldValidation");
    static final List<Parameter> PATCH_PARAMETERS =
            optionsParameters("PatchOptions", "dryRun", "fieldManager", "fieldValidation", "force");
    static final List<Parameter> DELETE_PARAMETERS = optionsParameters(
            "DeleteOptions",
            "dryRun",
            "gracePeriodSeconds",
            "ignoreStoreReadErrorWithClusterBreakingPotential",
            "orphanDependents",
            "propagationPolicy");
    static final List<Parameter> LIST_PARAMETERS = optionsParameters(
            "ListOptions",
            "allowWatchBookmarks",
            "continue",
            "fieldSelector",
            "labelSelector",
            "limit",
            "resourceVersion",
            "resourceVersionMatch",
            "sendInitialEvents",
            "shardSelector",
            "timeoutSeconds",
            "watch");

    static final List<Parameter> DELETE_COLLECTION_PARAMETERS = concat(
            DELETE_PARAMETERS,
            LIST_PARAMETERS.stream()
                    .filter(parameter -> !Set.of("watch", "allowWatchBookmarks").contains(parameter.name()))
                    .toList());
    static final List<Parameter> CUSTOM_RESOURCE_GET_PARAMETERS = optionsParameters("ListOptions", "resourceVersion");

    private OperationParameters() {}

    /** Returns the fields of an options kind that can be query parameters. */
    static List<Parameter> queryParametersOf(GroupVersionKind options) {
        StructType type = TypeTable.get().findByKind(options);
        if (type == null) {
            return List.of();
        }
        return queryParametersOf(type, field -> !field.equals("kind") && !field.equals("apiVersion"));
    }

    /** Returns the named fields of a common options kind as parameters. */
    private static List<Parameter> optionsParameters(String kind, String... fields) {
        return queryParametersOf(TypeTable.get().requireMetaStruct(kind), List.of(fields)::contains);
    }

    private static List<Parameter> queryParametersOf(StructType type, Predicate<String> filter) {
        Descriptions.Description descriptions = Descriptions.get().forDefinition(type.name());
        List<Parameter> parameters = new ArrayList<>();
        for (Field field : type.fields()) {
            if (filter.test(field.name())) {
                QueryParameterTypes.parameterType(field.type())
                        .ifPresent(parameterType -> parameters.add(
                                Parameter.query(field.name(), parameterType, descriptions.field(field.name()))));
            }
        }
        return parameters;
    }

    static List<Parameter> concat(List<Parameter> base, List<Parameter> more) {
        List<Parameter> all = new ArrayList<>(base);
        all.addAll(more);
        return all;
    }

    static List<Parameter> concat(List<Parameter> base, Parameter more) {
        return concat(base, List.of(more));
    }
}
