package io.davit.builtin.namespaces;

import io.davit.builtin.kind.BuiltInKind;
import io.davit.kinds.table.TablePrinters;
import java.util.List;

/** Declares Namespace and ServiceAccount. */
public final class NamespaceKinds {

    private NamespaceKinds() {}

    public static List<BuiltInKind> all() {
        return List.of(
                BuiltInKind.of("v1", "Namespace", "namespaces")
                        .shortNames("ns")
                        .verbs("create", "delete", "get", "list", "patch", "update", "watch")
                        .subresource("finalize", "v1", "Namespace", "update")
                        .subresource("status")
                        .selectableFields("status.phase")
                        .columns(NamespaceColumns::forNamespaces)
                        .returnsDeletedObject()
                        .documentsDeleteAsStatus()
                        .fullMetadataChecks(1)
                        .finalizerChecks(2)
                        .withStrategy(new NamespaceStrategy()),
                BuiltInKind.of("v1", "ServiceAccount", "serviceaccounts")
                        .namespaced()
                        .shortNames("sa")
                        .subresource("token", "authentication.k8s.io/v1", "TokenRequest", "create")
                        .columns(TablePrinters::agePrinter)
                        .returnsDeletedObject()
                        .fullMetadataChecks(1)
                        .finalizerChecks(2)
                        .withStrategy(new ServiceAccountStrategy()));
    }
}
