package io.davit.kubelet.simulation.shell;

import java.util.List;
import java.util.stream.Stream;

/** The syntax tree of a script. Words are unexpanded, with their quotes and dollar signs. */
sealed interface ShellSyntax {

    /** Returns the command names that appear literally in the script. */
    Stream<String> commandNames();

    /**
     * @param target a file, or {@code &1} to duplicate another stream
     */
    record Redirect(int fileDescriptor, String operator, String target) {}

    record Command(List<String> words, List<Redirect> redirects) implements ShellSyntax {
        @Override
        public Stream<String> commandNames() {
            return words.stream()
                    .filter(word -> !word.matches("(?s)[A-Za-z_][A-Za-z0-9_]*=.*"))
                    .limit(1);
        }
    }

    record Pipeline(List<ShellSyntax> parts, boolean negated) implements ShellSyntax {
        @Override
        public Stream<String> commandNames() {
            return parts.stream().flatMap(ShellSyntax::commandNames);
        }
    }

    /**
     * @param isAnd true for {@code &&}, false for {@code ||}
     */
    record AndOr(ShellSyntax left, boolean isAnd, ShellSyntax right) implements ShellSyntax {
        @Override
        public Stream<String> commandNames() {
            return Stream.concat(left.commandNames(), right.commandNames());
        }
    }

    record Sequence(List<ShellSyntax> parts) implements ShellSyntax {
        @Override
        public Stream<String> commandNames() {
            return parts.stream().flatMap(ShellSyntax::commandNames);
        }
    }

    record Loop(ShellSyntax condition, boolean until, ShellSyntax body) implements ShellSyntax {
        @Override
        public Stream<String> commandNames() {
            return Stream.concat(condition.commandNames(), body.commandNames());
        }
    }

    record ForLoop(String variableName, List<String> words, ShellSyntax body) implements ShellSyntax {
        @Override
        public Stream<String> commandNames() {
            return body.commandNames();
        }
    }

    record IfClause(ShellSyntax condition, ShellSyntax thenBranch, ShellSyntax elseBranch) implements ShellSyntax {
        @Override
        public Stream<String> commandNames() {
            return Stream.of(condition, thenBranch, elseBranch).flatMap(ShellSyntax::commandNames);
        }
    }
}
