package io.davit.diagnosis.tree;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.discovery.ServerResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An object of any kind, as the API server has returned it. */
public record LiveObject(ServerResource type, ObjectNode json) {

    private static final ObjectMapper MAPPER = new KubernetesJson().mapper();

    private static final Map<String, Class<? extends HasMetadata>> MODELS = Map.of(
            "pods.", Pod.class,
            "persistentvolumeclaims.", PersistentVolumeClaim.class,
            "deployments.apps", Deployment.class,
            "statefulsets.apps", StatefulSet.class,
            "daemonsets.apps", DaemonSet.class,
            "replicasets.apps", ReplicaSet.class,
            "jobs.batch", Job.class,
            "cronjobs.batch", CronJob.class);

    public Key key() {
        return new Key(namespace(), name());
    }

    public @Nullable String namespace() {
        return json.at("/metadata/namespace").textValue();
    }

    public String name() {
        return text("/metadata/name");
    }

    public String uid() {
        return text("/metadata/uid");
    }

    /** Returns the value at a JSON pointer, or an empty string. */
    public String text(String pointer) {
        return json.at(pointer).asText("");
    }

    /** Returns whether this is an object of a kind in the core group. */
    public boolean is(String kind) {
        return type.group().isEmpty() && type.kind().equals(kind);
    }

    public boolean isCustomResource() {
        return type.group().contains(".") && !type.group().endsWith(".k8s.io");
    }

    public boolean isBeingDeleted() {
        return json.path("metadata").hasNonNull("deletionTimestamp");
    }

    /** Returns {@code plural.group}, which is also the default name of the kind's operator. */
    public String resourceName() {
        return type.group().isEmpty() ? type.plural() : type.groupResource();
    }

    /** Returns a workload or a PVC as an instance of its class, and anything else as a generic resource. */
    public HasMetadata toModel() {
        return MAPPER.convertValue(json, MODELS.getOrDefault(type.groupResource(), GenericKubernetesResource.class));
    }

    public <T> T as(Class<T> model) {
        return MAPPER.convertValue(json, model);
    }

    /** Returns the kind, namespace and name, such as {@code Pod shop/main-0}. */
    @Override
    public String toString() {
        return type.kind() + " " + key();
    }
}
