package io.davit.builtin.apiextensions;

import io.davit.builtin.kind.BuiltInKind;
import java.util.List;

/** Declares CustomResourceDefinition. Its strategy is in the registry module. */
public final class CrdKinds {

    private CrdKinds() {}

    public static List<BuiltInKind> all() {
        return List.of(
                BuiltInKind.of("apiextensions.k8s.io/v1", "CustomResourceDefinition", "customresourcedefinitions")
                        .shortNames("crd", "crds")
                        .categories("api-extensions")
                        .subresource("status")
                        .requiresResourceVersion()
                        .storageVersionHashOf("apiextensions.k8s.io/v1beta1")
                        .withGenericStrategy());
    }
}
