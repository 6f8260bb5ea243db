package io.davit.admission.resource;

import io.davit.admission.cluster.ClusterReader;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.UnreadableManifestException;
import io.davit.admission.resource.Readiness.Reason;
import io.davit.admission.verdict.PolicySet;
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
    private @Nullable Revision invalidRevision;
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
        if (current.equals(loadedRevision)) {
            invalidRevision = null;
            readiness = Readiness.ACTIVE;
        } else if (!current.equals(invalidRevision)) {
            readiness = load(current, resource);
            invalidRevision = readiness.reason() == Reason.Invalid ? current : null;
        }
        if (!readiness.isReady()) {
            Revision.findLastValid(resource)
                    .filter(stored -> loadedRevision == null || stored.generation() > loadedRevision.generation())
                    .ifPresent(stored -> restore(stored, resource));
        }
    }

    private void restore(Revision stored, ObjectNode resource) {
        if (load(stored, resource).reason() == Reason.ObjectsUnavailable && failsClosed && policies == null) {
            policies = stored.toFailClosedPolicy()
                    .map(each -> compiler.apply(each.toManifest(resource)))
                    .orElse(null);
        }
    }

    private Readiness load(Revision revision, ObjectNode resource) {
        try {
            PolicySet compiled = compiler.apply(revision.toManifest(resource));
            cacheWarmer.accept(compiled);
            loadedRevision = revision;
            policies = compiled;
            return Readiness.ACTIVE;
        } catch (UnreadableManifestException e) {
            return new Readiness(
                    Reason.Invalid, e.reason().replaceFirst("^is rejected: (\\S+ \"[^\"]*\" is invalid: )?", ""));
        } catch (ClusterReader.RequestFailedException e) {
            return new Readiness(
                    Reason.ObjectsUnavailable,
                    "cannot read its parameters or lookups; check the chart value policies.reads: " + e.getMessage());
        } catch (RuntimeException | StackOverflowError e) {
            // No resource may keep the others from being loaded.
            return new Readiness(Reason.Invalid, "cannot be compiled: " + e);
        }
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
