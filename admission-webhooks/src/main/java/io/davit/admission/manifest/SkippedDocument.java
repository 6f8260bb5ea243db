package io.davit.admission.manifest;

/**
 * A file or document that yields no object.
 *
 * @param reason a phrase that follows the file name, such as {@code is not a Kubernetes object}
 * @param invalid whether it is meant for a cluster, which would reject it
 */
public record SkippedDocument(String file, int line, String reason, boolean invalid) {

    UnreadableManifestException toException() {
        return new UnreadableManifestException(line == 1 ? file : file + ":" + line, reason);
    }
}
