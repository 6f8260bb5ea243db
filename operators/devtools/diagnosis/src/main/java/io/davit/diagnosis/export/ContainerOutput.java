package io.davit.diagnosis.export;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.diagnosis.tree.ClusterReader;
import io.davit.diagnosis.tree.ContainerLogs;
import io.davit.diagnosis.tree.LiveObject;
import io.davit.operator.client.Messages;
import io.davit.operator.runtime.api.JsonStrings;
import io.davit.operator.runtime.api.ObjectSource;
import io.davit.operator.runtime.reconcile.diagnosis.PodFault;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What containers wrote before they terminated. It can hold any password, including one that is in no Secret, so all of
 * it is removed, and so are the words of other messages that quote a part of it.
 */
final class ContainerOutput {

    private static final String PLACEHOLDER = "[redacted]";
    private static final int LOG_LINES = 200;
    private static final int FRAGMENT_LENGTH = Placeholders.MIN_SEARCHED_LENGTH;
    private static final Pattern WORD = Pattern.compile("\\S+");

    /** Every substring of that length, because a quotation may be truncated or escaped. */
    private final Set<String> fragments = new HashSet<>();

    private final Set<String> shortLines = new HashSet<>();

    private ContainerOutput() {}

    /** Reads the termination messages of the pods among the objects, and the logs of their terminated containers. */
    static ContainerOutput read(List<LiveObject> objects, ObjectSource.Server server) {
        ContainerOutput output = new ContainerOutput();
        objects.stream()
                .flatMap(ContainerOutput::terminations)
                .flatMap(each -> each.path("message").asText().lines())
                .forEach(output::add);
        List<Pod> pods = objects.stream()
                .filter(each -> each.is("Pod"))
                .map(each -> each.as(Pod.class))
                .toList();
        ClusterReader.inParallel(pods, pod -> logsOf(pod, server)).forEach(lines -> lines.forEach(output::add));
        return output;
    }

    private static List<String> logsOf(Pod pod, ObjectSource.Server server) {
        return PodFault.containersOf(pod)
                .filter(each -> Stream.of(each.getState(), each.getLastState())
                        .anyMatch(state -> state != null && state.getTerminated() != null))
                .flatMap(each -> ContainerLogs.ofLastTermination(server, pod, each, LOG_LINES).stream())
                .toList();
    }

    /** Also finds the container states that a custom resource has copied into its status. */
    private static Stream<ObjectNode> terminations(LiveObject object) {
        return object.json().path("status").findValues("terminated").stream()
                .filter(each -> each.path("message").isTextual())
                .map(ObjectNode.class::cast);
    }

    private void add(String line) {
        String text = line.strip().replaceAll("\\s+", " ");
        if (text.length() < FRAGMENT_LENGTH && text.chars().anyMatch(Character::isLetterOrDigit)) {
            shortLines.add(text);
        }
        for (int end = FRAGMENT_LENGTH; end <= text.length(); end++) {
            fragments.add(text.substring(end - FRAGMENT_LENGTH, end));
        }
    }

    /** Changes the object's JSON. Single words of a status stay unless they are a message, because they may be names or constants. */
    void removeFrom(LiveObject object) {
        JsonNode reported = object.is("Event") ? object.json() : object.json().path("status");
        JsonStrings.replace(reported, text -> text.contains(" ") ? mask(text) : text);
        for (JsonNode parent : reported.findParents("message")) {
            if (parent.get("message").textValue() instanceof String word && !word.contains(" ")) {
                ((ObjectNode) parent).put("message", mask(word));
            }
        }
        terminations(object).forEach(each -> each.put("message", PLACEHOLDER));
    }

    private String mask(String text) {
        BitSet quoted = new BitSet();
        String spaced = text.replaceAll("\\s", " ");
        for (int end = FRAGMENT_LENGTH; end <= spaced.length(); end++) {
            if (fragments.contains(spaced.substring(end - FRAGMENT_LENGTH, end))) {
                quoted.set(end - FRAGMENT_LENGTH, end);
            }
        }
        for (String line : shortLines) {
            for (int start = text.indexOf(line); start >= 0; start = text.indexOf(line, start + 1)) {
                quoted.set(start, start + line.length());
            }
        }
        return Messages.redact(WORD.matcher(text)
                .replaceAll(word -> quoted.get(word.start(), word.end()).isEmpty() ? "$0" : PLACEHOLDER));
    }
}
