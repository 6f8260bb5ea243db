package io.davit.builtin.flowcontrol;

import io.davit.builtin.kind.BuiltInKind;
import java.util.List;

/** Declares FlowSchema and PriorityLevelConfiguration. */
public final class FlowControlKinds {

    private FlowControlKinds() {}

    public static List<BuiltInKind> all() {
        return List.of(
                BuiltInKind.of("flowcontrol.apiserver.k8s.io/v1", "FlowSchema", "flowschemas")
                        .subresource("status")
                        .columns(FlowControlColumns::forFlowSchemas)
                        .immutabilityChecks(1)
                        .fullMetadataChecks(1)
                        .withStrategy(new FlowSchemaStrategy()),
                BuiltInKind.of(
                                "flowcontrol.apiserver.k8s.io/v1",
                                "PriorityLevelConfiguration",
                                "prioritylevelconfigurations")
                        .subresource("status")
                        .columns(FlowControlColumns::forPriorityLevels)
                        .immutabilityChecks(1)
                        .fullMetadataChecks(1)
                        .withStrategy(new PriorityLevelStrategy()));
    }
}
