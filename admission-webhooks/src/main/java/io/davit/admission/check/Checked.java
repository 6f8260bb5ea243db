package io.davit.admission.check;

import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.UnreadableManifestException;
import io.davit.model.json.Json;
import java.util.List;

/** A manifest and its findings. */
public record Checked(Manifest manifest, List<Finding> findings) {

    public Checked {
        findings = List.copyOf(findings);
    }

    /** Returns the result for an unreadable file. */
    public static Checked unreadable(UnreadableManifestException problem) {
        return new Checked(
                new Manifest(problem.file(), 1, Json.object()), List.of(new Finding("", true, problem.why())));
    }

    public boolean isRefused() {
        return findings.stream().anyMatch(Finding::refused);
    }
}
