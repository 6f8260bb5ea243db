package io.davit.controllers.nodes;

import io.fabric8.kubernetes.api.model.CSIPersistentVolumeSource;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;

/** The identity of a CSI volume, with the names that the kubelet derives from it. */
record CsiVolume(String driver, String handle) {

    private static final String UNIQUE_NAME_PREFIX = "kubernetes.io/csi/";

    static Optional<CsiVolume> of(PersistentVolume volume) {
        CSIPersistentVolumeSource csi = volume.getSpec().getCsi();
        return csi == null ? Optional.empty() : Optional.of(new CsiVolume(csi.getDriver(), csi.getVolumeHandle()));
    }

    /** Parses a {@linkplain #uniqueName() unique name}. Returns empty for that of another volume plugin. */
    static Optional<CsiVolume> parse(String uniqueName) {
        int separator = uniqueName.indexOf('^');
        return uniqueName.startsWith(UNIQUE_NAME_PREFIX) && separator > 0
                ? Optional.of(new CsiVolume(
                        uniqueName.substring(UNIQUE_NAME_PREFIX.length(), separator),
                        uniqueName.substring(separator + 1)))
                : Optional.empty();
    }

    /** Returns the name in a Node's {@code volumesAttached} and {@code volumesInUse}. */
    String uniqueName() {
        return UNIQUE_NAME_PREFIX + driver + "^" + handle;
    }

    /** Returns the name of the VolumeAttachment that the node's kubelet looks up. */
    String attachmentName(String node) {
        try {
            byte[] identity = (handle + driver + node).getBytes(StandardCharsets.UTF_8);
            return "csi-"
                    + HexFormat.of()
                            .formatHex(MessageDigest.getInstance("SHA-256").digest(identity));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
