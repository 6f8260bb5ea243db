package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.Desired;
import io.davit.operator.Observed;
import io.davit.operator.Operator;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Resources;
import io.davit.operator.RestartOnChange;
import io.davit.operator.Template;
import io.davit.operator.Waiting;
import io.davit.operator.runtime.reconcile.Site;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** One release of an operator. A test changes the fields to make another. */
@Operator(name = "sites")
final class PacedSites {

    static final String SERVER = "Deployment.apps/a";

    /** The size in a spec that leaves the server's to an autoscaler. */
    static final int AUTOSCALED = -1;

    String scheduler = "first";
    String settings = "first";
    String primary = "0";
    String notePrefix = "";
    boolean serverFails;
    boolean hasServer = true;
    List<String> pages = List.of("index");
    List<String> mountedPages = List.of();
    List<String> workers = List.of();
    Runnable beforeSettings = () -> {};
    Runnable beforeWorkers = () -> {};

    @Related(required = false)
    Ref<Secret> shared(Site site) {
        return Ref.to("shared");
    }

    @Related(required = false)
    Ref<Secret> own(Site site) {
        return Ref.to(Resources.name(site));
    }

    @Desired("settings")
    ConfigMap settings(Site site) {
        beforeSettings.run();
        return new ConfigMapBuilder()
                .addToData("settings", settings)
                .addToData("team", site.getMetadata().getLabels().getOrDefault("team", ""))
                .build();
    }

    @Desired("page")
    List<ConfigMap> pages(Site site) {
        return pages.stream()
                .map(page -> Template.of("{metadata: {name: %s}, data: {note: %s}}"
                                .formatted(
                                        Resources.name(site, page),
                                        notePrefix + site.getSpec().note()))
                        .as(ConfigMap.class))
                .toList();
    }

    @Desired
    Optional<Deployment> server(
            Site site,
            ConfigMap settings,
            List<ConfigMap> pages,
            @RestartOnChange Optional<Secret> shared,
            @RestartOnChange Optional<Secret> own) {
        if (serverFails) {
            throw new Waiting("Broken", "the template is broken");
        }
        String volumes = mountedPages.stream()
                .map(page -> "{name: %s, configMap: {name: %s}}".formatted(page, Resources.name(site, page)))
                .collect(Collectors.joining(", "));
        Deployment server =
                site.workload(Deployment.class, "schedulerName: %s, volumes: [%s]".formatted(scheduler, volumes));
        if (site.getSpec().replicas() == AUTOSCALED) {
            server.getSpec().setReplicas(null);
        }
        return Optional.of(server).filter(any -> hasServer);
    }

    @Desired("worker")
    List<Deployment> workers(Site site) {
        beforeWorkers.run();
        return workers.stream()
                .map(name -> site.workload(Deployment.class, "schedulerName: " + scheduler)
                        .edit()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .build())
                .toList();
    }

    @Observed
    String primary(Site site) {
        return primary;
    }

    @Desired
    Service route(Site site, Optional<String> primary) {
        return Template.of("spec: {clusterIP: None, selector: {member: '%s', pool: %s}}"
                        .formatted(primary.orElse("0"), settings))
                .as(Service.class);
    }
}
