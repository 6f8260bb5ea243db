package io.davit.operator.runtime.apply;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A desired object in comparison with the cached one. Computing it sends no request. */
public final class ApplyPlan<T extends HasMetadata> {
    final DesiredObject<T> desired;
    final Manifest manifest;
    final @Nullable T live;
    private final boolean update;
    private final boolean upToDate;

    ApplyPlan(DesiredObject<T> desired, Manifest manifest, @Nullable T live, boolean update, boolean upToDate) {
        this.update = update;
        this.desired = desired;
        this.manifest = manifest;
        this.live = live;
        this.upToDate = upToDate;
    }

    public Optional<T> live() {
        return Optional.ofNullable(live);
    }

    /** Returns whether the live object belongs to the resource and needs no write. */
    public boolean isUpToDate() {
        return upToDate;
    }

    /** Returns whether there is a live object that belongs to the resource and is not being deleted. */
    public boolean isUpdate() {
        return update;
    }
}
