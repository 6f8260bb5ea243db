package io.davit.backup.recovery;

import io.davit.locations.BackupException;

/**
 * The consent to one plan on one cluster. It is derived from them, so a dry run stores nothing. It guards against mistakes,
 * and is not a credential.
 *
 * <p>It does not cover the contents of a volume, so writes between the dry run and the command are erased too.
 *
 * @param cluster a digest of the cluster's identity and address
 * @param plan a digest of the run, the options, what is overwritten and stopped, and the number of earlier attempts
 */
public record Approval(String cluster, String plan) {

    /** @throws BackupException if the text is not of the form of {@link #toString} */
    public static Approval parse(String text) {
        if (!text.matches("[0-9a-f]{8}-[0-9a-f]{8}")) {
            throw new BackupException(
                    "Invalid", "--approve: %s is not the ID of a plan: get one with --dry-run".formatted(text));
        }
        return new Approval(text.substring(0, text.indexOf('-')), text.substring(text.indexOf('-') + 1));
    }

    /** The address tells a cluster from a copy that was restored from its etcd. */
    public static String digestOfCluster(String kubeSystemUid, String serverUrl) {
        return Recovery.shortHash(kubeSystemUid + " " + serverUrl);
    }

    @Override
    public String toString() {
        return cluster + "-" + plan;
    }
}
