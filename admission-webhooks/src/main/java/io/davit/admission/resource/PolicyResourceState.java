package io.davit.admission.resource;

import io.davit.admission.cluster.ClusterReader;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.UnreadableManifestException;
import io.davit.admission.resource.Readiness.Reason;
import io.davit.admission.verdict.PolicySet;
import io.davit.admission.verdict.UndefinedField;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * One policy or exception resource, and its newest revision that could be loaded. That revision is also stored in the
 * status, from which a replica that never saw it restores it.
 */
final class PolicyResourceState {

    private final Function<Manifest, PolicySet> compiler;
    private final Consumer<PolicySet> cacheWarmer;
    private final boolean failsClosed;
    private @Nullable Revision loadedRevision;
    private @Nullable PolicySet policies;
    private @Nullable Revision evaluatedRevision;
    private Readiness readiness = Readiness.ACTIVE;

    /**
     * @param cacheWarmer caches the objects that policies read, or throws {@link ClusterReader.RequestFailedException}
     * @param failsClosed whether a policy that has been in effect fails requests if a new replica cannot read its objects
     */
    PolicyResourceState(Function<Manifest, PolicySet> compiler, Consumer<PolicySet> cacheWarmer, boolean failsClosed) {
        this.failsClosed = failsClosed;
        this.compiler = compiler;
        this.cacheWarmer = cacheWarmer;
    }

    /** Loads the current revision. If that fails, keeps the newest valid one. */
    void update(ObjectNode resource) {
        Revision current = Revision.of(resource);
        if (!current.equals(evaluatedRevision) || readiness.reason() == Reason.ObjectsUnavailable) {
            readiness = load(current, resource, true);
            evaluatedRevision = current;
        }
        if (!readiness.isReady()) {
            Revision.findLastValid(resource)
                    .filter(stored -> loadedRevision == null || stored.generation() > loadedRevision.generation())
                    .ifPresent(stored -> restore(stored, resource));
        }
    }

    /** A revision that has been in effect stays so, even if it has an undefined field. */
    private void restore(Revision stored, ObjectNode resource) {
        if (load(stored, resource, false).reason() == Reason.ObjectsUnavailable && failsClosed && policies == null) {
            policies = stored.toFailClosedPolicy()
                    .map(each -> compiler.apply(each.toManifest(resource)))
                    .orElse(null);
        }
    }

    private Readiness load(Revision revision, ObjectNode resource, boolean checksFields) {
        try {
            Manifest manifest = revision.toManifest(resource);
            PolicySet compiled = compiler.apply(manifest);
            List<UndefinedField> undefined = checksFields ? UndefinedField.findAll(manifest) : List.of();
            return undefined.isEmpty()
                    ? activate(revision, compiled)
                    : new Readiness(Reason.UndefinedField, undefined.getFirst().message());
        } catch (UnreadableManifestException e) {
            return new Readiness(
                    Reason.Invalid, e.reason().replaceFirst("^is rejected: (\\S+ \"[^\"]*\" is invalid: )?", ""));

        } catch (RuntimeException | StackOverflowError e) {
            // No resource may keep the others from being loaded.
            return new Readiness(Reason.Invalid, "cannot be compiled: " + e);
        }
    }

    /** Any failure here is the cluster's and not the policy's, so it is retried. */
    private Readiness activate(Revision revision, PolicySet compiled) {
        try {
            cacheWarmer.accept(compiled);
        } catch (RuntimeException e) {
            return new Readiness(
                    Reason.ObjectsUnavailable,
                    "cannot read its parameters or lookups; check the chart value policies.reads: " + e.getMessage());
        }
        loadedRevision = revision;
        policies = compiled;
        return Readiness.ACTIVE;
    }

    /** Returns what is in effect, or null if no revision could be loaded. */
    @Nullable
    PolicySet policies() {
        return policies;
    }

    /** Returns the revision to store, which is never older than the stored one. */
    @Nullable
    Revision lastValidRevision(ObjectNode resource) {
        Revision current = loadedRevision;
        return Revision.findLastValid(resource)
                .filter(stored ->
                        current == null || (!readiness.isReady() && stored.generation() >= current.generation()))
                .orElse(current);
    }

    Readiness readiness() {
        if (readiness.isReady()) {
            return readiness;
        }
        String effect = loadedRevision != null
                ? "Generation " + loadedRevision.generation() + " remains in effect: "
                : policies != null ? "Fails every request that it matches: " : "Not in effect: ";
        return new Readiness(readiness.reason(), effect + readiness.message());
    }
}
