package io.davit.development;

import io.fabric8.kubernetes.client.Config;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.StringUtils;

/** Matches if the application runs in development and no cluster is configured. */
final class OnNoClusterConfiguredCondition extends SpringBootCondition {

    private static final String CLUSTERS_PROPERTY = "davit.operator.clusters";

    /**
     * The operator and client properties that configure a cluster. The lower-case ones also match environment
     * variables.
     */
    private static final List<String> CLUSTER_PROPERTIES = List.of(
            "davit.operator.kubeconfig",
            "davit.operator.context",
            Config.KUBERNETES_KUBECONFIG_FILE,
            Config.KUBERNETES_MASTER_SYSTEM_PROPERTY,
            "kubernetes.service.host");

    @Override
    public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
        if (isPackaged(context.getClassLoader())) {
            return ConditionOutcome.noMatch("the application runs from its packaged jar");
        }
        if (Boolean.getBoolean(AbstractAotProcessor.AOT_PROCESSING)) {
            return ConditionOutcome.noMatch("Spring's AOT processing generates code for the packaged jar");
        }
        Environment environment = context.getEnvironment();
        return CLUSTER_PROPERTIES.stream()
                .filter(each -> StringUtils.hasText(environment.getProperty(each)))
                .findFirst()
                .or(() -> findClustersProperty(environment))
                .or(OnNoClusterConfiguredCondition::findServiceAccountToken)
                .or(() -> findDefaultKubeconfig(environment))
                .map(each -> ConditionOutcome.noMatch(each + " configures a cluster"))
                .orElseGet(() -> ConditionOutcome.match("no cluster is configured"));
    }

    private static boolean isPackaged(@Nullable ClassLoader loader) {
        return loader != null && loader.getClass().getName().startsWith("org.springframework.boot.loader.");
    }

    private static Optional<String> findClustersProperty(Environment environment) {
        return Binder.get(environment)
                        .bind(CLUSTERS_PROPERTY, Bindable.mapOf(String.class, Object.class))
                        .isBound()
                ? Optional.of(CLUSTERS_PROPERTY)
                : Optional.empty();
    }

    private static Optional<String> findServiceAccountToken() {
        return Optional.of(Config.KUBERNETES_SERVICE_ACCOUNT_TOKEN_PATH).filter(file -> Files.exists(Path.of(file)));
    }

    /** Returns kubectl's default kubeconfig if it exists, unless the embedded server is explicitly enabled. */
    private static Optional<String> findDefaultKubeconfig(Environment environment) {
        Path file = Path.of(environment.getProperty("user.home", ""), ".kube", "config");
        return environment.getProperty(DevelopmentProperties.ENABLED_PROPERTY, Boolean.class, false)
                        || !Files.exists(file)
                ? Optional.empty()
                : Optional.of(file.toString());
    }
}
