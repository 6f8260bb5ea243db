package io.davit.app.up.flags;

import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import io.davit.storage.postgresql.PostgresqlOptions;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option for the store's schema in PostgreSQL. */
@OptionGroup(Heading.HIGH_AVAILABILITY)
public final class PostgresqlSchemaFlag {

    @Option(
            names = "--postgresql-schema",
            paramLabel = "NAME",
            description = "The store's schema in PostgreSQL (default: davit).")
    private @Nullable String schema;

    boolean isSet() {
        return schema != null;
    }

    public String name() {
        return schema == null ? PostgresqlOptions.DEFAULT_SCHEMA : schema;
    }

    public PostgresqlOptions toOptions(String url) {
        return new PostgresqlOptions(url, Map.of(), name());
    }
}
