package io.davit.registry.admission.quota;

import io.davit.model.GroupVersionResource;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.Decoded;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.write.Precondition;
import io.davit.registry.write.WriteOptions;
import io.davit.registry.write.Writer;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes quota status as the system user.
 *
 * @param writer supplied lazily, because the writer depends on the admission chain that contains this class
 */
public record StoredQuotaStatusWriter(Catalog catalog, Supplier<Writer> writer) implements QuotaStatusWriter {

    @Override
    public void updateUsage(String namespace, String name, UsageUpdater used) {
        ServedVersion quotas = catalog.require(new GroupVersionResource("", "v1", "resourcequotas"));
        writer.get()
                .update(
                        new ResourceTarget(quotas, namespace, name, "status"),
                        existing -> {
                            ObjectNode counted = existing.deepCopy();
                            counted.withObjectProperty("status")
                                    .set("used", used.apply(existing).toJson());
                            return Decoded.withoutErrors(counted);
                        },
                        Precondition.NONE,
                        false,
                        WriteOptions.system());
    }
}
