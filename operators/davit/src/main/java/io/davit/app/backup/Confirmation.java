package io.davit.app.backup;

import io.davit.app.cli.CommandException;
import java.io.Console;
import java.util.List;
import java.util.Locale;

/** Asks the user on the terminal. */
final class Confirmation {

    private Confirmation() {}

    /** Returns true only for an explicit yes. */
    static boolean ask(String question) {
        return ask(question, "add --yes");
    }

    /** @param alternative what to do without a terminal */
    static boolean ask(String question, String alternative) {
        Console console = System.console();
        if (console == null || !console.isTerminal()) {
            throw new CommandException("cannot ask for confirmation without a terminal: " + alternative);
        }
        String response = console.readLine("%s [y/N] ", question);
        return response != null && List.of("y", "yes").contains(response.strip().toLowerCase(Locale.ROOT));
    }
}
