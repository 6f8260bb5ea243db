package io.davit.backup.recovery;

import io.davit.crds.backup.BackupLocation;
import java.util.Map;

/**
 * What an operator needs to read a location.
 *
 * @param spec refers to a Secret with the recovery's name
 * @param secretData the key and the credentials for that Secret, base64-encoded
 */
public record LocationAccess(BackupLocation.Spec spec, Map<String, String> secretData) {

    @Override
    public String toString() {
        return spec.toString();
    }
}
