package io.davit.app.up.flags;

import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.files.TextFiles;
import io.davit.apiserver.replicas.StoredKeys;
import io.davit.app.cli.CommandException;
import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import io.davit.app.server.SharedStoreSettings;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options for storing objects in PostgreSQL. */
@OptionGroup(Heading.HIGH_AVAILABILITY)
final class PostgresqlFlags {

    private static final String NEEDS_BOTH = "PostgreSQL needs both --postgresql-url and --postgresql-passphrase-file";

    @Option(
            names = "--postgresql-url",
            paramLabel = "URL",
            description =
                    "Stores objects in this database, such as jdbc:postgresql://db/shop?user=davit. The password is"
                            + " read from ~/.pgpass or the file in PGPASSFILE.")
    private @Nullable String url;

    @Option(
            names = "--postgresql-passphrase-file",
            paramLabel = "FILE",
            description =
                    "The passphrase that encrypts the Secrets and the server's keys in the database. A copy of that store needs it too.")
    private @Nullable Path passphraseFile;

    @Mixin
    private PostgresqlSchemaFlag schema = new PostgresqlSchemaFlag();

    /** Returns null if PostgreSQL is not used. */
    SharedStoreSettings.@Nullable Postgresql toSettings() {
        if (url == null && !schema.isSet()) {
            return null;
        }
        if (url == null || passphraseFile == null) {
            throw new CommandException(NEEDS_BOTH);
        }
        return new SharedStoreSettings.Postgresql(schema.toOptions(url), readKeys(passphraseFile));
    }

    DavitServerOptions withSecretsKey(DavitServerOptions options) {
        if (passphraseFile == null) {
            return options;
        }
        if (url == null && !StoredKeys.hasSecretsKey(options.store())) {
            throw new CommandException(NEEDS_BOTH);
        }
        return options.withSecretsKey(readKeys(passphraseFile).openSecretsKey(options.store()));
    }

    private static StoredKeys readKeys(Path file) {
        return new StoredKeys(TextFiles.read("--postgresql-passphrase-file", file));
    }
}
