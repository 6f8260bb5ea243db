package io.davit.admission.verdict;

import io.davit.admission.builtin.AdmissionTarget;
import io.davit.admission.manifest.Manifest;
import io.davit.model.GroupVersionKind;
import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.policy.MatchedVersion;
import io.davit.policy.PolicyRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds the workloads that control an object. Anyone can write an owner reference, so it counts only if the stored owner
 * has its UID. It is verified only in a request by the owner's controller, or for a Job that the CronJob would create too.
 */
public final class WorkloadOwnerResolver {

    /** The user of a controller manager that does not use a service account for each controller. */
    private static final String CONTROLLER_MANAGER_USER = "system:kube-controller-manager";

    private static final Map<String, Controller> CONTROLLERS_BY_OWNER_KIND = Map.of(
            "CronJob", new Controller(Workload.CRONJOBS, "Job", "cronjob-controller"),
            "DaemonSet", new Controller(Workload.DAEMONSETS, "Pod", "daemon-set-controller"),
            "Deployment", new Controller(Workload.DEPLOYMENTS, "ReplicaSet", "deployment-controller"),
            "Job", new Controller(Workload.JOBS, "Pod", "job-controller"),
            "ReplicaSet", new Controller(Workload.REPLICASETS, "Pod", "replicaset-controller"),
            "ReplicationController", new Controller(Workload.REPLICATIONCONTROLLERS, "Pod", "replication-controller"),
            "StatefulSet", new Controller(Workload.STATEFULSETS, "Pod", "statefulset-controller"));

    private static final GroupVersionResource CRDS =
            new GroupVersionResource("apiextensions.k8s.io", "v1", "customresourcedefinitions");

    /** Finds no owners. */
    public static final WorkloadOwnerResolver NONE = new WorkloadOwnerResolver((_, _, _) -> Optional.empty(), true);

    private final WorkloadReader source;
    private final boolean verifiesControllerUser;

    /** Reads stored workloads and CRDs. */
    public interface WorkloadReader {
        Optional<ObjectNode> get(GroupVersionResource resource, String namespace, String name);
    }

    private record Controller(Workload workload, String createdKind, String serviceAccount) {

        boolean matchesUser(String user) {
            return user.equals(CONTROLLER_MANAGER_USER)
                    || user.equals("system:serviceaccount:kube-system:" + serviceAccount);
        }
    }

    /**
     * A stored workload.
     *
     * @param hasCurrentPodSpec false for a pod's Deployment or CronJob whose pod spec is not that of the pod's ReplicaSet or Job. That
     *     is either an earlier revision, or has a forged owner reference.
     * @param isVerified false if a user updates a pod that only looks as if the controller had created it
     */
    record Owner(Workload workload, ObjectNode object, boolean hasCurrentPodSpec, boolean isVerified) {

        MatchedVersion version() {
            return new MatchedVersion(workload.resource(), Manifest.kindOf(object));
        }

        /** Returns the request that would create the workload, by the user of another. */
        PolicyRequest createRequest(PolicyRequest request) {
            return new ForwardingRequest(new RequestView(request, version(), object, null)) {
                @Override
                public String name() {
                    return Meta.of(object).name();
                }
            };
        }

        private JsonNode podSpec() {
            return object.at(workload.templatePointer()).path("spec");
        }
    }

    private WorkloadOwnerResolver(WorkloadReader source, boolean verifiesControllerUser) {
        this.source = source;
        this.verifiesControllerUser = verifiesControllerUser;
    }

    public static WorkloadOwnerResolver forAdmission(WorkloadReader source) {
        return new WorkloadOwnerResolver(source, true);
    }

    /** A scan cannot know who wrote an object, so it relies on the name, which no later update can change. */
    public static WorkloadOwnerResolver forScan(WorkloadReader source) {
        return new WorkloadOwnerResolver(source, false);
    }

    /** Returns the controller of the request's object, followed by its own. */
    List<Owner> resolveOwnerChain(PolicyRequest request) {
        Optional<Owner> parent = findDirectOwner(request);
        if (parent.isEmpty()) {
            return List.of();
        }
        Owner direct = parent.get();
        return findController(direct.object(), request.namespace(), any -> true)
                .map(top -> List.of(
                        direct,
                        new Owner(
                                top.workload(),
                                top.object(),
                                top.podSpec().equals(direct.podSpec()),
                                direct.isVerified())))
                .orElse(List.of(direct));
    }

    private Optional<Owner> findDirectOwner(PolicyRequest request) {
        ObjectNode object = Objects.requireNonNullElseGet(request.object(request.requestVersion()), Json::object);
        String user = request.userInfo().path("username").asString("");
        String namespace = request.namespace();
        return findController(object, namespace, each -> !verifiesControllerUser || each.matchesUser(user))
                .filter(owner -> verifiesControllerUser || ControlledObjects.isNamedAfter(object, owner.object()))
                .or(() -> findController(object, namespace, each -> each.workload() == Workload.CRONJOBS)
                        .filter(cronJob -> ControlledObjects.isRunOf(object, cronJob.object())))
                .or(() -> findOwnerOfUpdatedPod(request));
    }

    private Optional<Owner> findOwnerOfUpdatedPod(PolicyRequest request) {
        ObjectNode old = request.oldObject(request.requestVersion());
        if (old == null
                || !request.operation().equals("UPDATE")
                || !request.requestVersion().equals(Workload.POD_VERSION)) {
            return Optional.empty();
        }
        return findController(old, request.namespace(), any -> true)
                .filter(owner -> ControlledObjects.isPodOf(old, owner.object()))
                .map(owner -> new Owner(owner.workload(), owner.object(), true, false));
    }

    /** Returns a request with the kind of a subresource's parent, and for a workload also with its labels. */
    PolicyRequest resolveParent(PolicyRequest request) {
        GroupVersionResource resource = request.requestVersion().resource();
        GroupVersionKind kind =
                findKind(resource).orElse(request.requestVersion().kind());
        if (kind.equals(request.requestVersion().kind())) {
            return request;
        }
        ObjectNode parent = Workload.of(request)
                .flatMap(_ -> source.get(resource, request.namespace(), request.name()))
                .orElseGet(Json::object);
        return new RequestView(request, new MatchedVersion(resource, kind), parent, null);
    }

    private Optional<GroupVersionKind> findKind(GroupVersionResource resource) {
        return AdmissionTarget.findBuiltInKind(resource)
                .or(() -> source.get(CRDS, "", resource.resource() + "." + resource.group())
                        .map(crd -> resource.groupVersion()
                                .kind(crd.at("/spec/names/kind").asString(""))));
    }

    private Optional<Owner> findController(ObjectNode object, String namespace, Predicate<Controller> trusted) {
        for (JsonNode reference : object.at("/metadata/ownerReferences")) {
            Controller controller =
                    CONTROLLERS_BY_OWNER_KIND.get(reference.path("kind").asString(""));
            if (controller != null
                    && reference.path("controller").asBoolean(false)
                    && controller.createdKind().equals(object.path("kind").asString(""))
                    && trusted.test(controller)) {
                return source.get(
                                controller.workload().resource(),
                                namespace,
                                reference.path("name").asString(""))
                        .filter(owner -> Meta.of(owner)
                                .uid()
                                .equals(reference.path("uid").asString("")))
                        .map(owner -> new Owner(controller.workload(), owner, true, true));
            }
        }
        return Optional.empty();
    }
}
