package io.davit.admission.check;

import io.davit.admission.manifest.Manifest;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.PolicyResources;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * A manifest to check, and the objects that stand for it: a ValidatingPolicy or MutatingPolicy is a policy and a binding.
 */
record ExpandedManifest(Manifest manifest, List<Manifest> parts) {

    static ExpandedManifest of(Manifest manifest) {
        return new ExpandedManifest(manifest, PolicyResources.expand(List.of(manifest), Action.Deny));
    }

    /** Consumes the results of the parts, and returns that of the manifest. */
    CheckedManifest mergeResults(Iterator<CheckedManifest> results) {
        List<Finding> findings = new ArrayList<>();
        parts.forEach(_ -> findings.addAll(results.next().findings()));
        return new CheckedManifest(manifest, findings);
    }
}
