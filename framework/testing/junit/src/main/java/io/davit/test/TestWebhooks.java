package io.davit.test;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Configures the admission and conversion webhooks of a test class. They register by URL with a CA bundle before the first test, and unregister after
 * the last.
 *
 * @param configurationName of the webhook configurations
 * @param properties override the application's
 */
record TestWebhooks(TestSettings settings, String configurationName, Map<String, Object> properties)
        implements BeanFactoryPostProcessor {

    static final String ENABLED_PROPERTY = "davit.webhook.enabled";

    private static final Logger LOG = LoggerFactory.getLogger(TestWebhooks.class);

    /** If the API server cannot reach this JVM within this time, registration fails. */
    private static final Duration REGISTRATION_TIMEOUT = Duration.ofSeconds(30);

    /** Call before the application's auto-configurations are evaluated. */
    void configure() {
        WebhookAddress address = settings.webhookAddress();
        properties.put(ENABLED_PROPERTY, address != null);
        if (address == null) {
            return;
        }
        properties.put("davit.webhook.name", configurationName);
        properties.put("davit.webhook.host", address.host());
        if (address.port() != 0) {
            properties.put("davit.webhook.port", address.port());
        }
        properties.put("davit.webhook.start-timeout", REGISTRATION_TIMEOUT);
    }

    /** Skips CRDs that the tests did not install, because a conversion webhook applies to the whole cluster. */
    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        if (settings.kubeconfig() == null || settings.webhookAddress() == null) {
            return;
        }
        List<String> converted = OperatorKinds.of(beans).convertedKinds().stream()
                .map(HasMetadata::getFullResourceName)
                .distinct()
                .toList();
        List<String> preexisting = converted.stream()
                .filter(crd -> TestCrds.isPreexisting(crd, SharedCluster.get().client()))
                .toList();
        if (preexisting.isEmpty()) {
            return;
        }
        if (preexisting.size() < converted.size()) {
            throw new IllegalStateException(
                    ("the application converts the CRDs %s, but the cluster already has %s, which tests do not change;"
                                    + " install all of them or none")
                            .formatted(converted, preexisting));
        }
        properties.put("davit.webhook.conversions", false);
        LOG.warn(
                "The application's conversion webhook is not tested: the cluster already has the CRDs {}, and tests do not change"
                        + " their spec.conversion",
                preexisting);
    }

    /** The hint to append if this startup failure is a failed webhook registration; otherwise empty. */
    static String registrationFailureHint(String failure) {
        return failure.startsWith("the webhooks were not registered")
                ? ". Set -D%s to the address at which the API server reaches this JVM, or to none to test without webhooks"
                        .formatted(TestSettings.WEBHOOK_ADDRESS_PROPERTY)
                : "";
    }
}
