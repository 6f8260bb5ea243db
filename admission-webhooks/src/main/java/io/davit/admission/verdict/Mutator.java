package io.davit.admission.verdict;

import io.davit.admission.known.ParamResolver;
import io.davit.policy.BoundPolicy;
import io.davit.policy.MatchConstraints;
import io.davit.policy.MutatingPolicy;
import io.davit.policy.PolicyRequest;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** A mutating policy with its bindings and options. */
public final class Mutator {

    /** Digests are pinned last, because other policies may change images. */
    static final Comparator<Mutator> INVOCATION_ORDER =
            Comparator.comparing(Mutator::pinsDigests).thenComparing(Mutator::name);

    private final BoundPolicy<MutatingPolicy> boundPolicy;
    private final PolicyOptions options;
    private final MatchConstraints constraints;

    Mutator(BoundPolicy<MutatingPolicy> bound, PolicyOptions options) {
        MutatingPolicy policy = bound.policy();
        this.boundPolicy =
                new BoundPolicy<>(policy.withVariables(options.bindVariables(policy.variables())), bound.bindings());
        this.options = options;
        this.constraints = options.addWorkloadRules(policy.matchConstraints());
    }

    public String name() {
        return boundPolicy.policy().name();
    }

    public BoundPolicy<MutatingPolicy> boundPolicy() {
        return boundPolicy;
    }

    /** Returns whether this is the mutating half of a validating policy that verifies images. */
    public boolean pinsDigests() {
        return options.signatures() != null;
    }

    PolicyOptions options() {
        return options;
    }

    /** Returns the policy's own constraints, plus the rules for the workloads whose templates it mutates. */
    public MatchConstraints constraints() {
        return constraints;
    }

    /** Returns the pod template to mutate, or null if the policy applies to the request's object itself, if at all. */
    public @Nullable PodTemplate findPodTemplate(PolicyRequest request) {
        for (Workload workload : options.workloads()) {
            PolicyRequest pod = workload.canMutateTemplate(request) ? workload.podCreateRequest(request) : null;
            if (pod != null && boundPolicy.policy().matchConstraints().match(request) == null) {
                return new PodTemplate(workload, request, pod);
            }
        }
        return null;
    }

    /** Returns the request with the objects that the policy may read for it. */
    public PolicyRequest withVariables(PolicyRequest request, ParamResolver resolver) {
        return options.withVariables(request, resolver);
    }
}
