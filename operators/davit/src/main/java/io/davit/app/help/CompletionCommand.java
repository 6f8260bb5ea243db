package io.davit.app.help;

import java.io.PrintWriter;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code davit completion}: prints a shell completion script. */
@Command(
        name = "completion",
        description = "Prints the completion script for a shell.",
        footer = "To load it in the current shell: source <(davit completion bash)",
        mixinStandardHelpOptions = true)
public final class CompletionCommand implements Runnable {

    /** One script serves both, because it loads zsh's emulation of bash completion. */
    enum Shell {
        BASH,
        ZSH
    }

    @Parameters(paramLabel = "SHELL", description = "bash or zsh.")
    private Shell shell = Shell.BASH;

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        CommandLine davit = spec.root().commandLine();
        PrintWriter out = spec.commandLine().getOut();
        if (shell == Shell.ZSH) {
            out.print("(( $+functions[compdef] )) || { autoload -Uz compinit && compinit }\n");
        }
        out.print(AutoComplete.bash(davit.getCommandName(), davit));
        out.flush();
    }
}
