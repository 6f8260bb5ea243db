package io.davit.apiserver.published;

import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.registry.Registry;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Body;
import io.davit.registry.resource.Decoded;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.write.DeleteRequest;
import io.davit.registry.write.Precondition;
import io.davit.registry.write.WriteOptions;
import java.util.function.UnaryOperator;
import tools.jackson.databind.node.ObjectNode;

/** An object that the server keeps up to date. */
public final class ServerManagedObject {

    private static final String FIELD_MANAGER = "kube-apiserver";

    private final Registry registry;
    private final ResourceTarget target;
    private final WriteOptions options;

    public ServerManagedObject(Registry registry, GroupVersionResource resource, String namespace, String name) {
        this(
                registry,
                ResourceTarget.of(registry.catalog().require(resource), namespace, name),
                WriteOptions.system(FIELD_MANAGER));
    }

    public ServerManagedObject(Registry registry, ResourceTarget target, WriteOptions options) {
        this.registry = registry;
        this.target = target;
        this.options = options;
    }

    /** Creates or updates the object. Skips the write if nothing changes. */
    public void createOrUpdate(UnaryOperator<ObjectNode> mutator) {
        CachedObject existing = target.servedVersion().storage().cache().get(target.key());
        if (existing == null ? !tryCreate(mutator) : !isUpToDate(existing, mutator)) {
            update(mutator);
        }
    }

    /** Even a no-op write passes admission, which would make startup wait for all policies to compile. */
    private boolean isUpToDate(CachedObject existing, UnaryOperator<ObjectNode> mutator) {
        ObjectNode tree = existing.tree();
        return !target.servedVersion().storage().store().isShared() && Json.same(mutator.apply(tree.deepCopy()), tree);
    }

    /** Returns false if another server on the same store created it first. */
    private boolean tryCreate(UnaryOperator<ObjectNode> mutator) {
        ObjectNode created = Json.object();
        created.putObject("metadata").put("name", target.name());
        try {
            registry.writer().create(target, Body.of(mutator.apply(created)), options);
            return true;
        } catch (ApiException e) {
            if (e.reason() != Reason.ALREADY_EXISTS) {
                throw e;
            }
            registry.catchUp();
            return false;
        }
    }

    /** Updates an existing object. */
    void update(UnaryOperator<ObjectNode> mutator) {
        registry.writer()
                .update(
                        target,
                        existing -> Decoded.withoutErrors(mutator.apply(existing.deepCopy())),
                        Precondition.NONE,
                        false,
                        options);
    }

    public void delete() {
        if (target.servedVersion().storage().cache().get(target.key()) == null) {
            return;
        }
        try {
            registry.deleter().delete(target, DeleteRequest.DEFAULT, options);
        } catch (ApiException e) {
            if (e.reason() != Reason.NOT_FOUND) {
                throw e;
            }
        }
    }
}
