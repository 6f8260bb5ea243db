package io.davit.registry.crd;

import io.davit.model.GroupVersion;
import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.patch.fields.FieldSet;
import io.davit.patch.managed.ManagedFields;
import io.davit.patch.managed.Manager;
import io.davit.patch.managed.SingleVersion;
import io.davit.registry.crd.ServedCrds.ServedCrd;
import io.davit.registry.meta.Conditions;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.StoredResource;
import io.davit.registry.retry.RetryLoop;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.watchcache.ChangeNotifier;
import io.davit.registry.watchcache.StoredJson;
import io.davit.registry.webhook.WebhookClient;
import io.davit.registry.write.Deleter;
import io.davit.registry.write.WriteHook;
import io.davit.registry.write.Writer;
import io.davit.schema.crd.ApprovalPolicy;
import io.davit.schema.crd.Condition;
import io.davit.schema.crd.NamesDecision;
import io.davit.storage.Store;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * Manages the lifecycle of CRDs: accepts names, establishes and serves the resource, applies schema changes, registers
 * APIServices, and deletes the custom resources of a deleted CRD.
 *
 * <p>It watches CRDs and syncs on a single thread. Each sync starts from the stored state, so an interrupted one is
 * simply repeated.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/">Custom
 *     resources</a>
 */
public final class CrdController implements AutoCloseable {

    private static final Logger LOG = System.getLogger(CrdController.class.getName());
    private static final Duration MIN_BACKOFF = Duration.ofMillis(100);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(30);
    static final String CLEANUP_FINALIZER = "customresourcecleanup.apiextensions.k8s.io";
    static final GroupVersionResource CRDS_RESOURCE =
            new GroupVersionResource("apiextensions.k8s.io", "v1", "customresourcedefinitions");

    /** The field manager for the status of CRDs. */
    private static final Manager FIELD_MANAGER =
            Manager.updater("kube-apiserver", CRDS_RESOURCE.groupVersion().toString(), "status");

    private final Clock clock;
    private final StoredResource crdStorage;
    private final ServedCrds servedCrds;
    private final CrdFinalizer finalizer;
    private final RetryLoop retryLoop = new RetryLoop("crd-life", this::runOnce, MIN_BACKOFF, MAX_BACKOFF);
    private final SingleVersion crdVersion;

    /** The revision at which each CRD was last synced. Confined to the controller thread. */
    private final Map<String, Long> syncedRevisions = new HashMap<>();

    private final ChangeNotifier changeSignal;
    private final ApiServiceRegistration apiServiceRegistration;

    public CrdController(
            Store store, Catalog catalog, Writer writer, Deleter deleter, WebhookClient webhooks, Clock clock) {
        ServedVersion crdVersion = catalog.find(CRDS_RESOURCE);
        if (crdVersion == null) {
            throw new IllegalStateException("CustomResourceDefinitions are not served");
        }
        this.clock = clock;
        this.crdStorage = crdVersion.storage();
        this.servedCrds = new ServedCrds(store, catalog, crdStorage, webhooks);
        this.finalizer = new CrdFinalizer(deleter, servedCrds, retryLoop::trigger);
        this.changeSignal = new ChangeNotifier(crdStorage.cache(), retryLoop::trigger);
        this.apiServiceRegistration = new ApiServiceRegistration(catalog, writer, deleter, retryLoop::trigger);
        this.crdVersion =
                new SingleVersion(FIELD_MANAGER.apiVersion(), crdVersion.codec().type(), FieldSet.ofFields("spec"));
    }

    /** Returns the hook that updates the served resources before a CRD update is acknowledged. */
    public WriteHook writeHook() {
        return new WriteHook() {
            @Override
            public void afterUpdate(ObjectNode object, ObjectNode old) {
                servedCrds.refresh();
            }
        };
    }

    /** Serves the CRDs that other servers have established, without waiting for the next sync. */
    public void refreshServedCrds() {
        servedCrds.refreshIfChanged();
    }

    /** Serves the established CRDs and starts watching for changes. */
    public void start() {
        servedCrds.refresh();
        retryLoop.trigger();
    }

    @Override
    public void close() {
        retryLoop.close();
        changeSignal.close();
        apiServiceRegistration.close();
        servedCrds.close();
    }

    private boolean runOnce() {
        finalizer.closeWatchers();
        changeSignal.acknowledgeChanges();
        servedCrds.refresh();
        boolean requeue = syncAll();
        servedCrds.refresh();
        return requeue | syncApiServices();
    }

    private boolean syncApiServices() {
        Set<GroupVersion> versions = new HashSet<>();
        servedCrds.all().values().forEach(each -> versions.addAll(each.summary().servedVersions()));
        return apiServiceRegistration.sync(versions);
    }

    private boolean syncAll() {
        Map<String, ServedCrd> all = servedCrds.all();
        boolean requeue = false;
        for (Map.Entry<String, ServedCrd> each : all.entrySet()) {
            CrdSummary crdSummary = each.getValue().summary();
            long revision = crdSummary.cachedObject().revision();
            if (!crdSummary.isFullyReconciled() || syncedRevisions.getOrDefault(each.getKey(), 0L) != revision) {
                requeue |= trySync(each.getKey(), each.getValue(), all.values());
                syncedRevisions.put(each.getKey(), revision);
            }
        }
        syncedRevisions.keySet().retainAll(all.keySet());
        return requeue;
    }

    /** A failure for one CRD does not block the others. */
    private boolean trySync(String name, ServedCrd servedCrd, Collection<ServedCrd> all) {
        try {
            return sync(servedCrd, all);
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "failed to sync the CRD " + name + ", will retry", e);
            return true;
        }
    }

    /** Syncs one CRD. Returns true if it needs another sync. */
    private boolean sync(ServedCrd servedCrd, Collection<ServedCrd> all) {
        CrdSummary crdSummary = servedCrd.summary();
        ObjectNode crd = crdSummary.crd();
        if (crdSummary.isTerminating()) {
            return Meta.of(crd).finalizers().contains(CLEANUP_FINALIZER) && finalizeCrd(servedCrd);
        }
        List<ObjectNode> sameGroup = all.stream()
                .map(ServedCrd::summary)
                .filter(crdSummary::hasSameGroup)
                .map(CrdSummary::crd)
                .toList();
        NamesDecision names = NamesDecision.of(crd, sameGroup);
        ObjectNode next = crd.deepCopy();
        getOrCreateStatus(next).set("acceptedNames", names.acceptedNames());
        setCondition(next, names.namesAccepted());
        if (!Conditions.isTrue(crd, "Established")) {
            setCondition(next, establishedCondition(crd, names.established()));
        }
        ApprovalPolicy.condition(crd).ifPresent(condition -> setCondition(next, condition));
        if (!next.equals(crd)) {
            ObjectNode tree = crdSummary.cachedObject().tree();
            tree.set("status", next.get("status"));
            writeCrd(crdSummary.cachedObject(), tree);
        }
        return false;
    }

    /** A CRD is established one sync after its names are accepted. */
    private static Condition establishedCondition(ObjectNode crd, Condition desired) {
        boolean installing =
                Conditions.find(crd, "Established").path("reason").asString("").equals("Installing");
        return installing || !desired.status().equals("True")
                ? desired
                : new Condition(desired.type(), "False", "Installing", desired.message());
    }

    private void setCondition(ObjectNode crd, Condition condition) {
        boolean value = condition.status().equals("True");
        Conditions.set(crd, condition.type(), value, condition.reason(), condition.message(), currentTimestamp());
    }

    /** Deletes the custom resources of a terminating CRD, and removes its finalizer when none remain. */
    private boolean finalizeCrd(ServedCrd servedCrd) {
        CachedObject state = servedCrd.summary().cachedObject();
        ObjectNode crd = state.tree();
        if (Conditions.find(crd, "Terminating").path("reason").asString("").equals("InstanceDeletionPending")) {
            Conditions.set(
                    crd,
                    "Terminating",
                    true,
                    "InstanceDeletionInProgress",
                    "CustomResource deletion is in progress",
                    currentTimestamp());
            writeCrd(state, crd);
            return true;
        }
        StoredResource storedResource = servedCrd.storedResource();
        if (storedResource != null) {
            String problem = finalizer.deleteAllAndGetErrors(servedCrd, storedResource);
            if (!problem.isEmpty()) {
                Conditions.set(
                        crd,
                        "Terminating",
                        true,
                        "InstanceDeletionFailed",
                        "could not issue all deletes: " + problem,
                        currentTimestamp());
                if (!crd.equals(state.tree())) {
                    writeCrd(state, crd);
                }
            }
            if (!CrdFinalizer.isEmpty(storedResource)) {
                return true;
            }
        }
        Conditions.set(
                crd, "Terminating", false, "InstanceDeletionCompleted", "removed all instances", currentTimestamp());
        List<String> finalizers = new ArrayList<>(Meta.of(crd).finalizers());
        finalizers.remove(CLEANUP_FINALIZER);
        Meta.of(crd).finalizers(finalizers);
        if (finalizers.isEmpty()) {
            crdStorage.store().compareAndSet(state.key(), state.revision(), null);
        } else {
            writeCrd(state, crd);
        }
        return false;
    }

    /** A conflict is resolved by the next sync, which the winning write triggers. */
    private void writeCrd(CachedObject state, ObjectNode next) {
        ManagedFields.update(state.tree(), next, crdVersion, FIELD_MANAGER, currentTimestamp());
        crdStorage.store().compareAndSet(state.key(), state.revision(), Json.bytes(StoredJson.inStorageOrder(next)));
    }

    private static ObjectNode getOrCreateStatus(ObjectNode crd) {
        return crd.get("status") instanceof ObjectNode existing ? existing : crd.putObject("status");
    }

    private String currentTimestamp() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
