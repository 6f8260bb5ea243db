package io.davit.operator.runtime.boot;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the other clusters in which operators manage objects.
 *
 * @param installation Name that tells this installation from all others that use the same targets, such as
 *     shop-production. Required if there are targets. It must stay the same, also after a restore.
 * @param targets Targets by the name that @TargetCluster methods return.
 * @param targetDirectory Directory whose files add targets while the application runs.
 */
@ConfigurationProperties("davit.operator")
public record TargetProperties(
        @DefaultValue("") String installation,
        @DefaultValue Map<String, Cluster> targets,
        @DefaultValue Directory targetDirectory) {

    private static final Pattern NAME_PATTERN = Pattern.compile("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");
    private static final Pattern PREFIX_PATTERN = Pattern.compile("([a-z0-9][-a-z0-9]{0,60})?");

    public TargetProperties {
        if ((!targets.isEmpty() || targetDirectory.path() != null)
                && !NAME_PATTERN.matcher(installation).matches()) {
            throw new IllegalArgumentException(
                    "davit.operator.installation must tell this installation from all others that use its targets; set it to a DNS label such as shop-production");
        }
        targets.forEach((name, target) -> target.findError(name).ifPresent(error -> {
            throw new IllegalArgumentException("davit.operator.targets." + name + " " + error);
        }));
    }

    /**
     * A directory of targets, such as a mounted Secret.
     *
     * @param path Path of the directory. The file NAME.kubeconfig adds a target. NAME.namespaces, NAME.namespace-prefix
     *     and NAME.context set its other properties.
     * @param namespacePrefix Namespace prefix of the targets that the directory adds without a NAME.namespace-prefix.
     */
    public record Directory(
            @Nullable Path path, @DefaultValue("") String namespacePrefix) {

        public Directory {
            if (!PREFIX_PATTERN.matcher(namespacePrefix).matches()) {
                throw new IllegalArgumentException(
                        "davit.operator.target-directory has a namespace-prefix with which no namespace can begin");
            }
        }
    }

    /**
     * One target.
     *
     * @param kubeconfig Path of the kubeconfig. It is read again when it changes.
     * @param context Kubeconfig context. Defaults to the current context.
     * @param inCluster Whether the target is the cluster in which the pod runs, with the pod's service account.
     * @param namespaces Namespaces of the target that operators may use. Defaults to all that have the prefix.
     * @param namespacePrefix Prefix that maps a resource's namespace to its namespace in the target, such as tenant-.
     */
    public record Cluster(
            @Nullable Path kubeconfig,
            @Nullable String context,
            @DefaultValue("false") boolean inCluster,
            @DefaultValue Set<String> namespaces,
            @DefaultValue("") String namespacePrefix) {

        Optional<String> findError(String name) {
            if (!NAME_PATTERN.matcher(name).matches()) {
                return Optional.of("must have a DNS label as its name");
            }
            if (inCluster == (kubeconfig != null) || (inCluster && context != null)) {
                return Optional.of("needs either a kubeconfig or in-cluster=true");
            }
            if (namespaces.isEmpty() && namespacePrefix.isEmpty()) {
                return Optional.of("needs namespaces or a namespace-prefix, which limit where operators may write");
            }
            if (!PREFIX_PATTERN.matcher(namespacePrefix).matches()) {
                return Optional.of("has a namespace-prefix with which no namespace can begin");
            }
            return namespaces.stream()
                    .filter(each -> !NAME_PATTERN.matcher(each).matches() || !each.startsWith(namespacePrefix))
                    .findFirst()
                    .map(each -> "lists '%s', which is not a namespace%s"
                            .formatted(each, namespacePrefix.isEmpty() ? "" : " with the prefix " + namespacePrefix));
        }
    }
}
