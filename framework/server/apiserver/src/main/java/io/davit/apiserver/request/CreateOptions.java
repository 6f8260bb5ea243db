package io.davit.apiserver.request;

import io.davit.model.error.FieldErrors;
import io.davit.registry.write.FieldValidation;

/** The options of a create request. {@code fieldManager} is empty if unset. */
public record CreateOptions(boolean dryRun, String fieldManager, FieldValidation fieldValidation) {

    /** Reads and validates the options of a request. */
    public static CreateOptions parse(Query query) {
        FieldErrors errors = new FieldErrors();
        OptionsValidation.checkFieldManager(query.firstValue("fieldManager"), errors);
        OptionsValidation.checkDryRun(query.allValues("dryRun"), errors);
        OptionsValidation.checkFieldValidation(query.firstValue("fieldValidation"), errors);
        OptionsValidation.throwIfInvalid("CreateOptions", errors);
        return new CreateOptions(
                query.has("dryRun"),
                query.firstValue("fieldManager"),
                FieldValidation.of(query.firstValue("fieldValidation")));
    }
}
