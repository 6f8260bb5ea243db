package io.davit.test;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The settings of operator tests, from system properties or environment variables such as {@code
 * DAVIT_TEST_KUBECONFIG}.
 *
 * @param kubeconfig {@code davit.test.kubeconfig}: an existing cluster, or null for an API server in this JVM
 * @param k3sImageName {@code davit.test.k3s}: an image such as {@code rancher/k3s:v1.35.1-k3s1} to start with Testcontainers, or
 *     null
 * @param nodes {@code davit.test.nodes}: the number of nodes to simulate in this JVM, or a file that describes them, so
 *     that Deployments become available and Jobs complete
 * @param timeout {@code davit.test.timeout}: the timeout for waits, such as {@code 30s}
 * @param webhookAddress {@code davit.test.webhook-address}: where the API server reaches this JVM; null for {@code none},
 *     which disables webhooks
 */
record TestSettings(
        @Nullable Path kubeconfig,
        @Nullable String k3sImageName,
        TestNodes nodes,
        Duration timeout,
        @Nullable WebhookAddress webhookAddress) {

    static final String WEBHOOK_ADDRESS_PROPERTY = "davit.test.webhook-address";

    private static final String KUBECONFIG_PROPERTY = "davit.test.kubeconfig";
    private static final String K3S_PROPERTY = "davit.test.k3s";
    private static final String PERMISSIONS_PROPERTY = "davit.permissions";
    private static final String NODES_PROPERTY = "davit.test.nodes";
    private static final String TIMEOUT_PROPERTY = "davit.test.timeout";

    static TestSettings load() {
        return from(System::getProperty, System::getenv);
    }

    /** Returns whether tests record the operators' permissions instead of enforcing them. */
    static boolean recordsPermissions() {
        return recordsPermissions(System::getProperty, System::getenv);
    }

    static boolean recordsPermissions(
            Function<String, @Nullable String> properties, Function<String, @Nullable String> environment) {
        Optional<String> mode = readSetting(PERMISSIONS_PROPERTY, properties, environment);
        if (mode.isPresent() && !mode.get().equals("update")) {
            throw new IllegalArgumentException(
                    "%s is '%s': the only supported value is 'update'".formatted(PERMISSIONS_PROPERTY, mode.get()));
        }
        return mode.isPresent();
    }

    static TestSettings from(
            Function<String, @Nullable String> properties, Function<String, @Nullable String> environment) {
        Function<String, Optional<String>> setting = name -> readSetting(name, properties, environment);
        Optional<Path> kubeconfig = setting.apply(KUBECONFIG_PROPERTY).map(TestSettings::parseFile);
        Optional<String> k3s = setting.apply(K3S_PROPERTY);
        if (kubeconfig.isPresent() && k3s.isPresent()) {
            throw new IllegalArgumentException(
                    KUBECONFIG_PROPERTY + " and " + K3S_PROPERTY + " are both set: tests run against one cluster");
        }
        boolean externalCluster = kubeconfig.isPresent() || k3s.isPresent();
        Duration timeout = setting.apply(TIMEOUT_PROPERTY)
                .map(TestSettings::parseDuration)
                .orElse(Duration.ofSeconds(externalCluster ? 120 : 10));
        TestNodes nodes =
                setting.apply(NODES_PROPERTY).map(TestSettings::parseNodes).orElse(TestNodes.NONE);
        Optional<String> address = setting.apply(WEBHOOK_ADDRESS_PROPERTY);
        WebhookAddress defaultAddress = k3s.isPresent() ? WebhookAddress.DOCKER_HOST : WebhookAddress.LOOPBACK;
        return new TestSettings(
                kubeconfig.orElse(null),
                k3s.orElse(null),
                nodes,
                timeout,
                address.isPresent() ? parseWebhookAddress(address.get().strip()) : defaultAddress);
    }

    private static Optional<String> readSetting(
            String name,
            Function<String, @Nullable String> properties,
            Function<String, @Nullable String> environment) {
        return Optional.ofNullable(properties.apply(name))
                .or(() -> Optional.ofNullable(environment.apply(
                        name.replace('.', '_').replace('-', '_').toUpperCase(Locale.ROOT))))
                .filter(value -> !value.isBlank());
    }

    private static Path parseFile(String value) {
        Path file = Path.of(value);
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw new IllegalArgumentException(
                    "%s is '%s': no readable file at %s".formatted(KUBECONFIG_PROPERTY, value, file.toAbsolutePath()));
        }
        return file;
    }

    private static TestNodes parseNodes(String value) {
        try {
            return TestNodes.of(value.strip());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("%s is '%s': %s".formatted(NODES_PROPERTY, value, e.getMessage()), e);
        }
    }

    private static @Nullable WebhookAddress parseWebhookAddress(String value) {
        try {
            return value.equals("none") ? null : WebhookAddress.parse(value);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "%s is '%s': %s".formatted(WEBHOOK_ADDRESS_PROPERTY, value, e.getMessage()), e);
        }
    }

    private static Duration parseDuration(String value) {
        try {
            Duration duration = Duration.parse("PT" + value.strip());
            if (duration.isPositive()) {
                return duration;
            }
        } catch (DateTimeParseException e) {
            // reported below
        }
        throw new IllegalArgumentException(
                "%s is '%s': expected a duration such as 30s or 2m".formatted(TIMEOUT_PROPERTY, value));
    }
}
