package io.davit.backup.git;

import io.davit.crds.backup.BackupLocation;
import io.davit.locations.BackupException;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.api.TransportCommand;
import org.eclipse.jgit.api.errors.GitAPIException;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.transport.PushResult;
import org.eclipse.jgit.transport.RefSpec;
import org.eclipse.jgit.transport.RemoteRefUpdate;
import org.eclipse.jgit.transport.UsernamePasswordCredentialsProvider;
import org.jspecify.annotations.Nullable;

/**
 * A branch of a remote Git repository.
 *
 * @param credentials null for anonymous access
 */
record GitRemote(String url, String branch, @Nullable UsernamePasswordCredentialsProvider credentials) {

    private static final int TIMEOUT_SECONDS =
            Math.toIntExact(Duration.ofMinutes(2).toSeconds());

    /**
     * Validates the settings. A BackupLocation is untrusted, so its URL must not give access to the operator's files or
     * programs.
     */
    static GitRemote of(BackupLocation.Git settings, @Nullable GitCredentials login) {
        URI uri;
        try {
            uri = new URI(settings.url());
        } catch (URISyntaxException e) {
            throw new BackupException("InvalidUrl", "spec.git.url is not a valid URL: " + e.getReason());
        }
        if (!"https".equals(uri.getScheme()) || uri.getHost() == null) {
            throw new BackupException("InvalidUrl", "spec.git.url must begin with https://");
        }
        if (uri.getUserInfo() != null) {
            throw new BackupException(
                    "InvalidUrl",
                    "spec.git.url must not contain credentials; put them in the Secret that secretRef refers to");
        }
        return new GitRemote(
                settings.url(),
                settings.branch(),
                login == null ? null : new UsernamePasswordCredentialsProvider(login.username(), login.password()));
    }

    String refName() {
        return "refs/heads/" + branch;
    }

    /** Returns whether the branch exists, and fails if the repository is unreachable. */
    boolean branchExists() {
        return execute(() -> configure(Git.lsRemoteRepository().setRemote(url).setHeads(true))
                .callAsMap()
                .containsKey(refName()));
    }

    /** Fetches the latest commit of the branch. */
    ObjectId fetch(Repository repository) {
        execute(() -> configure(new Git(repository)
                        .fetch()
                        .setRemote(url)
                        .setDepth(1)
                        .setRefSpecs(new RefSpec("+" + refName() + ":" + refName())))
                .call());
        try {
            Ref ref = repository.exactRef(refName());
            if (ref == null) {
                throw new RepositoryException(Reason.Unavailable, "the Git repository has no branch " + branch);
            }
            return ref.getObjectId();
        } catch (IOException e) {
            throw new RepositoryException(Reason.Unavailable, "cannot read the fetched branch: " + e.getMessage(), e);
        }
    }

    void push(Repository repository, ObjectId commit) {
        Iterable<PushResult> results = execute(() -> configure(new Git(repository)
                        .push()
                        .setRemote(url)
                        .setRefSpecs(new RefSpec(commit.name() + ":" + refName())))
                .call());
        for (PushResult result : results) {
            for (RemoteRefUpdate update : result.getRemoteUpdates()) {
                switch (update.getStatus()) {
                    case OK, UP_TO_DATE -> {}
                    case REJECTED_NODELETE, REJECTED_OTHER_REASON ->
                        throw new RepositoryException(
                                Reason.Denied, "the Git repository rejected the push: " + update.getMessage());
                    default ->
                        throw new RepositoryException(
                                Reason.Unavailable, "branch " + branch + " was updated concurrently");
                }
            }
        }
    }

    private <C extends TransportCommand<C, ?>> C configure(C command) {
        return command.setTimeout(TIMEOUT_SECONDS).setCredentialsProvider(credentials);
    }

    private interface GitOperation<T> {
        T run() throws GitAPIException;
    }

    private <T> T execute(GitOperation<T> call) {
        try {
            return call.run();
        } catch (GitAPIException e) {
            String message = String.valueOf(e.getMessage());
            boolean denied = message.contains("not authorized") || message.contains("authentication");
            throw new RepositoryException(
                    denied ? Reason.Denied : Reason.Unavailable, "cannot access the Git repository: " + message, e);
        }
    }
}
