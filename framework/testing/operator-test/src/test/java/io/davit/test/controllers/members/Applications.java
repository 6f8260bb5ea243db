package io.davit.test.controllers.members;

import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Ready;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Resources;
import io.davit.operator.Stalled;
import io.davit.operator.Template;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.Deployment;

/** Operators whose Deployment gets its image late in a reconciliation. */
final class Applications {

    private Applications() {}

    /** It resolves the image in the shared Secret with an external call, after it has written a ConfigMap. */
    @Operator(name = "tenants")
    record Resolving() {

        @Related
        Ref<Secret> shared(Quorum quorum) {
            return Ref.to("shared");
        }

        @Desired
        ConfigMap notes(Quorum quorum, Secret shared) {
            return new ConfigMapBuilder()
                    .addToData("image", Resources.text(shared, "key"))
                    .build();
        }

        @External(keep = true)
        String image(Quorum quorum, Secret shared, ConfigMap notes) {
            return Resources.text(shared, "key");
        }

        @Desired
        Deployment server(Quorum quorum, String image) {
            return deployment(quorum, image);
        }
    }

    /** It deploys the image in the spec after a migration, which fails for some images. */
    @Operator(name = "tenants")
    record Migrating() {

        @Desired
        ConfigMap migration(Quorum quorum) {
            return new ConfigMapBuilder()
                    .addToData("image", quorum.getSpec().image())
                    .build();
        }

        @Ready
        boolean migrated(Quorum quorum, ConfigMap migration) {
            if (quorum.getSpec().image().startsWith("fails")) {
                throw new Stalled("MigrationFailed", "the migration has failed");
            }
            return true;
        }

        @Desired
        Deployment server(Quorum quorum, @Ready ConfigMap migration) {
            return deployment(
                    quorum,
                    quorum.getSpec().image().isEmpty()
                            ? "app:1"
                            : quorum.getSpec().image());
        }
    }

    private static Deployment deployment(Quorum quorum, String image) {
        return Template.of("""
                spec:
                  selector: {matchLabels: "${labels}"}
                  template:
                    metadata: {labels: "${labels}"}
                    spec: {containers: [{name: main, image: "${image}"}]}
                """)
                .with("labels", Resources.labels(quorum))
                .with("image", image)
                .as(Deployment.class);
    }
}
