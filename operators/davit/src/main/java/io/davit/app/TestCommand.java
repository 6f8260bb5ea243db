package io.davit.app;

import io.davit.app.cli.CommandException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/**
 * A placeholder that lists {@code davit test} in the help. The launcher script implements the command, because it needs
 * the sources.
 */
@Command(
        name = "test",
        description = "Runs the linters and the default tier of tests, as ./mvnw verify does.",
        mixinStandardHelpOptions = true)
final class TestCommand implements Callable<Integer> {

    @Override
    public Integer call() {
        throw new CommandException("tests can only run from a source checkout: use ./davit test");
    }
}
