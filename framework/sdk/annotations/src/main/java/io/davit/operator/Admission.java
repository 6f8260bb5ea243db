package io.davit.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.authentication.UserInfo;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The admission request for a write, which a {@link Check} method may take as its second parameter. Such a method is
 * called only during admission, not before a reconciliation.
 *
 * <p>If the {@link Operator} of a custom resource has such a check, the API server rejects edits while it cannot call the
 * webhook. For a built-in kind it admits them, so put a rule that must always hold in a {@link Webhook} with {@code
 * failurePolicy = Fail}.
 */
public final class Admission<T extends HasMetadata> {

    /** What a request does with the object. */
    public enum Operation {
        CREATE,
        UPDATE,
        DELETE
    }

    private final Operation operation;
    private final @Nullable T oldObject;
    private final UserInfo user;
    private final boolean dryRun;
    private final List<String> warnings = new ArrayList<>();
    private final Map<String, String> auditAnnotations = new LinkedHashMap<>();
    private boolean dependsOnUser;

    /**
     * @param oldObject the object before the write, or null for a create request
     */
    public Admission(@Nullable T oldObject, UserInfo user, boolean dryRun) {
        this(oldObject == null ? Operation.CREATE : Operation.UPDATE, oldObject, user, dryRun);
    }

    public Admission(Operation operation, @Nullable T oldObject, UserInfo user, boolean dryRun) {
        this.operation = operation;
        this.oldObject = oldObject;
        this.user = user;
        this.dryRun = dryRun;
    }

    /** Returns the stored object ({@code oldObject}), or empty for a create request. */
    public Optional<T> old() {
        return Optional.ofNullable(oldObject);
    }

    public Operation operation() {
        return operation;
    }

    /** Returns the user who sent the request. A check that calls this method makes no exception for existing objects. */
    public UserInfo user() {
        dependsOnUser = true;
        return user;
    }

    /** Returns whether {@link #user} has been called. */
    public boolean dependsOnUser() {
        return dependsOnUser;
    }

    /** Returns whether the request is a dry run, in which case the method must have no side effects. */
    public boolean isDryRun() {
        return dryRun;
    }

    /** Adds a warning for the user's client to display, whether or not the request is admitted. */
    public void warn(String message) {
        warnings.add(message);
    }

    /** Adds an annotation to the API server's audit event. The key is prefixed with the webhook's name. */
    public void audit(String key, String value) {
        auditAnnotations.put(key, value);
    }

    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    public Map<String, String> auditAnnotations() {
        return Map.copyOf(auditAnnotations);
    }
}
