package io.davit.admin.membership;

import io.davit.model.error.ApiException;
import io.davit.model.internal.AtomicFiles;
import io.davit.model.internal.PrivateDirectories;
import io.davit.model.json.Json;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The file that marks a data directory as a cluster member's and stores the member's identity.
 *
 * @param name the member name, unique within the cluster
 * @param peerUrl the etcd peer URL
 * @param clientUrl the etcd client URL
 * @param otherMemberUrls the members' URLs at the time of joining; empty for the first member
 */
record MemberFile(String name, URI peerUrl, URI clientUrl, List<URI> otherMemberUrls) {

    private static final String FILE_NAME = "member.json";

    static boolean existsIn(Path etcdDirectory) {
        return Files.exists(etcdDirectory.resolve(FILE_NAME));
    }

    static MemberFile read(Path etcdDirectory) {
        Path file = etcdDirectory.resolve(FILE_NAME);
        try {
            JsonNode content = Json.parse(Files.readAllBytes(file));
            List<URI> otherMembers = new ArrayList<>();
            content.path("others").forEach(each -> otherMembers.add(URI.create(each.asString())));
            return new MemberFile(
                    content.path("name").asString(),
                    URI.create(content.path("peer").asString()),
                    URI.create(content.path("client").asString()),
                    otherMembers);
        } catch (IOException e) {
            throw new ClusterException("cannot read " + file + ": " + e.getMessage(), e);
        } catch (ApiException | IllegalArgumentException e) {
            throw new ClusterException(file + " is corrupt: restore it from a backup of the data directory", e);
        }
    }

    /** Writes the file atomically. */
    void write(Path etcdDirectory) {
        ObjectNode content =
                Json.object().put("name", name).put("peer", peerUrl.toString()).put("client", clientUrl.toString());
        ArrayNode list = content.putArray("others");
        otherMemberUrls.forEach(each -> list.add(each.toString()));
        Path file = etcdDirectory.resolve(FILE_NAME);
        Path prepared = etcdDirectory.resolve(FILE_NAME + ".new");
        try {
            PrivateDirectories.createIfAbsent(etcdDirectory);
            AtomicFiles.replace(file, prepared, path -> Files.writeString(path, content.toPrettyString() + "\n"));
        } catch (IOException e) {
            throw new ClusterException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    static void delete(Path etcdDirectory) {
        Path file = etcdDirectory.resolve(FILE_NAME);
        try {
            Files.delete(file);
        } catch (IOException e) {
            throw new ClusterException("cannot delete " + file + ": " + e.getMessage(), e);
        }
    }

    MemberFile withName(String other) {
        return new MemberFile(other, peerUrl, clientUrl, otherMemberUrls);
    }

    boolean hasJoined() {
        return !otherMemberUrls.isEmpty();
    }
}
