package io.davit.app.cli;

import java.nio.file.Path;

/** The paths that commands use when no option names one. */
public final class DefaultPaths {

    /** The data directory of {@code davit up}. */
    public static final Path DATA_DIRECTORY = Path.of(".davit");

    private DefaultPaths() {}
}
