package io.davit.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.interfaces.RSAPrivateCrtKey;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AccountKeysTest {

    @TempDir
    private Path directory;

    @Test
    void persistsTheSigningKey() throws IOException {
        assertThat(AccountKeys.inDirectory(directory).trusted()).isEmpty();
        AccountKeys keys = AccountKeys.inDirectory(directory);
        RSAPrivateCrtKey signing = keys.signing();

        AccountKeys again = AccountKeys.inDirectory(directory);

        assertThat(again.trusted()).hasSize(1).isEqualTo(keys.trusted());
        assertThat(again.signing()).isEqualTo(signing);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("sa.key"))))
                .isEqualTo("rw-------");
    }

    @Test
    void trustsThePreviousKeyAfterRotation() throws IOException {
        AccountKeys before = AccountKeys.inDirectory(directory);
        before.signing();
        Files.delete(directory.resolve("sa.key"));

        AccountKeys after = AccountKeys.inDirectory(directory);
        after.signing();

        assertThat(after.trusted()).hasSize(2);
        assertThat(after.trusted().getLast()).isEqualTo(before.trusted().getFirst());
        assertThat(AccountKeys.inDirectory(directory).trusted()).isEqualTo(after.trusted());
    }

    @Test
    void reloadsRotatedSigningKeyFromDisk() throws IOException {
        AccountKeys running = AccountKeys.inDirectory(directory);
        RSAPrivateCrtKey before = running.signing();
        running.takeOver();
        assertThat(running.signing()).isEqualTo(before);

        AccountKeys.inDirectory(directory).rotate();
        Files.setLastModifiedTime(
                directory.resolve("sa.key"), FileTime.from(Instant.now().plusSeconds(5)));
        running.takeOver();

        assertThat(running.signing()).isNotEqualTo(before);
        assertThat(running.trusted()).hasSize(2);

        Files.writeString(directory.resolve("sa.key"), "nothing");
        assertThatExceptionOfType(PkiException.class).isThrownBy(running::takeOver);
        assertThat(running.trusted()).as("as before").hasSize(2);
    }

    @Test
    void derivesPublicKeyWhenPublicKeyFileIsMissing() throws IOException {
        AccountKeys.inDirectory(directory).signing();
        Files.delete(directory.resolve("sa.pub"));

        assertThat(AccountKeys.inDirectory(directory).trusted()).hasSize(1);
    }

    @Test
    void reportsCorruptKeyFileByName() throws IOException {
        Files.writeString(directory.resolve("sa.key"), "nothing");

        assertThatExceptionOfType(PkiException.class)
                .isThrownBy(() -> AccountKeys.inDirectory(directory).signing())
                .withMessageContaining("sa.key does not contain a PEM-encoded RSA key");
    }
}
