package io.davit.app.policy;

import io.davit.admission.library.BuiltInPolicies;
import io.davit.app.cli.TextTable;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code davit policy list}: lists the built-in policies. */
@Command(
        name = "list",
        description = "Lists the built-in policies. Those marked with * are the default for davit policy check.",
        mixinStandardHelpOptions = true)
final class PolicyListCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        List<List<String>> rows = new ArrayList<>();
        for (String name : BuiltInPolicies.names()) {
            rows.add(List.of(
                    name + (BuiltInPolicies.DEFAULT_POLICIES.contains(name) ? " *" : ""),
                    BuiltInPolicies.description(name)));
        }
        PrintWriter out = spec.commandLine().getOut();
        out.print(TextTable.format(rows));
        out.flush();
    }
}
