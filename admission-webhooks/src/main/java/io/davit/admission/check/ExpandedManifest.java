package io.davit.admission.check;

import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.UnreadableManifestException;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.PolicyFiles;
import io.davit.admission.verdict.PolicyResources;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * A manifest to check, and the objects that stand for it: a ValidatingPolicy or MutatingPolicy is a policy and a binding.
 *
 * @param parts empty if there are errors
 * @param errors those of a policy or exception that an API server would not find
 */
record ExpandedManifest(Manifest manifest, List<Manifest> parts, List<Finding> errors) {

    static ExpandedManifest of(Manifest manifest) {
        try {
            List<Manifest> parts = PolicyResources.expanded(List.of(manifest), Action.Deny);
            parts.forEach(PolicyFiles::validateExtensions);
            return new ExpandedManifest(manifest, parts, List.of());
        } catch (UnreadableManifestException e) {
            return new ExpandedManifest(
                    manifest, List.of(), List.of(Finding.invalid(e.why().replaceFirst("^is refused: ", ""))));
        }
    }

    /** Consumes the results of the parts, and returns that of the manifest. */
    CheckedManifest merged(Iterator<CheckedManifest> results) {
        List<Finding> findings = new ArrayList<>(errors);
        parts.forEach(_ -> findings.addAll(results.next().findings()));
        return new CheckedManifest(manifest, findings);
    }
}
