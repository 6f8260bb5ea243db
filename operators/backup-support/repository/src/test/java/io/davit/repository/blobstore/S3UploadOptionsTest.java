package io.davit.repository.blobstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class S3UploadOptionsTest {

    @ParameterizedTest
    @CsvSource({",,", "STANDARD_IA, AES256,", "GLACIER_IR, aws:kms, alias/backups", "COLD,,"})
    void sendsTheSettingsWithEveryUpload(
            @Nullable String storageClass, @Nullable String encryption, @Nullable String key) throws IOException {
        try (LegacyS3Server server = new LegacyS3Server();
                BlobStore store =
                        new S3BlobStore(server.bucket(), new S3UploadOptions(storageClass, encryption, key))) {
            store.create("keys/1", new byte[1]);
            store.create("packs/a", new byte[1]);

            assertThat(server.uploadHeaders).hasSizeGreaterThan(1).allSatisfy(headers -> {
                assertThat(headers.getFirst("x-amz-storage-class")).isEqualTo(storageClass);
                assertThat(headers.getFirst("x-amz-server-side-encryption")).isEqualTo(encryption);
                assertThat(headers.getFirst("x-amz-server-side-encryption-aws-kms-key-id"))
                        .isEqualTo(key);
            });
        }
    }

    @ParameterizedTest
    @CsvSource({
        "GLACIER,,, cannot be read immediately",
        "DEEP_ARCHIVE,,, cannot be read immediately",
        "ColdArchive,,, cannot be read immediately",
        ", kms,, must be AES256",
        ", AES256, alias/backups, requires server-side encryption with aws:kms"
    })
    void rejectsInvalidSettings(
            @Nullable String storageClass, @Nullable String encryption, @Nullable String key, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new S3UploadOptions(storageClass, encryption, key))
                .withMessageContaining(message);
    }
}
