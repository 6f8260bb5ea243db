package io.davit.app.store;

import io.davit.app.cli.Logging;
import io.davit.app.server.StoreLocation;
import io.davit.app.up.flags.EtcdClientFlags;
import io.davit.app.up.flags.PostgresqlSchemaFlag;
import io.davit.storage.postgresql.Schema;
import java.nio.file.Path;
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
            @Mixin PostgresqlSchemaFlag schema) {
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
        long copied = source.read(destination::copyFrom);
        print("Copied " + copied + " objects from " + describe(source, from) + " to " + describe(destination, to));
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
