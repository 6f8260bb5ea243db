package io.davit.app.backup;

import io.davit.app.cli.CommandException;
import io.davit.repository.Repository;
import io.davit.repository.crypto.KeyEncryptionKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code davit backup rotate-key}: replaces the key that opens a location. */
@Command(
        name = "rotate-key",
        description = "Replaces the key or password of a location. No data is rewritten.",
        footer = {"", "Afterward, give the new key to every operator that uses the location."},
        mixinStandardHelpOptions = true)
final class BackupRotateKeyCommand implements Runnable {

    @Option(
            names = "--new-key-file",
            paramLabel = "FILE",
            description = "The new key: 32 bytes, raw or base64-encoded.")
    private @Nullable Path keyFile;

    @Option(names = "--new-password-file", paramLabel = "FILE", description = "The new password, instead of a key.")
    private @Nullable Path passwordFile;

    @Mixin
    private RepositoryOption repositoryOption = new RepositoryOption();

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        KeyEncryptionKey next = readNewKey();
        KeyEncryptionKey previous = repositoryOption.resolveKey();
        try (Repository repository = repositoryOption.open()) {
            repository.rotateKey(previous, next);
            if (repository.keepsReplacedKeys()) {
                spec.commandLine()
                        .getErr()
                        .println(
                                "Warning: the bucket keeps the previous key's files in keys/ as noncurrent versions. Until those are deleted, that key still gives access to all runs.");
                spec.commandLine().getErr().flush();
            }
        }
        spec.commandLine().getOut().println("The location now opens with the new key instead of the previous one.");
        spec.commandLine().getOut().flush();
    }

    private KeyEncryptionKey readNewKey() {
        if ((keyFile == null) == (passwordFile == null)) {
            throw new CommandException("specify either --new-key-file or --new-password-file");
        }
        Path file = Objects.requireNonNull(keyFile == null ? passwordFile : keyFile);
        if (!Files.isReadable(file)) {
            throw new CommandException("cannot read the new key in " + file);
        }
        return keyFile == null ? RepositoryOption.readPasswordKey(file) : RepositoryOption.readKey(file);
    }
}
