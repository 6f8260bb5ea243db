package io.davit.apiserver.authorization;

import io.davit.apiserver.configuration.ConfigurationException;
import io.davit.apiserver.files.ReloadingFile;
import io.davit.apiserver.webhook.WebhookTarget;
import io.davit.rbac.Authorizer;
import io.davit.registry.rbac.nodes.NodeAuthorizer;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The configured chain of authorizers.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/authorization/#authorization-modules">Authorization
 *     modes</a>
 */
public final class Authorization implements AutoCloseable {

    /** The default chain: the Node authorizer and RBAC. */
    public static final Authorization USUAL = new Authorization(null);

    private final @Nullable ReloadingFile<Chain> reloadingChain;

    private record Chain(List<ChainedAuthorizer> authorizers) {

        boolean callsWebhooks() {
            return authorizers.stream().anyMatch(WebhookAuthorizer.class::isInstance);
        }

        boolean allowsAll() {
            return authorizers.contains(BuiltInAuthorizer.ALWAYS_ALLOW);
        }
    }

    private Authorization(@Nullable ReloadingFile<Chain> reloadingChain) {
        this.reloadingChain = reloadingChain;
    }

    /**
     * Loads the chain from a file, and reloads it when the file changes.
     *
     * @param file supplies an AuthorizationConfiguration, or throws with a descriptive message
     * @param kubeconfigs reads a webhook's kubeconfig, or throws with a descriptive message
     * @throws ConfigurationException listing all errors, if the configuration is invalid
     */
    public static Authorization follow(Supplier<String> file, Function<Path, WebhookTarget> kubeconfigs, Clock clock) {
        return new Authorization(ReloadingFile.start(
                "authorization configuration",
                file,
                text -> buildChain(AuthorizationConfiguration.parse(text, kubeconfigs), clock),
                ReloadingFile.DEFAULT_INTERVAL));
    }

    private static Chain buildChain(List<AuthorizerConfig> all, Clock clock) {
        return new Chain(
                all.stream().map(each -> createChainedAuthorizer(each, clock)).toList());
    }

    private static ChainedAuthorizer createChainedAuthorizer(AuthorizerConfig selected, Clock clock) {
        return switch (selected.type()) {
            case ALWAYS_ALLOW -> BuiltInAuthorizer.ALWAYS_ALLOW;
            case ALWAYS_DENY -> BuiltInAuthorizer.ALWAYS_DENY;
            case NODE -> BuiltInAuthorizer.NODE;
            case RBAC -> BuiltInAuthorizer.RBAC;
            case WEBHOOK -> new WebhookAuthorizer(selected.name(), Objects.requireNonNull(selected.webhook()), clock);
        };
    }

    /** Returns the authorizer that evaluates the chain. */
    public Authorizer over(NodeAuthorizer delegate) {
        return reloadingChain == null
                ? delegate
                : new UnionAuthorizer(() -> reloadingChain.get().authorizers(), delegate);
    }

    /** Returns whether a decision may block on a webhook. */
    public boolean asksOthers() {
        return reloadingChain != null && reloadingChain.get().callsWebhooks();
    }

    /** Returns whether all requests are allowed, in which case anonymous authentication is disabled. */
    public boolean allowsEverything() {
        return reloadingChain != null && reloadingChain.get().allowsAll();
    }

    @Override
    public void close() {
        if (reloadingChain != null) {
            reloadingChain.close();
            reloadingChain.get().authorizers().forEach(ChainedAuthorizer::close);
        }
    }
}
