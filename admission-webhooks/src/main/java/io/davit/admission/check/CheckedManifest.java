package io.davit.admission.check;

import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.UnreadableManifestException;
import io.davit.model.json.Json;
import java.util.List;

/** A manifest and its findings. */
public record CheckedManifest(Manifest manifest, List<Finding> findings) {

    public CheckedManifest {
        findings = List.copyOf(findings);
    }

    /** Returns the result for an unreadable file. */
    public static CheckedManifest unreadable(UnreadableManifestException problem) {
        return new CheckedManifest(
                new Manifest(problem.file(), 1, Json.object()), List.of(new Finding("", true, problem.why())));
    }

    public boolean isRefused() {
        return findings.stream().anyMatch(Finding::refused);
    }
}
