package io.davit.builtin.nodes;

import io.davit.builtin.kind.BuiltInKind;
import java.util.List;

/** Declares Node and RuntimeClass. */
public final class NodeKinds {

    private NodeKinds() {}

    public static List<BuiltInKind> all() {
        return List.of(
                BuiltInKind.of("v1", "Node", "nodes")
                        .shortNames("no")
                        .subresource("proxy", "v1", "NodeProxyOptions", "create", "delete", "get", "patch", "update")
                        .subresource("status")
                        .selectableFields("spec.unschedulable=false")
                        .columns(NodeColumns::forNodes)
                        .fullMetadataChecks(1)
                        .finalizerChecks(2)
                        .withStrategy(new NodeStrategy()),
                BuiltInKind.of("node.k8s.io/v1", "RuntimeClass", "runtimeclasses")
                        .columns(NodeColumns::forRuntimeClasses)
                        .requiresResourceVersion()
                        .fullMetadataChecks(1)
                        .finalizerChecks(0)
                        .withStrategy(new RuntimeClassStrategy()));
    }
}
