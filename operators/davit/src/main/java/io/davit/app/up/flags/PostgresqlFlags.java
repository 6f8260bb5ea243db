package io.davit.app.up.flags;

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
            description = "The passphrase that encrypts the CA's key and the other private keys in the database.")
    private @Nullable Path passphraseFile;

    @Mixin
    private PostgresqlSchemaFlag schema = new PostgresqlSchemaFlag();

    /** Returns null if PostgreSQL is not used. */
    SharedStoreSettings.@Nullable Postgresql toSettings() {
        if (url == null && passphraseFile == null && !schema.isSet()) {
            return null;
        }
        if (url == null || passphraseFile == null) {
            throw new CommandException("PostgreSQL needs both --postgresql-url and --postgresql-passphrase-file");
        }
        return new SharedStoreSettings.Postgresql(
                schema.toOptions(url), new StoredKeys(TextFiles.read("--postgresql-passphrase-file", passphraseFile)));
    }
}
