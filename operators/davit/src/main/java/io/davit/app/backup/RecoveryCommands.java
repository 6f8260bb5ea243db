package io.davit.app.backup;

import io.davit.backup.recovery.Approval;
import io.davit.backup.recovery.RecoveryPlan;
import io.davit.locations.command.AcknowledgedCommand;
import io.davit.repository.run.RunId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Writes the commands that follow this one, with its run and its options, ready to be pasted into a shell. */
final class RecoveryCommands {

    private static final Set<String> CONSENT_OPTIONS = Set.of("--dry-run", "--yes", "--approve", OverwriteOption.NAME);

    private final ParseResult arguments;
    private final RunId run;
    private final Function<RecoveryPlan, Approval> approvals;

    RecoveryCommands(ParseResult arguments, RunId run, Function<RecoveryPlan, Approval> approvals) {
        this.arguments = arguments;
        this.run = run;
        this.approvals = approvals;
    }

    /** Returns the command that carries out this plan on this cluster, and no other. */
    String toApprove(RecoveryPlan plan) {
        return render(plan, Stream.of("--approve", approvals.apply(plan).toString()));
    }

    /** Returns the dry run of this plan with more options. */
    String toReview(RecoveryPlan plan, String... options) {
        return render(plan, Stream.concat(Stream.of("--dry-run"), Stream.of(options)));
    }

    private String render(RecoveryPlan plan, Stream<String> ending) {
        List<String> words = new ArrayList<>(List.of(program(), "backup", "recover", run.series(), run.name()));
        for (OptionSpec option : arguments.matchedOptionsSet()) {
            if (!CONSENT_OPTIONS.contains(option.longestName())) {
                if (option.arity().max() == 0) {
                    words.add(option.longestName() + (Boolean.TRUE.equals(option.getValue()) ? "" : "=false"));
                } else {
                    option.originalStringValues().forEach(value -> words.addAll(List.of(option.longestName(), value)));
                }
            }
        }
        if (!plan.overwritten().isEmpty()) {
            words.add(OverwriteOption.NAME + "=" + String.join(",", plan.overwritten()));
        }
        return Stream.concat(words.stream(), ending)
                .map(word -> word.matches("[A-Za-z0-9_@%+=:,./-]+") ? word : AcknowledgedCommand.quote(word))
                .collect(Collectors.joining(" "));
    }

    /** The launcher of a checkout is not on the PATH. */
    private static String program() {
        boolean inCheckout = Files.isRegularFile(Path.of("davit"))
                && System.getProperty("java.class.path", "")
                        .startsWith(Path.of("operators").toAbsolutePath().toString());
        return inCheckout ? "./davit" : "davit";
    }
}
