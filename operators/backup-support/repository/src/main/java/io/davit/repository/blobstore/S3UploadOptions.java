package io.davit.repository.blobstore;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * How S3 stores new objects. Null selects the bucket's default.
 *
 * @param storageClass such as {@code STANDARD_IA}
 * @param serverSideEncryption {@code AES256} (SSE-S3), {@code aws:kms} (SSE-KMS) or {@code aws:kms:dsse}
 * @param kmsKeyId the ID, ARN or alias of the KMS key
 */
public record S3UploadOptions(
        @Nullable String storageClass,
        @Nullable String serverSideEncryption,
        @Nullable String kmsKeyId) {

    public static final S3UploadOptions DEFAULT = new S3UploadOptions(null, null, null);

    /** @throws IllegalArgumentException if the storage class is an archive, or the encryption is invalid */
    public S3UploadOptions {
        if (storageClass != null && storageClass.toUpperCase(Locale.ROOT).matches("GLACIER|.*ARCHIVE.*")) {
            throw new IllegalArgumentException("objects in the storage class " + storageClass
                    + " cannot be read immediately: use a class such as STANDARD_IA or GLACIER_IR");
        }
        if (serverSideEncryption != null && !serverSideEncryption.matches("AES256|aws:kms(:dsse)?")) {
            throw new IllegalArgumentException("server-side encryption must be AES256, aws:kms or aws:kms:dsse");
        }
        if (kmsKeyId != null && (serverSideEncryption == null || !serverSideEncryption.startsWith("aws:kms"))) {
            throw new IllegalArgumentException("a KMS key requires server-side encryption with aws:kms");
        }
    }
}
