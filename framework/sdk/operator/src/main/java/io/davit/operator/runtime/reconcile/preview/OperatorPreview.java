package io.davit.operator.runtime.reconcile.preview;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Causes;
import io.davit.operator.runtime.event.CredentialRedactor;
import io.davit.operator.runtime.event.SecretMask;
import io.davit.operator.runtime.informer.InformerFactory;
import io.davit.operator.runtime.informer.SelectedNamespaces;
import io.davit.operator.runtime.informer.WatchScope;
import io.davit.operator.runtime.preview.DryRunWrites;
import io.davit.operator.runtime.preview.Finding;
import io.davit.operator.runtime.preview.PackagedCrdDefaulter;
import io.davit.operator.runtime.preview.PreviewReport;
import io.davit.operator.runtime.reconcile.OperatorCaches;
import io.davit.operator.runtime.reconcile.finalization.UnwatchedResources;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reports what an operator would do to each of its resources, without changing anything. */
public final class OperatorPreview implements AutoCloseable {
    private final ApiClient api;
    private final DryRunWrites dryRunWrites;
    private final PreviewedTargets targets;
    private final InformerFactory informerFactory;
    private final OperatorCaches caches;
    private final UnwatchedResources unwatched;
    private final Function<List<HasMetadata>, List<String>> rolloutOrder;
    private final PreviewReconciliation reconciliation;
    private final List<Key> disrupted = new ArrayList<>();

    public OperatorPreview(
            ApiClient api,
            DryRunWrites dryRunWrites,
            PreviewedTargets targets,
            InformerFactory informerFactory,
            OperatorCaches caches,
            UnwatchedResources unwatched,
            Function<List<HasMetadata>, List<String>> rolloutOrder,
            PreviewReconciliation reconciliation) {
        this.rolloutOrder = rolloutOrder;
        this.api = api;
        this.dryRunWrites = dryRunWrites;
        this.targets = targets;
        this.informerFactory = informerFactory;
        this.caches = caches;
        this.unwatched = unwatched;
        this.reconciliation = reconciliation;
    }

    /** @param namespaceSelector selects the namespaces to preview, or is empty for all */
    public void run(Duration syncTimeout, String namespaceSelector, PreviewReport report) {
        SelectedNamespaces selected = new SelectedNamespaces(informerFactory, namespaceSelector);
        selected.start(syncTimeout);
        informerFactory.start(caches.discover(), syncTimeout);
        targets.connect(syncTimeout);
        WatchScope<HasMetadata> scope = caches.resources().scope();
        for (String namespace : scope.namespaces()) {
            if (caches.isForbidden(namespace)) {
                throw new IllegalStateException("listing objects in namespace %s is forbidden".formatted(namespace));
            }
        }
        PackagedCrdDefaulter<HasMetadata> defaults = new PackagedCrdDefaulter<>(api, scope.kind());
        for (HasMetadata resource : caches.resources().all()) {
            if (selected.contains(resource.getMetadata().getNamespace())) {
                addToReport(Key.of(resource), () -> reconciliation.preview(defaults.applyTo(resource)), report);
            }
        }
        Set<Key> managed = new LinkedHashSet<>();
        unwatched.forEachKey(managed::add);
        managed.stream()
                .filter(key -> scope.coversNamespaceOf(key)
                        && selected.contains(key.namespace())
                        && caches.resources().get(key).isEmpty())
                .forEach(key -> addToReport(key, () -> previewUnwatched(key), report));
    }

    /** Returns a line for each resource in which {@link #run} has found a disruption, in the order of a paced rollout. */
    public List<String> predictRolloutOrder() {
        return rolloutOrder.apply(disrupted.stream()
                .flatMap(key -> caches.resources().get(key).stream())
                .toList());
    }

    private List<Finding> previewUnwatched(Key key) {
        return api.find(caches.resources().scope().kind(), key.namespace(), key.name())
                .map(reconciliation::previewUnselected)
                .orElseGet(() -> reconciliation.previewDeleted(key));
    }

    private void addToReport(Key key, Supplier<List<Finding>> preview, PreviewReport report) {
        List<Finding> findings = new ArrayList<>();
        try {
            SecretMask.runWithNewMask(() -> findings.addAll(preview.get()));
        } catch (RuntimeException e) {
            findings.add(Finding.error(CredentialRedactor.redact(Causes.describe(e))));
        }
        findings.addAll(0, targets.drainFindings());
        findings.addAll(0, dryRunWrites.drainFindings());
        if (findings.stream()
                .anyMatch(each -> each.type() == Finding.Type.RESTART || each.type() == Finding.Type.REPLACE)) {
            disrupted.add(key);
        }
        report.addResource(caches.resources().scope().kind().describe(key.namespace(), key.name()), findings);
    }

    @Override
    public void close() {
        targets.close();
        informerFactory.close();
    }
}
