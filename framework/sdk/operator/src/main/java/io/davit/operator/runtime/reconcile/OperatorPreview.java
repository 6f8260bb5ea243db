package io.davit.operator.runtime.reconcile;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Causes;
import io.davit.operator.runtime.event.CredentialRedactor;
import io.davit.operator.runtime.event.EventRecorder;
import io.davit.operator.runtime.informer.InformerFactory;
import io.davit.operator.runtime.leaderelection.LeaderCallGuard;
import io.davit.operator.runtime.preview.DryRunWrites;
import io.davit.operator.runtime.preview.Finding;
import io.davit.operator.runtime.preview.PackagedCrdDefaulter;
import io.davit.operator.runtime.preview.PreviewReport;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.operator.runtime.workqueue.Backoff;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Reports what an operator would do to each of its resources, without changing anything. */
public final class OperatorPreview<P extends HasMetadata> implements AutoCloseable {

    private final DryRunWrites dryRunWrites;
    private final InformerFactory informerFactory;
    private final OperatorContext<P> operator;

    /** @param namespaces the namespaces to watch, or empty for all */
    public OperatorPreview(
            OperatorPlan plan, Object bean, ApiClient liveClient, Set<String> namespaces, OperatorClock clock) {
        this.dryRunWrites = new DryRunWrites(liveClient);
        ApiClient api = liveClient.withWriteHandler(dryRunWrites);
        this.informerFactory = new InformerFactory(api);
        // The guard would reject any method with side effects, and nothing is retried.
        this.operator = OperatorContext.of(
                plan,
                bean,
                api,
                new LeaderCallGuard(() -> false),
                ExternalCallInterceptor.NONE,
                informerFactory,
                namespaces,
                new EventRecorder(api, clock),
                clock,
                new Backoff<>(Duration.ZERO, Duration.ZERO, 1),
                ObservationRegistry.NOOP);
    }

    public void run(Duration syncTimeout, PreviewReport report) {
        operator.optionalKinds().discoverMissing();
        informerFactory.start(operator.informerCaches().toList(), syncTimeout);
        for (String namespace : operator.namespaces()) {
            if (operator.informerCaches().anyMatch(cache -> cache.isForbidden(namespace))) {
                throw new IllegalStateException("listing objects in namespace %s is forbidden".formatted(namespace));
            }
        }
        PackagedCrdDefaulter<P> defaults = new PackagedCrdDefaulter<>(operator.api(), operator.kind());
        for (P resource : operator.resourceCache().all()) {
            addToReport(
                    Key.of(resource),
                    () -> new PreviewReconciliation<>(operator, defaults.applyTo(resource)).run(),
                    report);
        }
        Set<Key> managed = new LinkedHashSet<>();
        new UnwatchedResources<>(operator, operator.finalizer()).forEachKey(managed::add);
        managed.stream()
                .filter(key ->
                        !isOutOfScope(key) && operator.resourceCache().get(key).isEmpty())
                .forEach(key -> addToReport(key, () -> previewFinalization(key), report));
    }

    private boolean isOutOfScope(Key key) {
        return key.namespace() != null
                && !operator.namespaces().isEmpty()
                && !operator.namespaces().contains(key.namespace());
    }

    /** Previews the finalization of a resource that is gone, or that the selector no longer matches. */
    private List<Finding> previewFinalization(Key key) {
        P resource = operator.api()
                .find(operator.kind(), key.namespace(), key.name())
                .orElse(null);
        if (resource == null) {
            new Finalization<>(operator).deleteLeftoverDependents(key);
            return List.of();
        }
        if (operator.plan().releasesResourcesLeavingSelector()) {
            return List.of();
        }
        operator.dependentCaches()
                .listAllDependents(key)
                .filter(object -> operator.isDeletable(object, resource))
                .toList()
                .forEach(object -> operator.applier()
                        .delete(object, operator.dependentCaches().cacheFor(object.getClass())));
        return operator.plan()
                .steps(Role.CLEANUP)
                .filter(step -> operator.finalizer().isPresentOn(resource))
                .map(step -> new Finding(
                        Finding.Type.DELETE,
                        "the external resources of %s, because the selector no longer matches".formatted(step.name()),
                        List.of()))
                .toList();
    }

    private void addToReport(Key key, Supplier<List<Finding>> preview, PreviewReport report) {
        List<Finding> findings = new ArrayList<>();
        try {
            findings.addAll(preview.get());
        } catch (RuntimeException e) {
            findings.add(Finding.error(CredentialRedactor.redact(Causes.describe(e))));
        }
        findings.addAll(0, dryRunWrites.drainFindings());
        report.addResource(operator.kind().describe(key.namespace(), key.name()), findings);
    }

    @Override
    public void close() {
        informerFactory.close();
    }
}
