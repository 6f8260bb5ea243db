package io.davit.app.store;

import io.davit.apiserver.files.TextFiles;
import io.davit.apiserver.replicas.StoredKeys;
import io.davit.app.cli.Logging;
import io.davit.app.server.StoreLocation;
import io.davit.app.up.flags.EtcdClientFlags;
import io.davit.app.up.flags.PostgresqlSchemaFlag;
import io.davit.storage.Store;
import io.davit.storage.encryption.SecretEncryptingStore;
import io.davit.storage.postgresql.Schema;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code davit store}: migrates objects between the embedded store, etcd and PostgreSQL. */
@Command(
        name = "store",
        description = "Migrates all objects between a data directory, etcd and PostgreSQL.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "copy|schema")
public final class StoreCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing subcommand: copy or schema");
    }

    @Command(
            name = "copy",
            description = "Copies all objects into an empty store. No server may be running on either side.",
            footer = {
                "",
                "Each side is a data directory, the URLs of an etcd cluster, or a JDBC URL of PostgreSQL. The source may also be a snapshot of PostgreSQL. Clients see the same objects afterwards; watchers have to relist."
            },
            mixinStandardHelpOptions = true)
    void copy(
            @Option(names = "--from", required = true, paramLabel = "DIR|URL", description = "The source.") String from,
            @Option(names = "--to", required = true, paramLabel = "DIR|URL", description = "The destination.")
                    String to,
            @Mixin EtcdClientFlags etcd,
            @Mixin PostgresqlSchemaFlag schema,
            @Option(
                            names = "--postgresql-passphrase-file",
                            paramLabel = "FILE",
                            description =
                                    "Encrypts the Secrets on their way into PostgreSQL, or decrypts them for another destination.")
                    @Nullable
                    Path passphraseFile) {
        Logging.setVerbosity(0);
        StoreLocation source = parseLocation(from, etcd, schema);
        StoreLocation destination = parseLocation(to, etcd, schema);
        if (source.getClass() == destination.getClass()) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--from and --to must be of different kinds: a data directory, etcd URLs or a PostgreSQL URL");
        }
        if (source instanceof StoreLocation.Directory directory && !directory.hasStore()) {
            throw new ParameterException(spec.commandLine(), "--from: " + from + " contains no Davit store");
        }
        StoredKeys keys = passphraseFile == null
                ? null
                : new StoredKeys(TextFiles.read("--postgresql-passphrase-file", passphraseFile));
        long copied = source.read(store -> copy(store, destination, keys));
        print("Copied " + copied + " objects from " + describe(source, from) + " to " + describe(destination, to));
    }

    private static long copy(Store source, StoreLocation destination, @Nullable StoredKeys keys) {
        if (keys == null) {
            return destination.copyFrom(source);
        }
        keys.verify(source);
        if (!(destination instanceof StoreLocation.Postgresql database)) {
            return destination.copyFrom(DecryptedSource.of(source, keys));
        }
        return StoredKeys.hasSecretsKey(source)
                ? database.copyFrom(source)
                : database.copyFrom(source, store -> new SecretEncryptingStore(store, keys.openSecretsKey(store)));
    }

    @Command(
            name = "schema",
            description = "Prints the SQL that creates the store in PostgreSQL, for a migration tool such as Flyway.",
            mixinStandardHelpOptions = true)
    void schema(@Mixin PostgresqlSchemaFlag schema) {
        print(Schema.ddl(schema.name()).stripTrailing());
    }

    private static StoreLocation parseLocation(String location, EtcdClientFlags etcd, PostgresqlSchemaFlag schema) {
        if (location.startsWith("http://") || location.startsWith("https://")) {
            return new StoreLocation.Etcd(etcd.toOptions(location));
        }
        return location.startsWith("jdbc:") || location.contains("://")
                ? new StoreLocation.Postgresql(schema.toOptions(location))
                : new StoreLocation.Directory(Path.of(location));
    }

    /** The URL of a database may contain its password. */
    private static String describe(StoreLocation location, String argument) {
        return location instanceof StoreLocation.Postgresql database
                ? database.options().toString()
                : argument;
    }

    private void print(String text) {
        spec.commandLine().getOut().println(text);
        spec.commandLine().getOut().flush();
    }
}
