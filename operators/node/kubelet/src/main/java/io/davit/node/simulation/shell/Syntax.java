package io.davit.node.simulation.shell;

import java.util.List;
import java.util.stream.Stream;

/** The syntax tree of a script. Words are unexpanded, with their quotes and dollar signs. */
sealed interface Syntax {

    /** Returns the command names that appear literally in the script. */
    Stream<String> commands();

    /**
     * @param to a file, or {@code &1} to duplicate another stream
     */
    record Redirect(int stream, String operator, String to) {}

    record Command(List<String> words, List<Redirect> redirects) implements Syntax {
        @Override
        public Stream<String> commands() {
            return words.stream()
                    .filter(word -> !word.matches("(?s)[A-Za-z_][A-Za-z0-9_]*=.*"))
                    .limit(1);
        }
    }

    record Pipeline(List<Syntax> parts, boolean not) implements Syntax {
        @Override
        public Stream<String> commands() {
            return parts.stream().flatMap(Syntax::commands);
        }
    }

    /**
     * @param and true for {@code &&}, false for {@code ||}
     */
    record Either(Syntax left, boolean and, Syntax right) implements Syntax {
        @Override
        public Stream<String> commands() {
            return Stream.concat(left.commands(), right.commands());
        }
    }

    record Sequence(List<Syntax> parts) implements Syntax {
        @Override
        public Stream<String> commands() {
            return parts.stream().flatMap(Syntax::commands);
        }
    }

    record Loop(Syntax condition, boolean until, Syntax body) implements Syntax {
        @Override
        public Stream<String> commands() {
            return Stream.concat(condition.commands(), body.commands());
        }
    }

    record Each(String name, List<String> words, Syntax body) implements Syntax {
        @Override
        public Stream<String> commands() {
            return body.commands();
        }
    }

    record Choice(Syntax condition, Syntax then, Syntax otherwise) implements Syntax {
        @Override
        public Stream<String> commands() {
            return Stream.of(condition, then, otherwise).flatMap(Syntax::commands);
        }
    }
}
