package io.davit.operator.runtime.reconcile.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Template;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.apply.Applier;
import io.davit.operator.runtime.apply.DeletionLog;
import io.davit.operator.runtime.apply.HomeOwnershipMetadata;
import io.davit.operator.runtime.apply.Ownership;
import io.davit.operator.runtime.apply.OwnershipMetadata;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MemberRevisionsTest {

    /** Another value would restart the members of every operator that upgrades Davit or fabric8. */
    @Test
    void revisionOfAPodNeverChanges() {
        Pod pod = Template.of("""
                spec:
                  nodeSelector: {disk: ssd, zone: a}
                  containers:
                  - {name: main, image: "db:1", args: [--cache=1], ports: [{containerPort: 80}], resources: {limits: {memory: 1Gi}}}
                  volumes: [{name: scratch, emptyDir: {}}]
                """).as(Pod.class);
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(Config.empty()).build()) {
            ApiClient api = new ApiClient(client, new KubernetesJson(), Duration.ZERO);
            OwnershipMetadata metadata = new HomeOwnershipMetadata("db", Kind.of(ConfigMap.class));
            Applier applier = new Applier(
                    api,
                    metadata,
                    new Ownership(api, metadata, Set.of()),
                    new DeletionLog((object, type, reason, message) -> {}));

            assertThat(new MemberRevisions("db", api, applier)
                            .stamp(pod)
                            .getMetadata()
                            .getAnnotations())
                    .containsEntry("db/revision", "6c83e61008dacb31");
        }
    }
}
