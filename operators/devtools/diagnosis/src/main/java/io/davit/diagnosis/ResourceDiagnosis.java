package io.davit.diagnosis;

import io.davit.diagnosis.ObjectState.Level;
import io.davit.diagnosis.tree.ClusterReader;
import io.davit.diagnosis.tree.LiveObject;
import io.davit.diagnosis.tree.ObjectTree;
import io.davit.diagnosis.tree.ObjectTree.Found;
import io.davit.diagnosis.tree.ObjectTree.Relation;
import io.davit.diagnosis.tree.OperatorPods;
import io.davit.diagnosis.tree.TreeReader;
import io.davit.model.internal.TextTable;
import io.davit.operator.runtime.api.ObjectSource;
import io.davit.operator.runtime.explain.ResourceReport.Reconcile;
import io.davit.operator.runtime.reconcile.rollout.RolloutProgress;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains the state of a resource of any kind: the root cause in the first line, and then one section for each topic. */
public final class ResourceDiagnosis {

    private static final String INDENT = "  ";
    private static final int MAX_STATE_LENGTH = 160;

    /** Shown in any state, because a resource that waits for its turn in a rollout is ready. */
    private static final String UPDATE_PENDING_TYPE = "UpdatePending";

    /** A titled part of the output, which is omitted if it has no lines. */
    private record Section(String title, List<String> lines) {}

    private final Found root;
    private final OperatorPods.Responses operators;
    private final List<String> rollout;
    private final List<String> gaps;
    private final ObjectSource cluster;
    private final ObjectSource.Server server;
    private final IdentityHashMap<ObjectTree, ObjectState> states = new IdentityHashMap<>();

    private ResourceDiagnosis(
            TreeReader.Result tree, List<String> rollout, List<String> gaps, ObjectSource.Server server) {
        this.rollout = rollout;
        this.root = tree.root();
        this.operators = tree.operators();
        this.gaps = gaps;
        this.server = server;
        this.cluster = ObjectSource.of(server);
    }

    public static String explain(ClusterReader cluster, TreeReader.Result tree) {
        return new ResourceDiagnosis(
                        tree,
                        describeRollout(cluster, tree.root().object()),
                        cluster.gaps(),
                        path -> cluster.api().open(path, "*/*"))
                .format();
    }

    private static List<String> describeRollout(ClusterReader cluster, LiveObject resource) {
        HasMetadata model = resource.toModel();
        if (!RolloutProgress.isPaced(model)) {
            return List.of();
        }
        try {
            return RolloutProgress.describe(
                    resource.resourceName(), model, cluster.listMetadata(resource.type(), null, "labelSelector", ""));
        } catch (KubernetesClientException e) {
            return List.of("unknown, because the resources of other namespaces could not be listed: "
                    + ClusterReader.describe(e));
        }
    }

    private String format() {
        StringBuilder text = new StringBuilder(printable(headline())).append('\n');
        List<Section> sections = List.of(
                new Section("Last log lines", crashLogs()),
                new Section("Conditions", conditions()),
                new Section("Rollout", rollout),
                new Section("Objects", objects()),
                new Section("Objects in targets, as the operator sees them", objectsInTargets()),
                new Section("Could not be read, so objects may be missing above", gaps),
                new Section("Recent reconciles that wrote or failed", reconciles()));
        for (Section section : sections) {
            if (!section.lines().isEmpty()) {
                text.append('\n').append(section.title()).append(":\n");
                section.lines()
                        .forEach(line ->
                                text.append(INDENT).append(printable(line)).append('\n'));
            }
        }
        return text.toString();
    }

    private String headline() {
        LiveObject resource = root.object();
        Level level = stateOf(root).level();
        Optional<RootCause> cause = RootCause.find(root, this::stateOf);
        String verdict = resource.isBeingDeleted()
                ? " is being deleted"
                : level.isProblem()
                        ? " is not ready"
                        : level == Level.READY ? " is ready" : " does not report whether it is ready";
        boolean paused = resource.text("/metadata/annotations/davit.io~1paused").equalsIgnoreCase("true");
        boolean uncertain = !gaps.isEmpty()
                && cause.filter(each -> each.level() == Level.FAULT).isEmpty();
        return resource
                + verdict
                + (paused ? " and paused" : "")
                + cause.map(each -> (level.isProblem() ? ": " : ", but ") + describe(each))
                        .orElse("")
                + (uncertain ? " (some objects could not be read)" : "");
    }

    private String describe(RootCause cause) {
        String state = cause.object() instanceof Found found
                ? ObjectState.of(found, cluster, server, server).text()
                : stateOf(cause.object()).text();
        return cause.depth() == 0 ? state : nameOf(cause.object()) + ": " + state;
    }

    private List<String> crashLogs() {
        return RootCause.find(root, this::stateOf).map(RootCause::object).orElse(null) instanceof Found cause
                        && cause.object().is("Pod")
                ? new PodDiagnosis(cluster, server, cause.object().as(Pod.class)).crashLogs()
                : List.of();
    }

    private List<String> conditions() {
        record Text(String reason, String message) {}
        List<String> lines = new ArrayList<>();
        StatusCondition.of(root.object()).stream()
                .filter(each -> each.isAbnormal() || each.type().equals(UPDATE_PENDING_TYPE))
                .collect(Collectors.groupingBy(
                        each -> new Text(each.reason(), each.message()),
                        LinkedHashMap::new,
                        Collectors.mapping(each -> each.type() + "=" + each.status(), Collectors.joining(", "))))
                .forEach((text, states) -> {
                    lines.add(states + (text.reason().isEmpty() ? "" : ": " + text.reason()));
                    text.message().lines().forEach(line -> lines.add(INDENT + line));
                });
        return lines;
    }

    private List<String> objects() {
        TextTable table = new TextTable();
        addRows(root, "", "", table);
        return table.toString().lines().toList();
    }

    private List<String> objectsInTargets() {
        TextTable table = new TextTable();
        operators.reports().stream()
                .flatMap(each -> each.report().targets().stream())
                .distinct()
                .forEach(each -> {
                    if (!each.problem().isEmpty()) {
                        table.add(List.of(each.target(), "all objects", "unknown: " + each.problem()));
                    }
                    each.statesByObject().forEach((object, state) -> table.add(List.of(each.target(), object, state)));
                });
        return table.toString().lines().toList();
    }

    private void addRows(ObjectTree node, String branch, String indent, TextTable table) {
        String state = printable(stateOf(node).text());
        table.add(List.of(
                branch + nameOf(node) + (node.relation() == Relation.DEPENDENT ? "" : " (related)"),
                state.length() > MAX_STATE_LENGTH ? state.substring(0, MAX_STATE_LENGTH) + "..." : state));
        List<ObjectTree> children = node instanceof Found found ? found.children() : List.of();
        for (int i = 0; i < children.size(); i++) {
            boolean last = i == children.size() - 1;
            addRows(children.get(i), indent + (last ? "`- " : "|- "), indent + (last ? "   " : "|  "), table);
        }
    }

    private List<String> reconciles() {
        record Entry(String origin, Reconcile reconcile) {}
        List<String> lines = new ArrayList<>();
        operators.reports().stream()
                .flatMap(each ->
                        each.report().reconciles().stream().map(reconcile -> new Entry(each.origin(), reconcile)))
                .sorted(Comparator.comparing(each -> each.reconcile().at()))
                .forEach(each -> {
                    Reconcile reconcile = each.reconcile();
                    lines.add(reconcile.at() + " in " + each.origin()
                            + (reconcile.count() > 1 ? ", the last of " + reconcile.count() + " alike" : "")
                            + (reconcile.trigger().isEmpty() ? "" : ", because " + reconcile.trigger()));
                    Stream.concat(reconcile.actions().stream(), reconcile.problems().stream())
                            .forEach(line -> lines.add(INDENT + line));
                });
        if (!operators.reports().isEmpty() && lines.isEmpty()) {
            lines.add("none that the operator remembers");
        }
        if (operators.reports().isEmpty() && root.object().isCustomResource()) {
            lines.add("unknown, like the related objects: no pod of a Davit operator has reported on this resource");
        }
        if (!lines.isEmpty()) {
            lines.addAll(operators.failures());
        }
        return lines;
    }

    /** Reads no logs, because only the first line has room for a container's last message. */
    private ObjectState stateOf(ObjectTree node) {
        return states.computeIfAbsent(node, any -> switch (node) {
            case Found found -> ObjectState.of(found, cluster, server, path -> InputStream.nullInputStream());
            case ObjectTree.Missing missing ->
                new ObjectState(
                        missing.relation() == Relation.REQUIRED ? Level.FAULT : Level.NOTABLE, "it does not exist");
            case ObjectTree.Unknown unknown -> new ObjectState(Level.NOTABLE, "unknown: " + unknown.cause());
        });
    }

    private static String nameOf(ObjectTree node) {
        return switch (node) {
            case Found found -> found.object().toString();
            case ObjectTree.Missing missing -> missing.name();
            case ObjectTree.Unknown unknown -> unknown.name();
        };
    }

    /** Messages and logs are other people's text, which must neither add lines nor control the terminal. */
    static String printable(String text) {
        return text.replaceAll("\\p{Cc}+", " ");
    }
}
