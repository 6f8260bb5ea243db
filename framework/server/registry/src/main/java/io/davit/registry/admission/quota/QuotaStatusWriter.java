package io.davit.registry.admission.quota;

import io.davit.quota.ResourceList;
import tools.jackson.databind.node.ObjectNode;

/** Writes the usage in a ResourceQuota's status. */
@FunctionalInterface
public interface QuotaStatusWriter {

    /**
     * Sets {@code status.used} to the function's result for the current quota, retrying on conflict.
     *
     * @throws io.davit.model.error.ApiException {@code NotFound} if the quota does not exist, or whatever the function
     *     throws
     */
    void updateUsage(String namespace, String name, UsageUpdater updater);

    /** Computes the new usage. */
    @FunctionalInterface
    interface UsageUpdater {

        ResourceList apply(ObjectNode existing);
    }
}
