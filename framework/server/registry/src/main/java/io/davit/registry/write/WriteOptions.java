package io.davit.registry.write;

import io.davit.model.json.Json;
import io.davit.registry.admission.Attributes;
import io.davit.registry.admission.Operation;
import io.davit.registry.admission.ReinvocationContext;
import io.davit.registry.request.Caller;
import io.davit.registry.request.Deadline;
import io.davit.registry.request.ResourceTarget;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The options and context of a write.
 *
 * @param fieldManager the field manager; empty for none
 * @param dryRun whether to run every step except storing
 * @param rawOptions the options as sent, for admission
 * @param warn receives warnings for the client
 * @param annotate receives audit annotations
 * @param deadline the time after which nothing is stored
 */
public record WriteOptions(
        boolean dryRun,
        FieldValidation fieldValidation,
        String fieldManager,
        Caller caller,
        ObjectNode rawOptions,
        Consumer<String> warn,
        BiConsumer<String, String> annotate,
        Deadline deadline) {

    private static final String META_API_VERSION = "meta.k8s.io/v1";

    /** Creates options without a deadline. */
    public WriteOptions(
            boolean dryRun,
            FieldValidation fieldValidation,
            String fieldManager,
            Caller caller,
            ObjectNode rawOptions,
            Consumer<String> warn,
            BiConsumer<String, String> annotate) {
        this(dryRun, fieldValidation, fieldManager, caller, rawOptions, warn, annotate, Deadline.NONE);
    }

    /** Creates options for an unaudited request. Admission sees only the options given here. */
    public WriteOptions(
            boolean dryRun,
            FieldValidation fieldValidation,
            String fieldManager,
            Caller caller,
            Consumer<String> warn) {
        this(dryRun, fieldValidation, fieldManager, caller, toJson(dryRun), warn, (key, value) -> {});
    }

    private static ObjectNode toJson(boolean dryRun) {
        ObjectNode json = Json.object();
        if (dryRun) {
            json.putArray("dryRun").add("All");
        }
        return json;
    }

    /** Returns the options for an internal write. */
    public static WriteOptions system() {
        return system("");
    }

    /** Returns the options for an internal write with a field manager. */
    public static WriteOptions system(String fieldManager) {
        return new WriteOptions(false, FieldValidation.IGNORE, fieldManager, Caller.SYSTEM, warning -> {});
    }

    /** Returns a copy without a field manager. */
    public WriteOptions withoutFieldManager() {
        return new WriteOptions(dryRun, fieldValidation, "", caller, rawOptions, warn, annotate, deadline);
    }

    /** Returns a copy with the given dry-run setting. */
    public WriteOptions dryRun(boolean enabled) {
        return new WriteOptions(enabled, fieldValidation, fieldManager, caller, rawOptions, warn, annotate, deadline);
    }

    /** Returns the admission attributes of the write. */
    public Attributes attributes(
            Operation operation, ResourceTarget target, @Nullable ObjectNode object, @Nullable ObjectNode old) {
        return attributes(operation, target, target.name(), object, old);
    }

    /** Returns the admission attributes of the write, with the name from the request. */
    Attributes attributes(
            Operation operation,
            ResourceTarget target,
            String name,
            @Nullable ObjectNode object,
            @Nullable ObjectNode old) {
        return new Attributes(
                operation,
                target,
                name,
                object,
                old,
                caller,
                dryRun,
                optionsObjectFor(operation),
                new ReinvocationContext(),
                warn,
                annotate,
                deadline);
    }

    private ObjectNode optionsObjectFor(Operation operation) {
        String kind = switch (operation) {
            case CREATE -> "CreateOptions";
            case UPDATE -> "UpdateOptions";
            case DELETE -> "DeleteOptions";
            case CONNECT -> "";
        };
        if (kind.isEmpty()) {
            return Json.object();
        }
        ObjectNode options = Json.object().put("kind", kind).put("apiVersion", META_API_VERSION);
        options.setAll(rawOptions);
        return options;
    }
}
