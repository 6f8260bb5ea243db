package io.davit.apiserver.authorization;

import io.davit.apiserver.configuration.ConfigurationException;
import io.davit.apiserver.files.FollowedFile;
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
 * Which authorizers are asked who may do what, and in which order.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/authorization/#authorization-modules">Authorization modes</a>
 */
public final class Authorization implements AutoCloseable {

    /** Stored roles and bindings decide, and about nodes their pods. */
    public static final Authorization USUAL = new Authorization(null);

    private final @Nullable FollowedFile<Chosen> file;

    private record Chosen(List<Member> members) {

        boolean askOthers() {
            return members.stream().anyMatch(WebhookMember.class::isInstance);
        }

        boolean allowEverything() {
            return members.contains(BuiltInMember.ALWAYS_ALLOW);
        }
    }

    private Authorization(@Nullable FollowedFile<Chosen> file) {
        this.file = file;
    }

    /**
     * Reads a file that names them, and then again and again.
     *
     * @param file gives an AuthorizationConfiguration, or fails with a message that tells why it cannot
     * @param kubeconfigs reads the files that name webhooks, or fails in the same way
     * @throws ConfigurationException when the text has mistakes; the message tells all of them
     */
    public static Authorization follow(Supplier<String> file, Function<Path, WebhookTarget> kubeconfigs, Clock clock) {
        return new Authorization(FollowedFile.start(
                "authorization configuration",
                file,
                text -> chosen(AuthorizationConfiguration.parse(text, kubeconfigs), clock),
                FollowedFile.USUAL));
    }

    private static Chosen chosen(List<ChosenAuthorizer> all, Clock clock) {
        return new Chosen(all.stream().map(each -> member(each, clock)).toList());
    }

    private static Member member(ChosenAuthorizer chosen, Clock clock) {
        return switch (chosen.type()) {
            case ALWAYS_ALLOW -> BuiltInMember.ALWAYS_ALLOW;
            case ALWAYS_DENY -> BuiltInMember.ALWAYS_DENY;
            case NODE -> BuiltInMember.NODE;
            case RBAC -> BuiltInMember.RBAC;
            case WEBHOOK -> new WebhookMember(chosen.name(), Objects.requireNonNull(chosen.webhook()), clock);
        };
    }

    /** The authorizer to ask. */
    public Authorizer over(NodeAuthorizer usual) {
        return file == null ? usual : new Chain(() -> file.now().members(), usual);
    }

    /** Whether a decision may wait for another server. */
    public boolean asksOthers() {
        return file != null && file.now().askOthers();
    }

    /** Whether everybody may do everything. Anonymous users are not let in then. */
    public boolean allowsEverything() {
        return file != null && file.now().allowEverything();
    }

    @Override
    public void close() {
        if (file != null) {
            file.close();
            file.now().members().forEach(Member::close);
        }
    }
}
