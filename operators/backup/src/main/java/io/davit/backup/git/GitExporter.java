package io.davit.backup.git;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.MissingResources;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.ResourceFilter;
import io.davit.crds.backup.BackupLocation;
import io.davit.crds.backup.BackupRun.MissingResource;
import io.davit.locations.BackupException;
import io.davit.operator.client.KubernetesClients;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunWriter;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.api.errors.GitAPIException;
import org.eclipse.jgit.dircache.DirCache;
import org.eclipse.jgit.dircache.DirCacheBuilder;
import org.eclipse.jgit.dircache.DirCacheEntry;
import org.eclipse.jgit.lib.AnyObjectId;
import org.eclipse.jgit.lib.CommitBuilder;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.revwalk.RevWalk;
import org.eclipse.jgit.treewalk.TreeWalk;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;

/**
 * Writes each object of a run as a file into a directory named after the Backup's namespace and name, and commits the
 * changes.
 *
 * <p>Nothing is ever checked out, so files and symbolic links that others committed never reach the file system.
 */
public final class GitExporter implements RunWriter {

    private static final String AUTHOR_NAME = "Davit";

    private final GitRemote remote;
    private final RunId id;
    private final String folder;
    private final InstantSource clock;
    private final Instant startTime;
    private final Path workDirectory;
    private final Git git;
    private final KubernetesSerialization serialization = KubernetesClients.serialization();
    private final Map<String, ObjectId> blobIdsByPath = new ConcurrentSkipListMap<>();
    private final AtomicLong exportedBytes = new AtomicLong();

    private GitExporter(GitRemote remote, RunId id, String folder, InstantSource clock) throws IOException {
        this.remote = remote;
        this.id = id;
        this.folder = folder;
        this.clock = clock;
        this.startTime = clock.instant();
        this.workDirectory = Files.createTempDirectory("davit-backup-git");
        try {
            this.git = Git.init()
                    .setBare(true)
                    .setDirectory(workDirectory.toFile())
                    .call();
            // A detached gc would write to the directory while it is being deleted.
            git.getRepository().getConfig().setBoolean("gc", null, "autoDetach", false);
            git.getRepository().getConfig().setInt("gc", null, "auto", 0);
        } catch (GitAPIException e) {
            throw new IOException(e);
        }
    }

    /** Checks that the repository is reachable. */
    public static void checkReachable(BackupLocation.Git settings, @Nullable GitCredentials credentials) {
        GitRemote.of(settings, credentials).branchExists();
    }

    public static GitExporter begin(
            BackupLocation.Git settings, @Nullable GitCredentials credentials, RunId id, InstantSource clock) {
        return begin(GitRemote.of(settings, credentials), settings.path(), id, clock);
    }

    static GitExporter begin(GitRemote remote, @Nullable String path, RunId id, InstantSource clock) {
        List<String> folder = new ArrayList<>();
        if (path != null) {
            Stream.of(path.strip().split("/")).filter(part -> !part.isEmpty()).forEach(folder::add);
        }
        if (folder.contains("..") || folder.contains(".")) {
            throw new BackupException("InvalidPath", "spec.git.path must be a directory such as clusters/west");
        }
        folder.add(id.series());
        try {
            return new GitExporter(remote, id, String.join("/", folder), clock);
        } catch (IOException e) {
            throw new RepositoryException(
                    Reason.NoSpace, "cannot create a Git working directory: " + e.getMessage(), e);
        }
    }

    @Override
    public RunId id() {
        return id;
    }

    @Override
    public void add(String path, byte[] content) {
        Optional<ObjectPath> object = ObjectPath.parse(path);
        if (object.isEmpty()) {
            throw dataNotSupportedException();
        }
        Optional<ObjectNode> manifest = ManifestSanitizer.sanitize(object.get(), ObjectJson.read(path, content));
        if (manifest.isPresent()) {
            byte[] text = serialization.asYaml(manifest.get()).getBytes(StandardCharsets.UTF_8);
            exportedBytes.addAndGet(text.length);
            blobIdsByPath.put(folder + "/" + object.get().exportFilePath(), insertBlob(text));
        }
    }

    private ObjectId insertBlob(byte[] text) {
        try (ObjectInserter inserter = git.getRepository().newObjectInserter()) {
            ObjectId blob = inserter.insert(Constants.OBJ_BLOB, text);
            inserter.flush();
            return blob;
        } catch (IOException e) {
            throw new RepositoryException(Reason.NoSpace, "cannot write a file: " + e.getMessage(), e);
        }
    }

    @Override
    public void add(String path, InputStream content) {
        throw dataNotSupportedException();
    }

    @Override
    public boolean acceptsData() {
        return false;
    }

    private static BackupException dataNotSupportedException() {
        return new BackupException(
                "OnlyObjects", "a Git location stores only objects; back up volumes and commands to another location");
    }

    @Override
    public long totalBytes() {
        return exportedBytes.get();
    }

    @Override
    public long storedBytes() {
        return 0;
    }

    @Override
    public Run commit(tools.jackson.databind.node.ObjectNode metadata) {
        Repository repository = git.getRepository();
        ObjectId parent = remote.branchExists() ? remote.fetch(repository) : null;
        try (ObjectInserter inserter = repository.newObjectInserter();
                RevWalk commits = new RevWalk(repository)) {
            RevCommit before = parent == null ? null : commits.parseCommit(parent);
            ObjectId tree = buildIndex(repository, before, MissingResources.read(metadata))
                    .writeTree(inserter);
            if (before == null || !AnyObjectId.isEqual(before.getTree(), tree)) {
                ObjectId commit = inserter.insert(buildCommit(tree, parent));
                inserter.flush();
                remote.push(repository, commit);
            }
        } catch (IOException e) {
            throw new RepositoryException(Reason.Unavailable, "cannot commit to Git: " + e.getMessage(), e);
        }
        return new Run(
                id, startTime, clock.instant(), blobIdsByPath.size(), totalBytes(), 0, metadata, Optional.empty());
    }

    /** Returns the previous tree without the Backup's directory, except for the files of missing resources. */
    private DirCache buildIndex(Repository repository, @Nullable RevCommit before, List<MissingResource> missing)
            throws IOException {
        DirCache index = DirCache.newInCore();
        DirCacheBuilder builder = index.builder();
        if (before != null) {
            try (TreeWalk walk = new TreeWalk(repository)) {
                walk.addTree(before.getTree());
                walk.setRecursive(true);
                while (walk.next()) {
                    String path = walk.getPathString();
                    if (!path.startsWith(folder + "/")
                            || (!blobIdsByPath.containsKey(path) && belongsToMissingResource(missing, path))) {
                        builder.add(newIndexEntry(path, walk.getFileMode(0), walk.getObjectId(0)));
                    }
                }
            }
        }
        blobIdsByPath.forEach((path, blob) -> builder.add(newIndexEntry(path, FileMode.REGULAR_FILE, blob)));
        builder.finish();
        return index;
    }

    /** Returns whether the file belongs to a missing resource. Its directory is named after the resource. */
    private static boolean belongsToMissingResource(List<MissingResource> missing, String file) {
        String directory = file.substring(0, file.lastIndexOf('/'));
        String resource = directory.substring(directory.lastIndexOf('/') + 1);
        return missing.stream().anyMatch(each -> ResourceFilter.matches(each.resource(), resource));
    }

    private static DirCacheEntry newIndexEntry(String path, FileMode mode, ObjectId content) {
        DirCacheEntry entry = new DirCacheEntry(path);
        entry.setFileMode(mode);
        entry.setObjectId(content);
        return entry;
    }

    private CommitBuilder buildCommit(ObjectId tree, @Nullable ObjectId parent) {
        PersonIdent author = new PersonIdent(AUTHOR_NAME, "davit@localhost", clock.instant(), ZoneOffset.UTC);
        CommitBuilder commit = new CommitBuilder();
        commit.setTreeId(tree);
        if (parent != null) {
            commit.setParentId(parent);
        }
        commit.setAuthor(author);
        commit.setCommitter(author);
        commit.setMessage("Back up " + id.series() + "\n\nRun " + id.name() + "\n");
        return commit;
    }

    @Override
    public void close() {
        git.close();
        try {
            FileSystemUtils.deleteRecursively(workDirectory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
