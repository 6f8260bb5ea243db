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
    private static final int ESTABLISH_TIMEOUT_SECONDS = 10;

    private final ConfigurableListableBeanFactory beanFactory;
    private final Config clientConfig;

    CrdInstaller(ConfigurableListableBeanFactory beanFactory, Config clientConfig) {
        this.beanFactory = beanFactory;
        this.clientConfig = clientConfig;
    }

    @Override
    public void afterSingletonsInstantiated() {
        List<CustomResourceDefinition> crds = generateCrds();
        if (crds.isEmpty()) {
            return;
        }
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(clientConfig).build()) {
            crds.forEach(each -> install(each, client));
        }
    }

    private List<CustomResourceDefinition> generateCrds() {
        List<Class<?>> classes = Arrays.stream(beanFactory.getBeanDefinitionNames())
                .<Class<?>>map(name -> beanFactory.getType(name, false))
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

    private void install(CustomResourceDefinition crd, KubernetesClient client) {
        String name = crd.getMetadata().getName();
        try {
            client.resource(crd)
                    .fieldManager("davit-development")
                    .forceConflicts()
                    .serverSideApply();
            client.resource(crd)
                    .waitUntilCondition(CrdInstaller::isEstablished, ESTABLISH_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (KubernetesClientException e) {
            LOG.warn("CRD {} is not installed as generated from the classes: {}", name, failureMessage(e));
        }
    }

    private static boolean isEstablished(CustomResourceDefinition crd) {
        return crd.getStatus() != null
                && crd.getStatus().getConditions() != null
                && crd.getStatus().getConditions().stream()
                        .anyMatch(each -> each.getType().equals("Established")
                                && each.getStatus().equals("True"));
    }

    /** Returns the server's error message, or why it is unreachable. */
    private static String failureMessage(KubernetesClientException e) {
        if (e.getStatus() != null && e.getStatus().getMessage() != null) {
            return e.getStatus().getMessage().replaceAll("\\s+", " ");
        }
        return e.getCause() == null
                ? String.valueOf(e.getMessage())
                : String.valueOf(e.getCause().getMessage());
    }
}
