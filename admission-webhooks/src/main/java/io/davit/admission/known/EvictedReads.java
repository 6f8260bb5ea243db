package io.davit.admission.known;

import io.davit.policy.ParamReference;
import io.davit.policy.PolicyBinding;
import java.util.ArrayList;
import java.util.List;

/** Records which evicted objects one evaluation of a policy has tried to read. Not thread-safe. */
public final class EvictedReads {

    private final List<ParamReference> params = new ArrayList<>();
    private boolean hasLookup;

    void recordParam(ParamReference reference) {
        params.add(reference);
    }

    public void recordLookup() {
        hasLookup = true;
    }

    /** Returns whether the evaluation lacked a lookup or the binding's parameters. */
    public boolean affects(PolicyBinding binding) {
        return hasLookup || params.contains(binding.paramRef());
    }
}
