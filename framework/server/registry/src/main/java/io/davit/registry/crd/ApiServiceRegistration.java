package io.davit.registry.crd;

import io.davit.model.GroupVersion;
import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Body;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.Decoded;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.watchcache.ChangeNotifier;
import io.davit.registry.write.DeleteRequest;
import io.davit.registry.write.Deleter;
import io.davit.registry.write.Precondition;
import io.davit.registry.write.WriteOptions;
import io.davit.registry.write.Writer;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/**
 * Maintains an APIService for each group version that a CRD serves, whether or not the CRD's names are accepted.
 *
 * <p>Only APIServices with the label {@value #AUTOMANAGED_LABEL}{@code =true} are updated or deleted. Removing the label leaves the
 * object unmanaged.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/apiserver-aggregation/">The
 *     aggregation layer</a>
 */
final class ApiServiceRegistration {

    private static final Logger LOG = System.getLogger(ApiServiceRegistration.class.getName());
    private static final GroupVersionResource API_SERVICES_RESOURCE =
            new GroupVersionResource("apiregistration.k8s.io", "v1", "apiservices");
    private static final String AUTOMANAGED_LABEL = "kube-aggregator.kubernetes.io/automanaged";
    private static final int GROUP_PRIORITY = 1000;
    private static final int VERSION_PRIORITY = 100;

    /** The write options, which name the field manager. */
    private static final WriteOptions WRITE_OPTIONS = WriteOptions.system("kube-apiserver");

    private static final Function<ObjectNode, ObjectNode> SPEC_EXTRACTOR = object -> object.withObject("spec");

    private final ServedVersion servedVersion;
    private final Writer writer;
    private final Deleter deleter;
    private final ChangeNotifier changeSignal;

    /** {@code onChange} is called when an APIService changes. */
    ApiServiceRegistration(Catalog catalog, Writer writer, Deleter deleter, Runnable onChange) {
        ServedVersion version = catalog.find(API_SERVICES_RESOURCE);
        if (version == null) {
            throw new IllegalStateException("APIServices are not served");
        }
        this.servedVersion = version;
        this.writer = writer;
        this.deleter = deleter;
        this.changeSignal = new ChangeNotifier(version.storage().cache(), onChange);
    }

    /** Creates, updates and deletes APIServices to match the given versions. Returns true if a retry is needed. */
    boolean sync(Set<GroupVersion> versions) {
        changeSignal.acknowledgeChanges();
        Map<String, GroupVersion> missing = new HashMap<>();
        versions.forEach(version -> missing.put(apiServiceName(version), version));
        boolean retry = false;
        for (CachedObject existing : servedVersion
                .storage()
                .cache()
                .list(servedVersion.storage().prefix())
                .objects()) {
            GroupVersion desired = missing.remove(existing.name());
            if ("true".equals(existing.labels().get(AUTOMANAGED_LABEL))) {
                retry |= desired == null
                        ? writeAndReturnNeedsRetry(existing.name(), () -> delete(existing))
                        : !Json.same(existing.readMemoized(SPEC_EXTRACTOR), desiredSpec(desired))
                                && writeAndReturnNeedsRetry(existing.name(), () -> restoreSpec(existing, desired));
            }
        }
        for (GroupVersion version : missing.values()) {
            retry |= writeAndReturnNeedsRetry(apiServiceName(version), () -> create(version));
        }
        return retry;
    }

    void close() {
        changeSignal.close();
    }

    /**
     * Returns whether a write must be retried. A conflict need not be, because the winning write triggers another sync.
     */
    private static boolean writeAndReturnNeedsRetry(String name, Runnable write) {
        try {
            write.run();
            return false;
        } catch (ApiException e) {
            if (e.reason() == Reason.ALREADY_EXISTS
                    || e.reason() == Reason.NOT_FOUND
                    || e.reason() == Reason.CONFLICT) {
                return false;
            }
            LOG.log(Level.WARNING, "failed to sync the APIService " + name + ": " + e.getMessage());
            return true;
        }
    }

    private void create(GroupVersion version) {
        ObjectNode object = Json.object()
                .put("apiVersion", API_SERVICES_RESOURCE.groupVersion().toString())
                .put("kind", "APIService");
        object.putObject("metadata").put("name", apiServiceName(version));
        Meta.of(object).label(AUTOMANAGED_LABEL, "true");
        object.set("spec", desiredSpec(version));
        writer.create(resourceTarget(apiServiceName(version)), Body.of(object), WRITE_OPTIONS);
    }

    private void restoreSpec(CachedObject existing, GroupVersion version) {
        Precondition uidPrecondition = new Precondition(Meta.of(existing.tree()).uid(), "");
        writer.update(
                resourceTarget(existing.name()),
                object -> {
                    object.set("spec", desiredSpec(version));
                    return Decoded.withoutErrors(object);
                },
                uidPrecondition,
                false,
                WRITE_OPTIONS);
    }

    private void delete(CachedObject existing) {
        Precondition uidPrecondition = new Precondition(Meta.of(existing.tree()).uid(), "");
        deleter.delete(resourceTarget(existing.name()), new DeleteRequest(null, null, uidPrecondition), WRITE_OPTIONS);
    }

    private ResourceTarget resourceTarget(String name) {
        return ResourceTarget.of(servedVersion, "", name);
    }

    private static String apiServiceName(GroupVersion version) {
        return version.version() + "." + version.group();
    }

    private static ObjectNode desiredSpec(GroupVersion version) {
        return Json.object()
                .put("group", version.group())
                .put("version", version.version())
                .put("groupPriorityMinimum", GROUP_PRIORITY)
                .put("versionPriority", VERSION_PRIORITY);
    }
}
