package io.davit.backup.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.backup.content.MissingResources;
import io.davit.crds.backup.BackupLocation;
import io.davit.crds.backup.BackupRun.MissingResource;
import io.davit.locations.BackupException;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.revwalk.RevWalk;
import org.eclipse.jgit.treewalk.TreeWalk;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.JsonNodeFactory;

class GitExporterTest {

    private static final RunId RUN_ID = new RunId("shop/nightly", "nightly-1");
    private static final String DEPLOYMENT_JSON_TEMPLATE = """
            {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"web","namespace":"shop","uid":"u","resourceVersion":"%s",
            "annotations":{"deployment.kubernetes.io/revision":"3"},"managedFields":[]},"spec":{"replicas":2,"paused":"no"},"status":{"replicas":%s}}
            """;
    private static final String SECRET_JSON =
            "{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"metadata\":{\"name\":\"login\",\"namespace\":\"shop\"},\"data\":{\"a\":\"YQ==\"}}";
    private static final String CLUSTER_ROLE_JSON =
            "{\"apiVersion\":\"rbac.authorization.k8s.io/v1\",\"kind\":\"ClusterRole\",\"metadata\":{\"name\":\"system:reader\"},\"rules\":[]}";
    private static final String OWNED_JOB_JSON =
            "{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"metadata\":{\"name\":\"j\",\"namespace\":\"shop\",\"ownerReferences\":[{\"controller\":true}]}}";

    @TempDir
    private Path folder;

    private GitRemote remote = new GitRemote("", "main", null);

    @BeforeEach
    void initialize() throws Exception {
        Git.init().setBare(true).setDirectory(folder.toFile()).call().close();
        remote = new GitRemote(folder.toUri().toString(), "main", null);
    }

    private void exportObjects(@Nullable String path, Map<String, String> objects) {
        try (RunWriter run = GitExporter.begin(remote, path, RUN_ID, InstantSource.fixed(Instant.EPOCH))) {
            objects.forEach((name, json) -> run.add(name, json.getBytes(StandardCharsets.UTF_8)));
            run.commit(JsonNodeFactory.instance.objectNode());
        }
    }

    /** The files of the branch with their texts, and its commits. */
    private Map<String, String> readBranchFiles(List<String> commits) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Git git = Git.open(folder.toFile());
                RevWalk walk = new RevWalk(git.getRepository())) {
            Repository repository = git.getRepository();
            ObjectId head = repository.resolve("refs/heads/main");
            walk.markStart(walk.parseCommit(head));
            for (RevCommit commit : walk) {
                commits.add(commit.getShortMessage());
            }
            TreeWalk tree = new TreeWalk(repository);
            tree.addTree(walk.parseCommit(head).getTree());
            tree.setRecursive(true);
            while (tree.next()) {
                files.put(
                        tree.getPathString(),
                        new String(repository.open(tree.getObjectId(0)).getBytes(), StandardCharsets.UTF_8));
            }
        }
        return files;
    }

    @Test
    void keepsFilesOfMissingResourcesInPartialRun() throws IOException {
        exportObjects(
                null,
                Map.of(
                        "objects/apps/v1/deployments/shop/web", DEPLOYMENT_JSON_TEMPLATE.formatted(7, 1),
                        "objects/example.com/v1/boats/shop/vasa", DEPLOYMENT_JSON_TEMPLATE.formatted(7, 1)));
        var metadata = JsonNodeFactory.instance.objectNode();
        MissingResources.addToMetadata(metadata, new MissingResource("*.example.com", "unavailable"));

        try (RunWriter run = GitExporter.begin(remote, null, RUN_ID, InstantSource.fixed(Instant.EPOCH))) {
            run.commit(metadata);
        }

        assertThat(readBranchFiles(new ArrayList<>()))
                .containsOnlyKeys("shop/nightly/namespaces/shop/boats.example.com/vasa.yaml");
    }

    @Test
    void writesPlainManifestsAndCommitsOnlyChanges() throws Exception {
        Map<String, String> objects = Map.of(
                "objects/apps/v1/deployments/shop/web", DEPLOYMENT_JSON_TEMPLATE.formatted(7, 1),
                "objects/core/v1/secrets/shop/login", SECRET_JSON,
                "objects/batch/v1/jobs/shop/j", OWNED_JOB_JSON,
                "objects/rbac.authorization.k8s.io/v1/clusterroles/system:reader", CLUSTER_ROLE_JSON);
        exportObjects("clusters/west", objects);
        exportObjects(
                "clusters/west",
                Map.of(
                        "objects/apps/v1/deployments/shop/web",
                        DEPLOYMENT_JSON_TEMPLATE.formatted(9, 2),
                        "objects/rbac.authorization.k8s.io/v1/clusterroles/system:reader",
                        CLUSTER_ROLE_JSON));

        List<String> commits = new ArrayList<>();
        Map<String, String> files = readBranchFiles(commits);
        assertThat(commits).containsExactly("Back up shop/nightly");
        assertThat(files)
                .containsOnlyKeys(
                        "clusters/west/shop/nightly/cluster/clusterroles.rbac.authorization.k8s.io/system:reader.yaml",
                        "clusters/west/shop/nightly/namespaces/shop/deployments.apps/web.yaml");
        assertThat(files.get("clusters/west/shop/nightly/namespaces/shop/deployments.apps/web.yaml"))
                .contains("replicas: 2", "paused: \"no\"")
                .doesNotContain("status", "uid", "resourceVersion", "annotations");
    }

    @Test
    void removesFilesOfDeletedObjectsAndLeavesOthers() throws Exception {
        exportObjects("west", Map.of("objects/apps/v1/deployments/shop/web", DEPLOYMENT_JSON_TEMPLATE.formatted(7, 1)));
        exportObjects(null, Map.of("objects/apps/v1/deployments/shop/web", DEPLOYMENT_JSON_TEMPLATE.formatted(7, 1)));
        exportObjects(null, Map.of());

        List<String> commits = new ArrayList<>();
        assertThat(readBranchFiles(commits))
                .containsOnlyKeys("west/shop/nightly/namespaces/shop/deployments.apps/web.yaml");
        assertThat(commits).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"file:///etc", "/etc", "http://git.example.com/a", "https://me:word@git.example.com/a", "ext::sh"
            })
    void rejectsNonRemoteUrls(String url) {
        BackupLocation.Git git = new BackupLocation.Git(url, "main", null, null);
        assertThatThrownBy(() -> GitExporter.checkReachable(git, null))
                .isInstanceOf(BackupException.class)
                .hasMessageStartingWith("spec.git.url")
                .hasMessageNotContaining("word");
    }

    @Test
    void rejectsPathTraversalAndStreams() throws Exception {
        assertThatThrownBy(() -> GitExporter.begin(remote, "a/../..", RUN_ID, InstantSource.system()))
                .hasMessageContaining("spec.git.path");
        try (RunWriter run = GitExporter.begin(remote, null, RUN_ID, InstantSource.system())) {
            assertThatThrownBy(() -> run.add("volumes/a", new ByteArrayInputStream(new byte[1])))
                    .hasMessageContaining("another location");
        }
    }

    @Test
    void reportsAMissingRepository() {
        GitRemote missingRemote = new GitRemote(folder.resolve("gone").toUri().toString(), "main", null);
        assertThatThrownBy(missingRemote::branchExists)
                .isInstanceOf(RepositoryException.class)
                .hasMessageContaining("cannot access the Git repository");
        assertThat(Files.exists(folder.resolve("gone"))).isFalse();
    }
}
