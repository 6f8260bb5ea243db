package io.davit.development;

import io.davit.generator.crd.CrdGenerationException;
import io.davit.generator.crd.CrdGenerator;
import io.davit.operator.runtime.boot.StartFailure;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/** Installs the application's CRDs before its operators start. */
final class CrdInstaller implements SmartInitializingSingleton {

    private static final Logger LOG = LoggerFactory.getLogger(CrdInstaller.class);
    private static final int SECONDS_TO_ESTABLISH = 10;

    private final ConfigurableListableBeanFactory beans;
    private final Config server;

    CrdInstaller(ConfigurableListableBeanFactory beans, Config server) {
        this.beans = beans;
        this.server = server;
    }

    @Override
    public void afterSingletonsInstantiated() {
        List<CustomResourceDefinition> definitions = generateCrds();
        if (definitions.isEmpty()) {
            return;
        }
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(server).build()) {
            definitions.forEach(each -> install(each, client));
        }
    }

    private List<CustomResourceDefinition> generateCrds() {
        List<Class<?>> classes = Arrays.stream(beans.getBeanDefinitionNames())
                .<Class<?>>map(name -> beans.getType(name, false))
                .filter(Objects::nonNull)
                .<Class<?>>map(ClassUtils::getUserClass)
                .toList();
        try {
            return CrdGenerator.of(classes, LOG::warn);
        } catch (CrdGenerationException e) {
            throw new StartFailure(
                    "Cannot generate CRDs from these custom resource classes:\n\n    "
                            + String.join("\n    ", e.errors()),
                    "Fix the classes as each line describes.");
        }
    }

    private void install(CustomResourceDefinition definition, KubernetesClient client) {
        String name = definition.getMetadata().getName();
        try {
            client.resource(definition)
                    .fieldManager("davit-development")
                    .forceConflicts()
                    .serverSideApply();
            client.resource(definition)
                    .waitUntilCondition(CrdInstaller::isEstablished, SECONDS_TO_ESTABLISH, TimeUnit.SECONDS);
        } catch (KubernetesClientException e) {
            LOG.warn("CRD {} is not installed as generated from the classes: {}", name, reason(e));
        }
    }

    private static boolean isEstablished(CustomResourceDefinition definition) {
        return definition.getStatus() != null
                && definition.getStatus().getConditions() != null
                && definition.getStatus().getConditions().stream()
                        .anyMatch(each -> each.getType().equals("Established")
                                && each.getStatus().equals("True"));
    }

    /** Returns the server's error message, or why it is unreachable. */
    private static String reason(KubernetesClientException e) {
        if (e.getStatus() != null && e.getStatus().getMessage() != null) {
            return e.getStatus().getMessage().replaceAll("\\s+", " ");
        }
        return e.getCause() == null
                ? String.valueOf(e.getMessage())
                : String.valueOf(e.getCause().getMessage());
    }
}
