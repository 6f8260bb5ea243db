package io.davit.test.controllers.members;

import io.davit.operator.Resources;
import io.davit.operator.Template;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A replicated system. The label {@code for} selects the operator. */
@Group("members.example.com")
@Version("v1")
public class Quorum extends CustomResource<Quorum.Spec, Quorum.Status> implements Namespaced {
    public record Spec(int replicas, String image, String storage) {}

    public record Status(String note) {}

    static Quorum of(String operator, String name, int replicas, String image) {
        Quorum quorum = new Quorum();
        quorum.getMetadata().setName(name);
        quorum.getMetadata().setLabels(Map.of("for", operator));
        quorum.setSpec(new Spec(replicas, image, "2Gi"));
        return quorum;
    }

    Stream<String> memberNames() {
        return IntStream.range(0, getSpec().replicas()).mapToObj(i -> Resources.name(this, String.valueOf(i)));
    }

    PersistentVolumeClaim claim(String name) {
        return Template.of("""
                metadata: {name: "${name}"}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: "${storage}"}}}
                """)
                .with("name", name)
                .with("storage", getSpec().storage())
                .as(PersistentVolumeClaim.class);
    }

    Pod pod(String name) {
        return Template.of("""
                metadata: {name: "${name}", labels: "${labels}"}
                spec:
                  containers: [{name: main, image: "${image}"}]
                  volumes: [{name: data, persistentVolumeClaim: {claimName: "${name}"}}]
                """)
                .with("name", name)
                .with("labels", Resources.labels(this))
                .with("image", getSpec().image())
                .as(Pod.class);
    }

    StatefulSet statefulSet(String name, @Nullable Integer replicas) {
        return Template.of("""
                metadata: {name: "${name}"}
                spec:
                  replicas: ${replicas}
                  selector: {matchLabels: {set: "${name}"}}
                  template:
                    metadata: {labels: {set: "${name}"}}
                    spec: {containers: [{name: main, image: "${image}"}]}
                  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
                  volumeClaimTemplates: ["${claim}"]
                """)
                .with("name", name)
                .with("replicas", replicas)
                .with("image", getSpec().image())
                .with("claim", claim("data"))
                .as(StatefulSet.class);
    }
}
