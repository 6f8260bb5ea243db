package com.example.peer;

import com.example.peer.JosdkOperator.Address;
import com.example.peer.JosdkOperator.Html;
import com.example.peer.JosdkOperator.Server;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.client.CustomResource;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.Workflow;
import io.javaoperatorsdk.operator.api.reconciler.dependent.Dependent;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependent;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.filter.OnUpdateFilter;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The operators of the fleet benchmark on java-operator-sdk. They compute readiness, and write a status only if it has changed. */
public class JosdkFleet {
    private static final boolean REPORTS_REPLICAS = "replicas".equals(System.getenv("SPRING_PROFILES_ACTIVE"));

    public static void main(String[] arguments) {
        JosdkOperator.start(System.getenv("UPDATE_FILTER") == null ? new Pages() : new FilteredPages(), new Pools(), new Accounts());
    }

    @Workflow(dependents = {@Dependent(type = Html.class), @Dependent(type = Server.class), @Dependent(type = Address.class)})
    public static class Pages implements Reconciler<WebPage> {
        @Override
        public UpdateControl<WebPage> reconcile(WebPage page, Context<WebPage> context) {
            Optional<Deployment> server = context.getSecondaryResource(Deployment.class);
            boolean ready = server.filter(Pages::isRolledOut).isPresent();
            return update(page, new WebPage(), new WebPage.Status("http://" + page.getMetadata().getName(),
                    server.map(Pages::reportedReplicas).orElse(null),
                    page.getMetadata().getGeneration(), conditions(page, page.getStatus().conditions(), ready)));
        }

        static Integer reportedReplicas(Deployment server) {
            return REPORTS_REPLICAS && server.getStatus() != null ? server.getStatus().getReadyReplicas() : null;
        }

        static boolean isRolledOut(Deployment server) {
            DeploymentStatus status = server.getStatus();
            return status != null && server.getMetadata().getGeneration().equals(status.getObservedGeneration())
                    && Stream.of(status.getReplicas(), status.getUpdatedReplicas(), status.getAvailableReplicas())
                            .allMatch(server.getSpec().getReplicas()::equals);
        }
    }

    @Workflow(dependents = {@Dependent(type = Html.class), @Dependent(type = FilteredServer.class), @Dependent(type = Address.class)})
    public static class FilteredPages extends Pages {}

    @KubernetesDependent(informer = @Informer(labelSelector = WebPage.PART, onUpdateFilter = RelevantUpdates.class))
    public static class FilteredServer extends Server {}

    /** Drops the updates of a Deployment that change neither its spec nor anything that the status reports. */
    public static class RelevantUpdates implements OnUpdateFilter<Deployment> {
        @Override
        public boolean accept(Deployment after, Deployment before) {
            return !after.getMetadata().getGeneration().equals(before.getMetadata().getGeneration())
                    || Pages.isRolledOut(after) != Pages.isRolledOut(before)
                    || !Objects.equals(Pages.reportedReplicas(after), Pages.reportedReplicas(before));
        }
    }

    public static class Pools implements Reconciler<Pool> {
        @Override
        public List<EventSource<?, Pool>> prepareEventSources(EventSourceContext<Pool> context) {
            var pods = InformerEventSourceConfiguration.from(Pod.class, Pool.class)
                    .withLabelSelector("app.kubernetes.io/name=pool")
                    .withSecondaryToPrimaryMapper((Pod pod) -> Set.of(new ResourceID(
                            pod.getMetadata().getLabels().get("app.kubernetes.io/instance"), pod.getMetadata().getNamespace())))
                    .build();
            return List.of(new InformerEventSource<>(pods, context));
        }

        @Override
        public UpdateControl<Pool> reconcile(Pool pool, Context<Pool> context) {
            long running = context.getSecondaryResourcesAsStream(Pod.class).filter(pod -> "Running".equals(pod.getStatus().getPhase())).count();
            return update(pool, new Pool(),
                    new Pool.Status(running, pool.getMetadata().getGeneration(), conditions(pool, pool.getStatus().conditions(), true)));
        }
    }

    public static class Accounts implements Reconciler<Account> {
        @Override
        public UpdateControl<Account> reconcile(Account account, Context<Account> context) throws IOException {
            try (var response = URI.create(System.getenv("ACCOUNTS_URL") + account.getMetadata().getName()).toURL().openStream()) {
                var status = new Account.Status(new String(response.readAllBytes()),
                        account.getMetadata().getGeneration(), conditions(account, account.getStatus().conditions(), true));
                return update(account, new Account(), status).rescheduleAfter(Duration.ofSeconds(15));
            }
        }
    }

    private static <S, R extends CustomResource<?, S>> UpdateControl<R> update(R resource, R patch, S status) {
        if (status.equals(resource.getStatus())) {
            return UpdateControl.noUpdate();
        }
        patch.setMetadata(new ObjectMetaBuilder()
                .withName(resource.getMetadata().getName()).withNamespace(resource.getMetadata().getNamespace()).build());
        patch.setStatus(status);
        return UpdateControl.patchStatus(patch);
    }

    private static List<Condition> conditions(HasMetadata resource, List<Condition> stored, boolean ready) {
        String status = ready ? "True" : "False";
        String since = Objects.requireNonNullElse(stored, List.<Condition>of()).stream()
                .filter(each -> each.getType().equals("Ready") && each.getStatus().equals(status))
                .map(Condition::getLastTransitionTime).findAny()
                .orElseGet(() -> Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
        Long generation = resource.getMetadata().getGeneration();
        String message = "Deployment " + resource.getMetadata().getName() + " is not available yet";
        return ready
                ? List.of(new Condition(since, "", generation, "Ready", status, "Ready"))
                : List.of(new Condition(since, message, generation, "Progressing", status, "Ready"),
                        new Condition(since, message, generation, "Progressing", "True", "Reconciling"));
    }
}
