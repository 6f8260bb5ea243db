package io.davit.test;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * A JUnit extension that starts an in-memory API server in this JVM, once per test class including its nested classes.
 * It injects an
 * administrator's {@link KubernetesClient} and the {@link RunningDavit}.
 *
 * <p>Use {@code @ExtendWith(DavitExtension.class)} for the defaults, or the builder to add users and manifests:
 *
 * <pre>{@code
 * @RegisterExtension
 * static final DavitExtension davit =
 *         DavitExtension.builder().manifest("/backup-crd.yaml").user("alice", "developers").build();
 * }</pre>
 *
 * <p>The client is a plain fabric8 client, so the tests also work against any Kubernetes cluster. As in envtest, no
 * controllers run:
 * a Deployment gets no pods.
 */
public final class DavitExtension implements BeforeAllCallback, AfterAllCallback, ParameterResolver {

    private final Builder builder;
    private int nestingDepth;
    private @Nullable RunningDavit runningDavit;

    /** Creates an extension without users or manifests, for {@code @ExtendWith}. */
    public DavitExtension() {
        this(builder());
    }

    private DavitExtension(Builder builder) {
        this.builder = builder;
    }

    public static Builder builder() {
        return new Builder();
    }

    /** Returns the API server of the current test class. */
    public RunningDavit running() {
        RunningDavit existing = runningDavit;
        if (existing == null) {
            throw new IllegalStateException(
                    "Davit is started once per test class: register the extension as a static field");
        }
        return existing;
    }

    /** Returns an administrator's client. */
    public KubernetesClient client() {
        return running().client();
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        if (nestingDepth++ == 0) {
            runningDavit = RunningDavit.start(builder.users, builder.manifests);
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (--nestingDepth == 0) {
            RunningDavit stopping = running();
            runningDavit = null;
            stopping.close();
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == KubernetesClient.class || type == RunningDavit.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == KubernetesClient.class ? client() : running();
    }

    /** Configures the initial users and objects. */
    public static final class Builder {

        private final Map<String, List<String>> users = new LinkedHashMap<>();
        private final List<String> manifests = new ArrayList<>();

        private Builder() {}

        /** Adds a user, whose client is available from {@link RunningDavit#client(String)}. */
        public Builder user(String name, String... groups) {
            users.put(name, List.of(groups));
            return this;
        }

        /**
         * Adds objects to create at startup from a YAML file on the class path, such as {@code /backup-crd.yaml}.
         * Custom resources may follow their CustomResourceDefinition.
         */
        public Builder manifest(String resource) {
            manifests.add(resource);
            return this;
        }

        public DavitExtension build() {
            return new DavitExtension(this);
        }
    }
}
