package io.davit.scheduler.explanation;

import static java.util.stream.Collectors.joining;

import io.davit.model.internal.TextTable;
import io.davit.scheduler.cluster.ClusterSnapshot;
import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.plugin.ScorePlugin;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A table of node scores, best node first. Only scores that differ between nodes get a column; the others are listed
 * below the table.
 */
final class ScoreTable {

    private final List<NodeInfo> nodes;
    private final List<Column> columns;

    private record Column(ScorePlugin.WeightedPlugin plugin, long[] scores) {

        boolean distinguishesNodes() {
            return Arrays.stream(scores).distinct().count() > 1;
        }
    }

    ScoreTable(PodInfo pod, List<NodeInfo> nodes, ClusterSnapshot cluster, List<ScorePlugin.WeightedPlugin> plugins) {
        this.nodes = nodes;
        this.columns = plugins.stream()
                .map(each -> new Column(each, each.score().scoreNodes(pod, nodes, cluster)))
                .toList();
    }

    private long totalScore(int nodeIndex) {
        return columns.stream()
                .mapToLong(each -> each.plugin().weight() * each.scores()[nodeIndex])
                .sum();
    }

    @Override
    public String toString() {
        List<Column> distinguishing =
                columns.stream().filter(Column::distinguishesNodes).toList();
        TextTable table = new TextTable();
        List<String> header = new ArrayList<>(List.of("NODE", "TOTAL"));
        distinguishing.forEach(
                each -> header.add(each.plugin().name() + " ×" + each.plugin().weight()));
        table.add(header);
        IntStream.range(0, nodes.size())
                .boxed()
                .sorted(Comparator.comparing((Integer nodeIndex) -> totalScore(nodeIndex))
                        .reversed())
                .forEach(nodeIndex -> {
                    List<String> line = new ArrayList<>(
                            List.of(nodes.get(nodeIndex).name(), String.valueOf(totalScore(nodeIndex))));
                    distinguishing.forEach(each -> line.add(String.valueOf(each.scores()[nodeIndex])));
                    table.add(line);
                });
        String same = columns.stream()
                .filter(each -> !each.distinguishesNodes())
                .map(each -> each.plugin().name() + " " + each.scores()[0])
                .collect(joining(", "));
        return table + (same.isEmpty() ? "" : "Same score on all nodes: " + same + ".\n");
    }
}
