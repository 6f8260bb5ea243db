package io.davit.admission.check;

import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.SkippedDocument;
import io.davit.model.json.Json;
import java.util.List;

/**
 * A manifest and its findings.
 *
 * @param isInputObject false for an entry that only holds warnings about a policy, and does not count as a checked object
 */
public record CheckedManifest(Manifest manifest, List<Finding> findings, boolean isInputObject) {

    public CheckedManifest {
        findings = List.copyOf(findings);
    }

    public CheckedManifest(Manifest manifest, List<Finding> findings) {
        this(manifest, findings, true);
    }

    /** Returns the result for a document that yields no object. */
    public static CheckedManifest of(SkippedDocument document) {
        return new CheckedManifest(
                new Manifest(document.file(), document.line(), Json.object()),
                List.of(
                        document.invalid()
                                ? Finding.invalid(document.reason())
                                : Finding.notChecked("it " + document.reason())));
    }

    public boolean isRejected() {
        return findings.stream().anyMatch(Finding::rejected);
    }

    public boolean isUnchecked() {
        return findings.stream().anyMatch(Finding::unchecked);
    }

    /** Returns a copy in which a gap in the check is a failure. */
    public CheckedManifest withUncheckedAsFailures() {
        return new CheckedManifest(
                manifest,
                findings.stream()
                        .map(each -> each.unchecked() ? new Finding(each.policy(), true, each.message(), true) : each)
                        .toList(),
                isInputObject);
    }
}
