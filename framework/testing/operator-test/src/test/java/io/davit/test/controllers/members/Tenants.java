package io.davit.test.controllers.members;

import io.davit.operator.Desired;
import io.davit.operator.Observed;
import io.davit.operator.Operator;
import io.davit.operator.Ready;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Resources;
import io.davit.operator.RestartOnChange;
import io.davit.operator.Template;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** One release of an operator with a ConfigMap, a Deployment, and a Service that follows a failover. */
@Operator(name = "tenants")
record Tenants(Release release) {

    static final String UNHEALTHY = "example.com/unhealthy";

    /**
     * @param name the content of the ConfigMap
     * @param extras whether it has a migration Job in place of the first release's banner, and a longer selector
     */
    record Release(String name, String image, boolean extras, AtomicReference<String> primary) {

        static Release of(String name, String image) {
            return new Release(name, image, false, new AtomicReference<>("0"));
        }

        Release withExtras() {
            return new Release(name, image, true, primary);
        }
    }

    @Related
    Ref<Secret> shared(Quorum quorum) {
        return Ref.to("shared");
    }

    @Related
    Ref<Secret> own(Quorum quorum) {
        return Ref.to(Resources.name(quorum));
    }

    @Desired
    ConfigMap settings(Quorum quorum) {
        return new ConfigMapBuilder().addToData("release", release.name()).build();
    }

    @Desired("banner")
    Optional<ConfigMap> banner(Quorum quorum) {
        return release.extras() ? Optional.empty() : Optional.of(new ConfigMap());
    }

    @Desired(value = "migration", once = true)
    Optional<Job> migration(Quorum quorum) {
        return Optional.of(Template.of(
                                "spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: migrate}]}}}")
                        .as(Job.class))
                .filter(any -> release.extras());
    }

    @Desired
    Deployment server(
            Quorum quorum,
            ConfigMap settings,
            @RestartOnChange Optional<Secret> shared,
            @RestartOnChange Optional<Secret> own,
            @Ready Optional<Job> migration) {
        return Template.of("""
                spec:
                  replicas: ${replicas}
                  selector: {matchLabels: "${labels}"}
                  template:
                    metadata: {labels: "${labels}", annotations: {edit: "${edit}"}}
                    spec:
                      containers: [{name: main, image: "${image}"}]
                      volumes: [{name: settings, configMap: {name: "${settings}"}}]
                """)
                .with("labels", Resources.labels(quorum))
                .with("edit", quorum.getSpec().storage())
                .with(
                        "image",
                        quorum.getSpec().image().isEmpty()
                                ? release.image()
                                : quorum.getSpec().image())
                .with("settings", Resources.name(settings))
                .with(
                        "replicas",
                        quorum.getSpec().replicas() == 1
                                ? null
                                : quorum.getSpec().replicas())
                .as(Deployment.class);
    }

    @Observed(every = "1s")
    String primary(Quorum quorum) {
        return Objects.requireNonNull(release.primary().get());
    }

    @Ready
    boolean healthy(Quorum quorum, String primary) {
        return !quorum.getMetadata().getAnnotations().containsKey(UNHEALTHY);
    }

    @Desired
    Service route(Quorum quorum, Optional<String> primary) {
        return new ServiceBuilder()
                .withNewSpec()
                .withClusterIP("None")
                .addToSelector(release.extras() ? Map.of("pool", "main") : Map.of())
                .addToSelector("member", primary.orElse("0"))
                .endSpec()
                .build();
    }
}
