package io.davit.apiserver.request;

import io.davit.model.error.FieldErrors;
import io.davit.registry.write.FieldValidation;

/** The options of a create request. {@code fieldManager} is empty if unset. */
public record CreateOptions(boolean dryRun, String fieldManager, FieldValidation fieldValidation) {

    /** Reads and validates the options of a request. */
    public static CreateOptions parse(Query query) {
        FieldErrors errors = new FieldErrors();
        InvalidOptions.checkFieldManager(query.first("fieldManager"), errors);
        InvalidOptions.checkDryRun(query.all("dryRun"), errors);
        InvalidOptions.checkFieldValidation(query.first("fieldValidation"), errors);
        InvalidOptions.refuse("CreateOptions", errors);
        return new CreateOptions(
                query.has("dryRun"), query.first("fieldManager"), FieldValidation.of(query.first("fieldValidation")));
    }
}
