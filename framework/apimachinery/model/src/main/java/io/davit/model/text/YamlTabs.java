package io.davit.model.text;

import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.scanner.Scanner;
import org.snakeyaml.engine.v2.scanner.ScannerImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;
import org.snakeyaml.engine.v2.tokens.ScalarToken;
import org.snakeyaml.engine.v2.tokens.Token;

/**
 * Prepares YAML for SnakeYAML, which Jackson and fabric8 also use. It rejects a tab between tokens or at the end of a line, where
 * YAML, kubectl and kube-apiserver accept one.
 *
 * @see <a href="https://yaml.org/spec/1.2.2/#62-separation-spaces">YAML 1.2, separation spaces</a>
 */
public final class YamlTabs {

    /** Bounds the scan, whose time per token grows with the depth of flow collections. */
    private static final long MAX_FLOW_LEVELS = 10_000_000;

    private static final LoadSettings LOAD_SETTINGS =
            LoadSettings.builder().setCodePointLimit(Integer.MAX_VALUE).build();

    private YamlTabs() {}

    /** Replaces each separating tab with a space. Tabs in scalars and in indentation stay, and no position changes. */
    public static String toSpaces(String yaml) {
        if (yaml.indexOf('\t') < 0) {
            return yaml;
        }
        int[] original = yaml.codePoints().toArray();
        int[] spaced = replaceTabsAfterIndentation(original);
        Scanner scanner =
                new ScannerImpl(LOAD_SETTINGS, new StreamReader(LOAD_SETTINGS, new String(spaced, 0, spaced.length)));
        int depth = 0;
        long levels = 0;
        try {
            while (scanner.hasNext()) {
                Token token = scanner.next();
                switch (token.getTokenId()) {
                    case FlowMappingStart, FlowSequenceStart -> levels += ++depth;
                    case FlowMappingEnd, FlowSequenceEnd -> depth = Math.max(0, depth - 1);
                    case Scalar -> restoreTabsInScalar((ScalarToken) token, original, spaced);
                    default -> {}
                }
                if (levels > MAX_FLOW_LEVELS) {
                    return yaml;
                }
            }
        } catch (YamlEngineException ignored) {
            // The caller's parser stops at the same place, and reports it.
        }
        return new String(spaced, 0, spaced.length);
    }

    /** The dash of a block sequence entry counts as indentation. */
    private static int[] replaceTabsAfterIndentation(int[] text) {
        int[] spaced = text.clone();
        boolean indentation = true;
        for (int i = 0; i < text.length; i++) {
            if (isLineBreak(text[i])) {
                indentation = true;
            } else if (indentation) {
                indentation = isBlank(text[i]) || (text[i] == '-' && i + 1 < text.length && isBlank(text[i + 1]));
            } else if (text[i] == '\t') {
                spaced[i] = ' ';
            }
        }
        return spaced;
    }

    private static void restoreTabsInScalar(ScalarToken scalar, int[] original, int[] spaced) {
        int start = scalar.getStartMark().orElseThrow().getIndex();
        int end = scalar.getEndMark().orElseThrow().getIndex();
        if (scalar.getStyle() == ScalarStyle.LITERAL || scalar.getStyle() == ScalarStyle.FOLDED) {
            // The header line is not content.
            while (start < end && !isLineBreak(original[start])) {
                start++;
            }
        }
        System.arraycopy(original, start, spaced, start, end - start);
    }

    private static boolean isBlank(int character) {
        return character == ' ' || character == '\t';
    }

    private static boolean isLineBreak(int character) {
        return character == '\n' || character == '\r';
    }
}
