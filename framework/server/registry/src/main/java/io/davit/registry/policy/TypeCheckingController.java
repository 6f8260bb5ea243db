package io.davit.registry.policy;

import io.davit.cel.Type;
import io.davit.kinds.ResourceDefinition;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.policy.ParamKind;
import io.davit.policy.PolicyTypeChecker;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.StoredResource;
import io.davit.registry.retry.RetryLoop;
import io.davit.registry.watchcache.CacheWatcher;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.watchcache.WatchCache;
import io.davit.registry.write.AppliedBody;
import io.davit.registry.write.WriteOptions;
import io.davit.registry.write.Writer;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Type-checks the expressions of ValidatingAdmissionPolicies and writes the results to their status.
 *
 * <p>It watches policies and syncs on a single thread. Each generation is checked once, after a few seconds without
 * writes, to avoid conflicts with a client that is still updating the policy. Resources that are served later do not
 * trigger another check. The result is applied to the exact revision that was checked, so if several servers share a
 * store, the first one wins. Nothing is compiled while all policies are checked.
 *
 * <p>Unlike in Kubernetes, it runs in the API server, because Davit's controllers have neither CEL nor the schemas.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/#type-checking">Type
 *     checking</a>
 */
public final class TypeCheckingController implements AutoCloseable {

    private static final Logger LOG = System.getLogger(TypeCheckingController.class.getName());
    private static final Duration MIN_BACKOFF = Duration.ofSeconds(1);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(5);

    /** How long a policy must be unchanged before it is checked. */
    static final Duration DEBOUNCE_DELAY = Duration.ofSeconds(3);

    /** The field manager for the status. */
    private static final String FIELD_MANAGER = "validatingadmissionpolicy-status";

    private final Catalog catalog;
    private final Writer writer;
    private final InstantSource clock;
    private final ServedVersion policyServedVersion;
    private final RetryLoop retryLoop = new RetryLoop("policy-types", this::runOnce, MIN_BACKOFF, MAX_BACKOFF);
    private volatile @Nullable CacheWatcher watcher;

    /** The unchecked policies, and when each last changed. Confined to the controller thread. */
    private Map<String, PendingCheck> pendingChecks = Map.of();

    public TypeCheckingController(Catalog catalog, Writer writer, InstantSource clock) {
        this.catalog = catalog;
        this.writer = writer;
        this.clock = clock;
        this.policyServedVersion = PolicyResources.requireServedVersion(catalog, "validatingadmissionpolicies");
    }

    /** Checks pending policies and starts watching for changes. */
    public void start() {
        retryLoop.trigger();
    }

    @Override
    public void close() {
        retryLoop.close();
        CacheWatcher open = watcher;
        if (open != null) {
            open.close();
        }
    }

    private boolean runOnce() {
        drainWatch();
        return checkAll();
    }

    /** Returns true if policies remain to be checked. */
    boolean checkAll() {
        StoredResource storedResource = policyServedVersion.storage();
        Instant now = clock.instant();
        Map<String, PendingCheck> stillPending = new HashMap<>();
        for (CachedObject state :
                storedResource.cache().list(storedResource.prefix()).objects()) {
            PendingCheck before = pendingChecks.get(state.name());
            boolean same = before != null && before.revision == state.revision();
            Instant since = before != null && same ? before.unchangedSince : now;
            boolean debounced = !now.isBefore(since.plus(DEBOUNCE_DELAY));
            if (!hasObservedGeneration(state) && !(debounced && checkPolicy(state))) {
                stillPending.put(state.name(), new PendingCheck(state.revision(), since));
            }
        }
        pendingChecks = stillPending;
        return !stillPending.isEmpty();
    }

    /** Drains the watch, since each sync examines all policies. Restarts the watch if it fell behind. */
    private void drainWatch() {
        CacheWatcher open = watcher;
        if (open == null || open.isTerminated()) {
            WatchCache cache = policyServedVersion.storage().cache();
            watcher = cache.watch(cache.revision(), retryLoop::trigger);
            return;
        }
        while (open.next() != null) {
            // drain the events
        }
    }

    /** Checks one policy, isolating its failures from the others. Returns false if it must be retried. */
    private boolean checkPolicy(CachedObject state) {
        try {
            applyStatus(state.name(), buildTypeCheckingStatus(state.tree()));
            return true;
        } catch (ApiException e) {
            // another write won: either a newer generation, which triggers its own sync, or the same result
            if (e.reason() == Reason.CONFLICT || e.reason() == Reason.NOT_FOUND) {
                return true;
            }
            logFailure(state, e);
        } catch (RuntimeException e) {
            logFailure(state, e);
        }
        return false;
    }

    private static void logFailure(CachedObject state, RuntimeException failure) {
        LOG.log(Level.WARNING, "failed to type-check the policy " + state.name() + ", will retry", failure);
    }

    private static boolean hasObservedGeneration(CachedObject state) {
        ObjectNode policy = state.tree();
        return Meta.of(policy).generation()
                <= policy.path("status").path("observedGeneration").asLong(0);
    }

    private ObjectNode buildTypeCheckingStatus(ObjectNode policy) {
        JsonNode spec = policy.path("spec");
        List<PolicyTypeChecker.TypedKind> objects =
                TypeCheckKindResolver.resolve(spec.path("matchConstraints"), catalog).stream()
                        .map(each -> new PolicyTypeChecker.TypedKind(
                                each.kind(),
                                TypeCheckKindResolver.celType(each, each.kind().kind())))
                        .toList();
        ParamKind paramKind = ParamKind.of(spec.path("paramKind"));
        ServedVersion params = paramKind == null ? null : catalog.find(paramKind.kind());
        PolicyTypeChecker check =
                new PolicyTypeChecker(spec, objects, params == null ? null : paramType(params.definition()));

        ObjectNode applied = Json.object();
        applied.put(
                "apiVersion", policyServedVersion.definition().groupVersion().toString());
        applied.put("kind", policyServedVersion.definition().kind().kind());
        Meta meta = Meta.of(policy);
        applied.putObject("metadata").put("name", meta.name()).put("resourceVersion", meta.resourceVersion());
        ObjectNode status = applied.putObject("status").put("observedGeneration", meta.generation());
        ObjectNode checking = status.putObject("typeChecking");
        List<PolicyTypeChecker.Warning> warnings = check.warnings();
        if (!warnings.isEmpty()) {
            ArrayNode list = checking.putArray("expressionWarnings");
            warnings.forEach(
                    each -> list.addObject().put("fieldRef", each.fieldRef()).put("warning", each.warning()));
        }
        return applied;
    }

    private static Type paramType(ResourceDefinition definition) {
        return TypeCheckKindResolver.celType(definition, definition.kind().kind() + "Params");
    }

    private void applyStatus(String name, ObjectNode applied) {
        writer.apply(
                new ResourceTarget(policyServedVersion, "", name, "status"),
                new AppliedBody(applied, List.of()),
                true,
                WriteOptions.system(FIELD_MANAGER));
    }

    private record PendingCheck(long revision, Instant unchangedSince) {}
}
