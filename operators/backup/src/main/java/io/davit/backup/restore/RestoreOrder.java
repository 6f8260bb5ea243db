package io.davit.backup.restore;

import io.davit.backup.content.ExtensionResources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Defines the order within a {@linkplain RestoreStage stage}, in which resources follow their dependencies.
 *
 * <p>Pods precede the ReplicaSets that adopt them, which precede Deployments. Resources that reject or mutate requests
 * come last.
 */
final class RestoreOrder {

    static final int CRD_STEP = 0;
    static final int NAMESPACE_STEP = 1;

    /** The step of all built-in resources that no other step lists. */
    private static final int OTHER_BUILT_IN_STEP = 12;

    /** The last step before pods. Afterwards, pods lack only their data. */
    static final int LAST_STEP_BEFORE_PODS = 13;

    /** The step of the resources that limit or reject requests, other than webhooks. */
    static final int POLICY_STEP = 19;

    static final int WEBHOOK_STEP = 20;

    private static final List<Set<String>> RESOURCES_BY_STEP = List.of(
            Set.of("customresourcedefinitions.apiextensions.k8s.io"),
            Set.of("namespaces"),
            Set.of(
                    "storageclasses.storage.k8s.io",
                    "csidrivers.storage.k8s.io",
                    "volumeattributesclasses.storage.k8s.io",
                    "volumesnapshotclasses.snapshot.storage.k8s.io",
                    "priorityclasses.scheduling.k8s.io",
                    "runtimeclasses.node.k8s.io",
                    "ingressclasses.networking.k8s.io",
                    "deviceclasses.resource.k8s.io"),
            Set.of("volumesnapshotcontents.snapshot.storage.k8s.io"),
            Set.of("persistentvolumes", "volumesnapshots.snapshot.storage.k8s.io"),
            Set.of("persistentvolumeclaims"),
            Set.of("roles.rbac.authorization.k8s.io", "clusterroles.rbac.authorization.k8s.io"),
            Set.of("serviceaccounts"),
            Set.of("rolebindings.rbac.authorization.k8s.io", "clusterrolebindings.rbac.authorization.k8s.io"),
            Set.of("secrets"),
            Set.of("configmaps"),
            Set.of("limitranges"),
            Set.of(),
            Set.of("services", "endpoints", "endpointslices.discovery.k8s.io"),
            Set.of("pods"),
            Set.of("replicasets.apps", "controllerrevisions.apps"),
            Set.of(
                    "deployments.apps",
                    "statefulsets.apps",
                    "daemonsets.apps",
                    "replicationcontrollers",
                    "jobs.batch",
                    "cronjobs.batch"),
            // Custom resources.
            Set.of(),
            Set.of("horizontalpodautoscalers.autoscaling"),
            Set.of(
                    "resourcequotas",
                    "apiservices.apiregistration.k8s.io",
                    "mutatingadmissionpolicies.admissionregistration.k8s.io",
                    "mutatingadmissionpolicybindings.admissionregistration.k8s.io",
                    "validatingadmissionpolicies.admissionregistration.k8s.io",
                    "validatingadmissionpolicybindings.admissionregistration.k8s.io"),
            Set.of(
                    "mutatingwebhookconfigurations.admissionregistration.k8s.io",
                    "validatingwebhookconfigurations.admissionregistration.k8s.io"));

    private static final int CUSTOM_RESOURCE_STEP = 17;

    private static final Map<String, Integer> STEP_BY_RESOURCE = new HashMap<>();

    static {
        for (int step = 0; step < RESOURCES_BY_STEP.size(); step++) {
            for (String resource : RESOURCES_BY_STEP.get(step)) {
                STEP_BY_RESOURCE.put(resource, step);
            }
        }
    }

    private RestoreOrder() {}

    /** @param resource such as {@code deployments.apps} */
    static int stepOf(String resource) {
        return STEP_BY_RESOURCE.getOrDefault(
                resource, ExtensionResources.isExtension(resource) ? CUSTOM_RESOURCE_STEP : OTHER_BUILT_IN_STEP);
    }
}
