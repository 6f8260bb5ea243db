package io.davit.standalone;

import io.davit.model.internal.SpringBootTests;
import io.davit.standalone.chart.ApplicationAccount;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;

/** Sets the properties of the server and the operators that follow from the way in which the application is started. */
final class StandaloneDefaults implements EnvironmentPostProcessor {

    static final String ENABLED = "davit.standalone.enabled";

    /** Set instead of {@link #ENABLED} in an upgrade preview, which is a client of the running application. */
    static final String PREVIEW = "davit.standalone.preview";

    private static final String DATA = "davit.server.data";
    private static final String POSTGRESQL = "davit.server.postgresql.enabled";

    /** What names a file or a service that an image build lacks. */
    private static final List<String> EXTERNAL_SERVER_PROPERTIES = List.of(
            "kubeconfig",
            "token-auth-file",
            "etcd.servers",
            "encryption-provider-config",
            "ssl-bundle",
            "oidc.issuer-uri",
            "oidc.client-id",
            "audit.policy-file",
            "audit.log-path");

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        // A placeholder, because @OperatorTest disables the mode later.
        Map<String, Object> defaults =
                new HashMap<>(Map.of(ENABLED, true, "davit.server.enabled", "${" + ENABLED + "}"));
        Map<String, Object> overrides = new HashMap<>();
        if (environment.getProperty(ENABLED, Boolean.class, true)) {
            overrides.put("davit.development.enabled", false);
            overrides.put("davit.operator.leader-election.lease-name", ApplicationAccount.NAME);
            overrides.put("davit.operator.leader-election.lease-namespace", ApplicationAccount.NAMESPACE);
            if (isTrainingRun(environment)) {
                overrides.putAll(
                        Map.of(POSTGRESQL, false, "davit.server.port", 0, "davit.server.address", "127.0.0.1"));
                EXTERNAL_SERVER_PROPERTIES.forEach(name -> overrides.put("davit.server." + name, ""));
            } else if (environment.getProperty(SpringBootTests.MARKER_PROPERTY, Boolean.class, false)) {
                defaults.put("davit.server.port", 0);
            } else {
                defaults.putAll(fileLocations(environment));
            }
            if (!environment.getProperty("davit.operator.preview", "false").equalsIgnoreCase("false")) {
                overrides.putAll(Map.of(PREVIEW, true, ENABLED, false, "davit.server.enabled", false));
            }
        }
        environment.getPropertySources().addFirst(new MapPropertySource("davit-standalone", overrides));
        environment.getPropertySources().addLast(new MapPropertySource("davit-standalone-defaults", defaults));
    }

    /** The layout of {@code davit up}, so that the commands for its data directory apply. */
    private static Map<String, String> fileLocations(Environment environment) {
        if (environment.getProperty(POSTGRESQL, Boolean.class, false)) {
            return Map.of();
        }
        return Map.of(DATA, "data", "davit.server.kubeconfig", "${" + DATA + "}/kubeconfig");
    }

    static boolean isTrainingRun(Environment environment) {
        return "onRefresh".equalsIgnoreCase(environment.getProperty("spring.context.exit"));
    }
}
