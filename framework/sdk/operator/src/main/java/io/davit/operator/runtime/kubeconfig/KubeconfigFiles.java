package io.davit.operator.runtime.kubeconfig;

import static io.fabric8.kubernetes.client.utils.Utils.isNotNullOrEmpty;
import static io.fabric8.kubernetes.client.utils.Utils.isNullOrEmpty;

import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.Config;
import io.fabric8.kubernetes.api.model.Context;
import io.fabric8.kubernetes.api.model.NamedAuthInfo;
import io.fabric8.kubernetes.api.model.NamedCluster;
import io.fabric8.kubernetes.api.model.NamedContext;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Merged kubeconfig files. The first file to define an entry or the current context wins, and a relative path is
 * resolved against the file that contains it.
 *
 * <p>fabric8's reader ignores {@code as} and {@code tokenFile}, and its parse errors quote the file. A client that
 * ignores {@code as} acts with more permissions than kubectl.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/configuration/organize-cluster-access-kubeconfig/#merging-kubeconfig-files">Merging
 *     kubeconfig files</a>
 */
public final class KubeconfigFiles {

    private record Entry<T>(T value, Path file) {}

    private final List<Path> files;
    private final Map<String, Entry<NamedContext>> contexts = new LinkedHashMap<>();
    private final Map<String, Entry<NamedCluster>> clusters = new LinkedHashMap<>();
    private final Map<String, Entry<NamedAuthInfo>> users = new LinkedHashMap<>();
    private String currentContext = "";

    private KubeconfigFiles(List<Path> files) {
        this.files = files;
        for (Path file : files) {
            Config parsed = KubeconfigParser.parse(file);
            mergeEntries(contexts, parsed.getContexts(), NamedContext::getName, file);
            mergeEntries(clusters, parsed.getClusters(), NamedCluster::getName, file);
            mergeEntries(users, parsed.getUsers(), NamedAuthInfo::getName, file);
            if (currentContext.isEmpty() && isNotNullOrEmpty(parsed.getCurrentContext())) {
                currentContext = parsed.getCurrentContext();
            }
        }
    }

    /**
     * Reads the files, skipping those that do not exist.
     *
     * @param files at least one
     * @throws KubeconfigException if none exists, or one is invalid
     */
    public static KubeconfigFiles read(List<Path> files) {
        List<Path> existing =
                files.stream().distinct().filter(file -> !Files.notExists(file)).toList();
        return new KubeconfigFiles(existing.isEmpty() ? List.of(files.getFirst()) : existing);
    }

    private static <T> void mergeEntries(
            Map<String, Entry<T>> merged, @Nullable List<T> entries, Function<T, @Nullable String> name, Path file) {
        Objects.requireNonNullElse(entries, List.<T>of()).stream()
                .filter(Objects::nonNull)
                .forEach(each ->
                        merged.putIfAbsent(Objects.requireNonNullElse(name.apply(each), ""), new Entry<>(each, file)));
    }

    public boolean hasCurrentContext() {
        return !currentContext.isEmpty();
    }

    /**
     * Selects a context. Its credential plugin is not run until its credentials are needed.
     *
     * @param name null or empty for the current context
     * @param impersonatedUser the user to impersonate instead of the kubeconfig's {@code as}, or empty
     * @param clock determines when credentials are refreshed
     * @throws KubeconfigException if the context is missing or incomplete, or has a field that cannot be honored
     */
    public KubeconfigContext resolveContext(@Nullable String name, String impersonatedUser, Clock clock) {
        String selected = name == null || name.isEmpty() ? currentContext : name;
        Context context = findContext(selected);
        KubeconfigCluster cluster = resolveCluster(context);
        KubeconfigUser user = resolveUser(context, cluster);
        Impersonation impersonation = user.impersonation();
        return new KubeconfigContext(
                contexts.values().stream().map(Entry::value).toList(),
                Objects.requireNonNull(contexts.get(selected)).value(),
                Objects.requireNonNull(contexts.get(selected)).file(),
                cluster,
                impersonatedUser.isEmpty()
                        ? impersonation
                        : new Impersonation(
                                impersonatedUser, impersonation.uid(), impersonation.groups(), impersonation.extra()),
                new CredentialCache(user, cluster, () -> reloadUser(selected, cluster, user), clock));
    }

    /**
     * Returns the context's user as it is now, since a login command may have replaced its token. Empty if the context
     * has been given another server, impersonation or plugin, for which the new credentials are meant.
     */
    private Optional<KubeconfigUser> reloadUser(String name, KubeconfigCluster cluster, KubeconfigUser user) {
        if (!files.stream().allMatch(Files::isRegularFile)) {
            return Optional.empty(); // a pipe can be read only once
        }
        try {
            KubeconfigFiles reloaded = new KubeconfigFiles(files);
            Context context = reloaded.findContext(name);
            return Optional.of(reloaded.resolveUser(context, cluster))
                    .filter(each -> each.impersonation().equals(user.impersonation())
                            && Objects.equals(
                                    each.entry().getExec(), user.entry().getExec())
                            && reloaded.resolveCluster(context).server().equals(cluster.server()));
        } catch (KubeconfigException ignored) {
            return Optional.empty(); // the file may be half written
        }
    }

    /** Returns all users by name. */
    public Map<String, KubeconfigUser> users() {
        Map<String, KubeconfigUser> all = new LinkedHashMap<>();
        users.forEach((name, entry) -> all.put(name, resolveUser(entry)));
        return all;
    }

    /** Returns the name of the current context's user. */
    public Optional<String> currentUserName() {
        return currentContext.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(findContext(currentContext).getUser());
    }

    private Context findContext(String name) {
        Entry<NamedContext> entry = name.isEmpty() ? null : contexts.get(name);
        if (entry == null) {
            throw new KubeconfigException(
                    this + (name.isEmpty() ? " has no current-context" : " has no context '" + name + "'"),
                    contexts.isEmpty() ? "" : "choose one of: " + String.join(", ", contexts.keySet()),
                    null);
        }
        return Objects.requireNonNullElseGet(entry.value().getContext(), Context::new);
    }

    private KubeconfigCluster resolveCluster(Context context) {
        String name = Objects.requireNonNullElse(context.getCluster(), "");
        Entry<NamedCluster> entry = clusters.get(name);
        if (entry == null || entry.value().getCluster() == null) {
            throw new KubeconfigException(this + " has no cluster '" + name + "'");
        }
        return new KubeconfigCluster(entry.value().getCluster(), new SourceFile(entry.file()));
    }

    private KubeconfigUser resolveUser(Context context, KubeconfigCluster cluster) {
        Entry<NamedAuthInfo> entry = users.get(Objects.requireNonNullElse(context.getUser(), ""));
        if (entry != null) {
            return resolveUser(entry);
        }
        // Without TLS, as behind kubectl proxy, kubectl needs no user.
        if (isNullOrEmpty(context.getUser()) || cluster.server().getScheme().equals("http")) {
            return new KubeconfigUser(new AuthInfo(), new SourceFile(files.getFirst()));
        }
        throw new KubeconfigException(this + " has no user '" + context.getUser() + "'");
    }

    private static KubeconfigUser resolveUser(Entry<NamedAuthInfo> entry) {
        return new KubeconfigUser(
                Objects.requireNonNullElseGet(entry.value().getUser(), AuthInfo::new), new SourceFile(entry.file()));
    }

    /** Returns the files' description in messages. */
    @Override
    public String toString() {
        return "the kubeconfig " + files.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }
}
