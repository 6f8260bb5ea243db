package io.davit.registry.crd;

import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.meta.Meta;
import io.davit.registry.admission.AdmissionPlugin;
import io.davit.registry.admission.Attributes;
import io.davit.registry.admission.Operation;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.StoredResource;
import io.davit.registry.watchcache.CachedObject;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;

/** Rejects creating custom resources while their CRD is terminating. */
public final class TerminatingCrdAdmission implements AdmissionPlugin {

    private static final GroupVersionResource CRDS_RESOURCE =
            new GroupVersionResource("apiextensions.k8s.io", "v1", "customresourcedefinitions");

    private final StoredResource crdStorage;

    /** Cached per CRD revision, because CRDs are too large to parse for each create. */
    private final Map<CachedObject, Boolean> terminatingByCrd = Collections.synchronizedMap(new WeakHashMap<>());

    public TerminatingCrdAdmission(Catalog catalog) {
        ServedVersion servedVersion = catalog.find(CRDS_RESOURCE);
        if (servedVersion == null) {
            throw new IllegalStateException("CustomResourceDefinitions are not served");
        }
        this.crdStorage = servedVersion.storage();
    }

    @Override
    public String name() {
        return "CustomResourceDefinitionTerminating";
    }

    @Override
    public boolean isOptional() {
        return false;
    }

    @Override
    public void admit(Attributes attributes) {
        ServedVersion servedVersion = attributes.target().servedVersion();
        if (attributes.operation() != Operation.CREATE
                || !servedVersion.definition().isCustomResource()) {
            return;
        }
        CachedObject crd = crdStorage
                .cache()
                .get(crdStorage.key("", servedVersion.groupResource().toString()));
        if (crd != null && terminatingByCrd.computeIfAbsent(crd, TerminatingCrdAdmission::isTerminating)) {
            throw ApiException.forbidden(
                    servedVersion.groupResource(),
                    attributes.target().name(),
                    "create not allowed while custom resource definition is terminating");
        }
    }

    private static boolean isTerminating(CachedObject crd) {
        return Meta.of(crd.tree()).isTerminating();
    }
}
