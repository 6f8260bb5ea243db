package io.davit.app.backup;

import io.davit.backup.recovery.RecoveryPlan;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.stream.Stream;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** {@code --overwrite}, which stands for all existing data unless names are attached to it. */
final class OverwriteOption {

    static final String NAME = "--overwrite";

    /** As for any flag, {@code --overwrite=true} and {@code --overwrite=false} are valid. */
    private static final String ALL = "true";

    private static final String NOTHING = "false";

    @Option(
            names = NAME,
            arity = "0..1",
            paramLabel = "NAMES",
            split = ",",
            preprocessor = AttachedValueOnly.class,
            description =
                    "Stops the workloads of existing volumes, and replaces the data of those volumes and of running databases. --overwrite=NAMES replaces only these volumes, dumps or Secrets. With --yes, this applies to any cluster: prefer --dry-run and --approve.")
    private List<String> values = List.of();

    /** Leaves the next word to be the name of the Backup. */
    static final class AttachedValueOnly implements IParameterPreprocessor {
        @Override
        public boolean preprocess(
                Stack<String> arguments, CommandSpec command, ArgSpec option, Map<String, Object> info) {
            if (" ".equals(info.get("separator"))) {
                arguments.push(ALL);
            }
            return false;
        }
    }

    boolean isGiven() {
        return values.contains(ALL) || !names().isEmpty();
    }

    List<String> names() {
        return values.stream()
                .filter(value -> !value.equals(ALL) && !value.equals(NOTHING))
                .toList();
    }

    RecoveryPlan applyTo(RecoveryPlan plan) {
        return plan.overwriting(
                Stream.concat(names().stream(), plan.existingData().stream().filter(_ -> values.contains(ALL)))
                        .toList());
    }
}
