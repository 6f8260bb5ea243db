package io.davit.kinds.codec;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ScannerException;

/** Translates YAML syntax errors into libyaml's messages, which kube-apiserver returns. */
final class YamlSyntaxErrors {

    /** The prefix of a SnakeYAML message, and libyaml's message for the same error. */
    private record Translation(String parserMessage, String libyamlMessage) {}

    private static final String BLOCK_COLLECTION_CONTEXT = "while parsing a block collection";

    private static final List<Translation> TRANSLATIONS = List.of(
            new Translation("mapping values are not allowed", "mapping values are not allowed in this context"),
            new Translation("mapping keys are not allowed", "mapping keys are not allowed in this context"),
            new Translation(
                    "sequence entries are not allowed", "block sequence entries are not allowed in this context"),
            new Translation("expected ',' or ']'", "did not find expected ',' or ']'"),
            new Translation("expected ',' or '}'", "did not find expected ',' or '}'"),
            new Translation("expected <block end>", "did not find expected key"),
            new Translation("expected the node content", "did not find expected node content"),
            new Translation("expected '<document start>'", "did not find expected <document start>"),
            new Translation("found undefined tag handle", "found undefined tag handle"),
            new Translation("found duplicate YAML directive", "found duplicate %YAML directive"),
            new Translation("duplicate tag handle", "found duplicate %TAG directive"),
            new Translation("found character", "found character that cannot start any token"),
            new Translation("found unexpected document separator", "found unexpected document indicator"),
            new Translation("found unknown escape character", "found unknown escape character"),
            new Translation("expected escape sequence", "did not find expected hexdecimal number"),
            new Translation("unexpected character found", "did not find expected alphabetic or numeric character"),
            new Translation("expected a comment or a line break", "did not find expected comment or line break"),
            new Translation("expected chomping or indentation", "did not find expected comment or line break"),
            new Translation("expected indentation indicator", "found an indentation indicator equal to 0"),
            new Translation("expected URI escape sequence", "did not find URI escaped octet"),
            new Translation("expected URI", "did not find expected tag URI"),
            new Translation("expected '!'", "did not find expected '!'"),
            new Translation("expected '>'", "did not find the expected '>'"),
            new Translation("expected ' '", "did not find expected whitespace or line break"),
            new Translation("expected alphabetic or numeric", "could not find expected directive name"));

    private YamlSyntaxErrors() {}

    /**
     * @param lastEvent the last event that was read
     */
    static String describe(MarkedYamlEngineException e, @Nullable Event lastEvent) {
        return "yaml: " + formatLine(e) + translateProblem(e, lastEvent);
    }

    /**
     * Formats the line number like libyaml, whose scanner counts from 1 and whose parser counts from 0, omitting it for
     * the first line.
     */
    private static String formatLine(MarkedYamlEngineException e) {
        int line = e.getProblemMark().map(Mark::getLine).orElse(0) + (lacksTrailingNewline(e) ? 1 : 0);
        if (line == 0) {
            return "";
        }
        return "line " + (e instanceof ScannerException ? line + 1 : line) + ": ";
    }

    /** Returns whether the input ends without a line break. libyaml still places the end on the following line. */
    private static boolean lacksTrailingNewline(MarkedYamlEngineException e) {
        @Nullable String problem = e.getProblem();
        return problem != null
                && problem.contains("<stream end>")
                && e.getProblemMark().map(Mark::getColumn).orElse(0) > 0;
    }

    /** Returns whether only line breaks lie between the scalar and the error. */
    private static boolean isErrorRightAfterScalar(ScalarEvent scalar, MarkedYamlEngineException e) {
        Optional<Mark> end = scalar.getEndMark();
        Optional<Mark> problem = e.getProblemMark();
        if (end.isEmpty() || problem.isEmpty()) {
            return false;
        }
        int lines = problem.get().getLine() - end.get().getLine();
        return problem.get().getIndex() - end.get().getIndex()
                == lines + problem.get().getColumn();
    }

    private static String translateProblem(MarkedYamlEngineException e, @Nullable Event lastEvent) {
        @Nullable String parserProblem = e.getProblem();
        String problem = parserProblem == null ? "" : parserProblem;
        if (problem.startsWith("found character '\\t")
                && lastEvent instanceof ScalarEvent scalar
                && isErrorRightAfterScalar(scalar, e)) {
            // The scalar could have continued on this line.
            switch (scalar.getScalarStyle()) {
                case PLAIN -> {
                    return "found a tab character that violates indentation";
                }
                case LITERAL, FOLDED -> {
                    return "found a tab character where an indentation space is expected";
                }
                default -> {}
            }
        }
        if (problem.startsWith("expected <block end>") && BLOCK_COLLECTION_CONTEXT.equals(e.getContext())) {
            return "did not find expected '-' indicator";
        }
        for (Translation translation : TRANSLATIONS) {
            if (problem.startsWith(translation.parserMessage())) {
                return translation.libyamlMessage();
            }
        }
        return problem;
    }
}
