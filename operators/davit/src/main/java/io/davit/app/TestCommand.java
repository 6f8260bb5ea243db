package io.davit.app;

import io.davit.app.cli.CommandException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * A placeholder that lists {@code davit test} in the help. The launcher script implements the command, because it needs
 * the sources.
 */
@Command(
        name = "test",
        description =
                "Runs the linters and the default tier of tests, as ./mvnw verify does, or the tests of one product.",
        mixinStandardHelpOptions = true)
final class TestCommand implements Callable<Integer> {

    @Parameters(
            arity = "0..1",
            paramLabel = "PRODUCT",
            description =
                    "sdk, control-plane, backup, autoscaling or policies. Skips the linters. Alternatively, affected lints and tests what your changes affect.")
    String product = "";

    @Option(names = "--e2e", description = "After PRODUCT, adds its e2e tests.")
    boolean e2e;

    @Override
    public Integer call() {
        throw new CommandException("tests can only run from a source checkout: use ./davit test");
    }
}
