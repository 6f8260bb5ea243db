package io.davit.cri;

import io.davit.cri.api.CriClient.SandboxSummary;
import io.davit.cri.linux.HostInfo;
import io.davit.cri.linux.NodeException;
import io.davit.cri.volumes.NodeDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Keeps the agent of one data directory away from the pods of another. An agent removes every pod that its cluster does
 * not know, so each sandbox is labeled with the ID of the node directory that created it.
 */
final class RuntimeOwnership {

    private static final String NODE_ID_LABEL = "davit.io/node-id";
    private static final String NODE_DIRECTORY_LABEL = "davit.io/node-directory";

    private RuntimeOwnership() {}

    /** Returns the labels for the sandboxes of a node directory, and gives it an ID if it has none. */
    static Map<String, String> sandboxLabels(Path directory) {
        try {
            if (readNodeId(directory).isEmpty()) {
                Files.writeString(
                        directory.resolve("id"),
                        UUID.randomUUID().toString(),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.SYNC);
            }
            return Map.of(NODE_ID_LABEL, readNodeId(directory), NODE_DIRECTORY_LABEL, directory.toString());
        } catch (IOException e) {
            throw NodeException.of("cannot save the node's ID", e);
        }
    }

    /**
     * Returns whether any sandbox belongs to another directory. Those of earlier releases have no ID, and are
     * recognized by their pods' files.
     */
    static boolean hasForeignSandboxes(Path directory, List<SandboxSummary> sandboxes) {
        String localNodeId = readNodeId(directory);
        NodeDirectory files = new NodeDirectory(directory);
        return sandboxes.stream()
                        .anyMatch(each -> !each.labels()
                                .getOrDefault(NODE_ID_LABEL, localNodeId)
                                .equals(localNodeId))
                || (!sandboxes.isEmpty()
                        && sandboxes.stream()
                                .noneMatch(each -> each.labels().containsKey(NODE_ID_LABEL)
                                        || Files.isDirectory(files.podDirectory(each.owner()))));
    }

    /** Returns the other data directory that owns sandboxes, if it still exists. */
    static Optional<Path> findOtherDataDirectory(Path directory, List<SandboxSummary> sandboxes) {
        String localNodeId = readNodeId(directory);
        return sandboxes.stream()
                .map(SandboxSummary::labels)
                .filter(labels ->
                        !labels.getOrDefault(NODE_ID_LABEL, localNodeId).equals(localNodeId))
                .flatMap(labels -> Stream.ofNullable(labels.get(NODE_DIRECTORY_LABEL))
                        .map(Path::of)
                        .filter(other -> readNodeId(other).equals(labels.get(NODE_ID_LABEL))))
                .findFirst()
                .map(Path::getParent);
    }

    private static String readNodeId(Path directory) {
        return HostInfo.readFileOrEmpty(directory.resolve("id").toString());
    }
}
