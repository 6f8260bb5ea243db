package io.davit.kubelet.simulation.shell;

import java.util.List;
import java.util.stream.Stream;

/** The syntax tree of a script. Words are unexpanded, with their quotes and dollar signs. */
sealed interface ShellSyntax {

    /** Returns the command names that appear literally in the script. */
    Stream<String> commands();

    /**
     * @param target a file, or {@code &1} to duplicate another stream
     */
    record Redirect(int stream, String operator, String target) {}

    record Command(List<String> words, List<Redirect> redirects) implements ShellSyntax {
        @Override
        public Stream<String> commands() {
            return words.stream()
                    .filter(word -> !word.matches("(?s)[A-Za-z_][A-Za-z0-9_]*=.*"))
                    .limit(1);
        }
    }

    record Pipeline(List<ShellSyntax> parts, boolean negated) implements ShellSyntax {
        @Override
        public Stream<String> commands() {
            return parts.stream().flatMap(ShellSyntax::commands);
        }
    }

    /**
     * @param isAnd true for {@code &&}, false for {@code ||}
     */
    record AndOr(ShellSyntax left, boolean isAnd, ShellSyntax right) implements ShellSyntax {
        @Override
        public Stream<String> commands() {
            return Stream.concat(left.commands(), right.commands());
        }
    }

    record Sequence(List<ShellSyntax> parts) implements ShellSyntax {
        @Override
        public Stream<String> commands() {
            return parts.stream().flatMap(ShellSyntax::commands);
        }
    }

    record Loop(ShellSyntax condition, boolean until, ShellSyntax body) implements ShellSyntax {
        @Override
        public Stream<String> commands() {
            return Stream.concat(condition.commands(), body.commands());
        }
    }

    record ForLoop(String name, List<String> words, ShellSyntax body) implements ShellSyntax {
        @Override
        public Stream<String> commands() {
            return body.commands();
        }
    }

    record IfClause(ShellSyntax condition, ShellSyntax thenBranch, ShellSyntax elseBranch) implements ShellSyntax {
        @Override
        public Stream<String> commands() {
            return Stream.of(condition, thenBranch, elseBranch).flatMap(ShellSyntax::commands);
        }
    }
}
