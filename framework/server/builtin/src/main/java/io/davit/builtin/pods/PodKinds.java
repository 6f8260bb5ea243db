package io.davit.builtin.pods;

import io.davit.builtin.kind.BuiltInKind;
import java.time.Clock;
import java.util.List;

/** Declares Pod, PodTemplate and Binding. */
public final class PodKinds {

    private PodKinds() {}

    public static List<BuiltInKind> all() {
        return List.of(
                BuiltInKind.of("v1", "Binding", "bindings")
                        .namespaced()
                        .verbs("create")
                        .withGenericStrategy(),
                BuiltInKind.of("v1", "Pod", "pods")
                        .namespaced()
                        .shortNames("po")
                        .categories("all")
                        .subresource("attach", "v1", "PodAttachOptions", "create", "get")
                        .subresource("binding", "v1", "Binding", "create")
                        .subresource("ephemeralcontainers")
                        .subresource("eviction", "policy/v1", "Eviction", "create")
                        .subresource("exec", "v1", "PodExecOptions", "create", "get")
                        .subresource("log", "v1", "Pod", "get")
                        .subresource("portforward", "v1", "PodPortForwardOptions", "create", "get")
                        .subresource("proxy", "v1", "PodProxyOptions", "create", "delete", "get", "patch", "update")
                        .subresource("resize")
                        .subresource("status")
                        .selectableFields(
                                "spec.nodeName",
                                "spec.host:spec.nodeName",
                                "spec.restartPolicy",
                                "spec.schedulerName",
                                "spec.serviceAccountName",
                                "spec.hostNetwork=false",
                                "status.phase",
                                "status.podIP",
                                "status.podIPs",
                                "status.nominatedNodeName")
                        .columns(PodColumns::forPods)
                        .returnsDeletedObject()
                        .fullMetadataChecks(1)
                        .finalizerChecks(2)
                        .withStrategy(new PodStrategy(Clock.systemUTC())),
                BuiltInKind.of("v1", "PodTemplate", "podtemplates")
                        .namespaced()
                        .columns(PodTemplateColumns::forPodTemplates)
                        .returnsDeletedObject()
                        .withStrategy(new PodTemplateStrategy()));
    }
}
