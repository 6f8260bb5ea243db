package io.davit.patch.managed;

import io.davit.model.error.ApiException;
import io.davit.model.error.Cause;
import io.davit.model.error.Details;
import io.davit.model.error.Reason;
import io.davit.patch.fields.FieldSet;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Thrown if an apply would change fields that other managers own. */
final class ApplyConflictException extends Exception {

    private static final long serialVersionUID = 1L;

    private final transient SortedMap<Manager.Id, Manager> conflictsByManager;

    /**
     * @param conflictsByManager the other managers, each with its conflicting fields
     */
    ApplyConflictException(SortedMap<Manager.Id, Manager> conflictsByManager) {
        super("apply conflicts", null, false, false);
        this.conflictsByManager = conflictsByManager;
    }

    /** Returns the conflicts without the allowed fields, or null if none remain. */
    @Nullable
    ApplyConflictException excludingFields(FieldSet allowed) {
        TreeMap<Manager.Id, Manager> left = new TreeMap<>();
        conflictsByManager.forEach((id, owner) -> {
            FieldSet fields = owner.fields().difference(allowed);
            if (!fields.isEmpty()) {
                left.put(id, owner.withFields(fields));
            }
        });
        return left.isEmpty() ? null : new ApplyConflictException(left);
    }

    /** Returns the 409 error, with one cause per field and owner. */
    ApiException toApiException() {
        List<Cause> causes = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        for (Manager owner : conflictsByManager.values()) {
            lines.add("conflicts with " + owner.describe() + ":");
            for (String path : owner.fields().paths()) {
                causes.add(new Cause("FieldManagerConflict", "conflict with " + owner.describe(), path));
                lines.add("- " + path);
            }
        }
        String message = causes.size() == 1
                ? "Apply failed with 1 conflict: " + causes.getFirst().message() + ": "
                        + causes.getFirst().field()
                : "Apply failed with " + causes.size() + " conflicts: " + String.join("\n", lines);
        return new ApiException(Reason.CONFLICT, message, Details.NONE.withCauses(causes));
    }
}
