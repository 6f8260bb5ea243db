package io.davit.apiserver.request;

import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.registry.write.FieldValidation;

/**
 * The options of a patch request. {@code fieldManager} is empty if unset; {@code force} applies only to server-side
 * apply.
 */
public record PatchOptions(boolean dryRun, boolean force, String fieldManager, FieldValidation fieldValidation) {

    /** Reads and validates the options of a request; {@code apply} says whether the patch is a server-side apply. */
    public static PatchOptions parse(Query query, boolean apply) {
        String manager = query.firstValue("fieldManager");
        FieldErrors errors = new FieldErrors();
        if (apply && manager.isEmpty()) {
            errors.required(FieldPath.of("fieldManager"), "is required for apply patch");
        }
        if (!apply && query.has("force")) {
            errors.forbidden(FieldPath.of("force"), "may not be specified for non-apply patch");
        }
        OptionsValidation.checkFieldManager(manager, errors);
        OptionsValidation.checkDryRun(query.allValues("dryRun"), errors);
        OptionsValidation.checkFieldValidation(query.firstValue("fieldValidation"), errors);
        OptionsValidation.throwIfInvalid("PatchOptions", errors);
        return new PatchOptions(
                query.has("dryRun"),
                query.booleanValue("force"),
                manager,
                FieldValidation.of(query.firstValue("fieldValidation")));
    }
}
