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
 * The request that wants to write an object, for a {@link Check} method that takes it beside the object. Such a method is called when the API server
 * asks, and not before a reconcile, when nobody writes.
 *
 * <p>So an {@link Operator}'s rule of this kind does not hold while the API server cannot ask. One that always must belongs in a {@link Webhook} with
 * {@code failurePolicy = Fail}.
 */
public final class Admission<T extends HasMetadata> {

    private final @Nullable T old;
    private final UserInfo user;
    private final boolean dryRun;
    private final List<String> warnings = new ArrayList<>();
    private final Map<String, String> auditAnnotations = new LinkedHashMap<>();

    /** @param old the object before the write; null when it is made */
    public Admission(@Nullable T old, UserInfo user, boolean dryRun) {
        this.old = old;
        this.user = user;
        this.dryRun = dryRun;
    }

    /** The object as it is stored; empty when it is made. */
    public Optional<T> old() {
        return Optional.ofNullable(old);
    }

    /** Who writes. */
    public UserInfo user() {
        return user;
    }

    /** Whether nothing will be stored, so that nothing may be done outside either. */
    public boolean isDryRun() {
        return dryRun;
    }

    /** Has the user's client show this, whether or not the object is admitted. */
    public void warn(String message) {
        warnings.add(message);
    }

    /** Notes this in the API server's audit log, under the webhook's name and this key. */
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
