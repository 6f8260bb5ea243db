package io.davit.builtin.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Computes a unified diff of two strings, with three lines of context and no file names.
 *
 * <p>It reproduces the diffs in kube-apiserver's messages, and limits its work, because a client chooses the input. The
 * time that java-diff-utils takes grows with the square of the number of changes.
 */
final class LineDiff {

    /*
     * Gestalt pattern matching (Ratcliff and Obershelp): take the longest run of equal lines, then the same to its left and to its
     * right. Lines that are more than 1 % of a long text are too common to start a run. The grouping into hunks is the usual one.
     */

    private static final int CONTEXT_LINES = 3;
    private static final int AUTOJUNK_THRESHOLD = 200;
    private static final int MAX_DEPTH = 500;

    /** The remaining budget of line comparisons. Once it is used up, the rest counts as changed. */
    private long remainingComparisons = 3_000_000;

    private record MatchingBlock(int oldStart, int newStart, int size) {}

    private enum Tag {
        EQUAL,
        CHANGE
    }

    private record Opcode(Tag tag, int oldStart, int oldEnd, int newStart, int newEnd) {}

    private final List<String> oldLines;
    private final List<String> newLines;
    private final Map<String, List<Integer>> newLineIndexes = new HashMap<>();

    private LineDiff(List<String> oldLines, List<String> newLines) {
        this.oldLines = oldLines;
        this.newLines = newLines;
        for (int i = 0; i < newLines.size(); i++) {
            newLineIndexes
                    .computeIfAbsent(newLines.get(i), line -> new ArrayList<>())
                    .add(i);
        }
        if (newLines.size() >= AUTOJUNK_THRESHOLD) {
            int max = newLines.size() / 100 + 1;
            Set<String> popular = new HashSet<>();
            newLineIndexes.forEach((line, indexes) -> {
                if (indexes.size() > max) {
                    popular.add(line);
                }
            });
            newLineIndexes.keySet().removeAll(popular);
        }
    }

    static String unifiedDiff(List<String> a, List<String> b) {
        LineDiff diff = new LineDiff(a, b);
        StringBuilder text = new StringBuilder();
        for (List<Opcode> hunk : groupIntoHunks(diff.computeOpcodes())) {
            diff.writeHunk(hunk, text);
        }
        return text.toString();
    }

    private void writeHunk(List<Opcode> hunk, StringBuilder text) {
        Opcode first = hunk.get(0);
        Opcode last = hunk.get(hunk.size() - 1);
        text.append("@@ -")
                .append(formatRange(first.oldStart(), last.oldEnd()))
                .append(" +")
                .append(formatRange(first.newStart(), last.newEnd()))
                .append(" @@\n");
        for (Opcode step : hunk) {
            if (step.tag() == Tag.EQUAL) {
                oldLines.subList(step.oldStart(), step.oldEnd())
                        .forEach(line -> text.append(' ').append(line).append('\n'));
            } else {
                oldLines.subList(step.oldStart(), step.oldEnd())
                        .forEach(line -> text.append('-').append(line).append('\n'));
                newLines.subList(step.newStart(), step.newEnd())
                        .forEach(line -> text.append('+').append(line).append('\n'));
            }
        }
    }

    private static String formatRange(int from, int to) {
        int length = to - from;
        if (length == 1) {
            return Integer.toString(from + 1);
        }
        return (length == 0 ? from : from + 1) + "," + length;
    }

    private List<Opcode> computeOpcodes() {
        List<Opcode> steps = new ArrayList<>();
        int atA = 0;
        int atB = 0;
        for (MatchingBlock block : findMatchingBlocks()) {
            if (atA < block.oldStart() || atB < block.newStart()) {
                steps.add(new Opcode(Tag.CHANGE, atA, block.oldStart(), atB, block.newStart()));
            }
            atA = block.oldStart() + block.size();
            atB = block.newStart() + block.size();
            if (block.size() > 0) {
                steps.add(new Opcode(Tag.EQUAL, block.oldStart(), atA, block.newStart(), atB));
            }
        }
        return steps;
    }

    /** Returns the merged runs of equal lines in order, followed by an empty sentinel. */
    private List<MatchingBlock> findMatchingBlocks() {
        List<MatchingBlock> blocks = new ArrayList<>();
        collectMatches(0, oldLines.size(), 0, newLines.size(), 0, blocks);
        blocks.add(new MatchingBlock(oldLines.size(), newLines.size(), 0));
        List<MatchingBlock> joined = new ArrayList<>();
        for (MatchingBlock block : blocks) {
            MatchingBlock before = joined.isEmpty() ? null : joined.get(joined.size() - 1);
            if (before != null
                    && before.oldStart() + before.size() == block.oldStart()
                    && before.newStart() + before.size() == block.newStart()
                    && block.size() > 0) {
                joined.set(
                        joined.size() - 1,
                        new MatchingBlock(before.oldStart(), before.newStart(), before.size() + block.size()));
            } else {
                joined.add(block);
            }
        }
        return joined;
    }

    private void collectMatches(int fromA, int toA, int fromB, int toB, int depth, List<MatchingBlock> matches) {
        int restA = fromA;
        int restB = fromB;
        MatchingBlock longest = findLongestMatch(restA, toA, restB, toB);
        while (longest.size() > 0 && depth < MAX_DEPTH) {
            collectMatches(restA, longest.oldStart(), restB, longest.newStart(), depth + 1, matches);
            matches.add(longest);
            restA = longest.oldStart() + longest.size();
            restB = longest.newStart() + longest.size();
            longest = findLongestMatch(restA, toA, restB, toB);
        }
    }

    private MatchingBlock findLongestMatch(int fromA, int toA, int fromB, int toB) {
        int bestA = fromA;
        int bestB = fromB;
        int size = 0;
        Map<Integer, Integer> runs = new HashMap<>();
        for (int i = fromA; i < toA && remainingComparisons > 0; i++) {
            Map<Integer, Integer> next = new HashMap<>();
            List<Integer> indexes = newLineIndexes.getOrDefault(oldLines.get(i), List.of());
            remainingComparisons -= indexes.size() + 1;
            for (int j : indexes) {
                if (j < fromB) {
                    continue;
                }
                if (j >= toB) {
                    break;
                }
                int run = runs.getOrDefault(j - 1, 0) + 1;
                next.put(j, run);
                if (run > size) {
                    bestA = i - run + 1;
                    bestB = j - run + 1;
                    size = run;
                }
            }
            runs = next;
        }
        while (bestA > fromA && bestB > fromB && oldLines.get(bestA - 1).equals(newLines.get(bestB - 1))) {
            bestA--;
            bestB--;
            size++;
        }
        while (bestA + size < toA
                && bestB + size < toB
                && oldLines.get(bestA + size).equals(newLines.get(bestB + size))) {
            size++;
        }
        return new MatchingBlock(bestA, bestB, size);
    }

    private static List<List<Opcode>> groupIntoHunks(List<Opcode> steps) {
        List<List<Opcode>> hunks = new ArrayList<>();
        List<Opcode> hunk = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            Opcode step = steps.get(i);
            if (step.tag() == Tag.CHANGE) {
                hunk.add(step);
                continue;
            }
            boolean first = i == 0;
            boolean last = i == steps.size() - 1;
            int length = step.oldEnd() - step.oldStart();
            if (first || !last && length > 2 * CONTEXT_LINES) {
                if (!first) {
                    hunk.add(firstContextLines(step));
                    hunks.add(hunk);
                    hunk = new ArrayList<>();
                }
                hunk.add(lastContextLines(step));
            } else {
                hunk.add(last ? firstContextLines(step) : step);
            }
        }
        if (hunk.stream().anyMatch(step -> step.tag() == Tag.CHANGE)) {
            hunks.add(hunk);
        }
        return hunks;
    }

    private static Opcode firstContextLines(Opcode step) {
        int keep = Math.min(CONTEXT_LINES, step.oldEnd() - step.oldStart());
        return new Opcode(Tag.EQUAL, step.oldStart(), step.oldStart() + keep, step.newStart(), step.newStart() + keep);
    }

    private static Opcode lastContextLines(Opcode step) {
        int keep = Math.min(CONTEXT_LINES, step.oldEnd() - step.oldStart());
        return new Opcode(Tag.EQUAL, step.oldEnd() - keep, step.oldEnd(), step.newEnd() - keep, step.newEnd());
    }
}
