package io.davit.operator.runtime.cluster;

import io.davit.operator.josdk.ConfigurationServiceCustomizer;
import io.davit.operator.josdk.ControllerConfigurationCustomizer;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.config.ConfigurationService;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import org.springframework.aot.hint.RuntimeHints;

/** The application's changes to the settings of java-operator-sdk, in the order of their beans. */
public record JosdkCustomizers(
        List<ConfigurationServiceCustomizer> operator, List<ControllerConfigurationCustomizer> controllers) {

    public static final JosdkCustomizers NONE = new JosdkCustomizers(List.of(), List.of());

    /** Returns a line for each setting that would take the client or the leadership out of Davit's control. */
    public List<String> findRejectedSettings() {
        return operator.stream()
                .flatMap(each -> findRejectedSettings(each).stream())
                .distinct()
                .toList();
    }

    @SuppressWarnings("ReferenceEquality")
    private static List<String> findRejectedSettings(ConfigurationServiceCustomizer customizer) {
        KubernetesClient client = placeholder(KubernetesClient.class);
        ExecutorService executor = placeholder(ExecutorService.class);
        ConfigurationService result = ConfigurationService.newOverriddenConfigurationService(
                settings -> customizer.customize(settings.withKubernetesClient(client)
                        .withExecutorService(executor)
                        .withCloseClientOnStop(false)));
        List<String> rejected = new ArrayList<>();
        if (result.getKubernetesClient() != client) {
            rejected.add("withKubernetesClient: only Davit's client stops writing when the leadership is lost;"
                    + " declare a Config, an Interceptor or a Jackson Module bean instead");
        }
        if (result.closeClientOnStop()) {
            rejected.add(
                    "withCloseClientOnStop: Davit needs the client to release the Lease, and closes it afterwards");
        }
        if (result.getLeaderElectionConfiguration().isPresent()) {
            rejected.add("withLeaderElectionConfiguration: Davit elects one leader for all controllers;"
                    + " set davit.operator.leader-election.* instead");
        }
        if (result.getExecutorService() != executor) {
            rejected.add("withExecutorService: only Davit's executor waits for the leadership;"
                    + " use withConcurrentReconciliationThreads instead");
        }
        return rejected;
    }

    /** Lets {@link #findRejectedSettings()} run in a native image. */
    public static void registerHints(RuntimeHints hints) {
        hints.proxies().registerJdkProxy(KubernetesClient.class).registerJdkProxy(ExecutorService.class);
    }

    /** Returns an object that has only an identity. */
    private static <T> T placeholder(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                JosdkCustomizers.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    throw new UnsupportedOperationException("a customizer cannot use the " + type.getSimpleName());
                }));
    }
}
