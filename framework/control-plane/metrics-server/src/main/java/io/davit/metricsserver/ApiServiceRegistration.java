package io.davit.metricsserver;

import io.davit.pki.Pem;
import io.fabric8.kubernetes.api.model.APIService;
import io.fabric8.kubernetes.api.model.APIServiceBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;

/** Registers the metrics API with the API server through a Service and an APIService. */
final class ApiServiceRegistration {

    private static final String SERVICE_NAMESPACE = "kube-system";
    private static final String SERVICE_NAME = "davit-metrics";
    private static final String API_SERVICE_NAME = "v1beta1.metrics.k8s.io";

    /** The host name that the serving certificate must have. */
    static final String SERVICE_HOST = SERVICE_NAME + "." + SERVICE_NAMESPACE + ".svc";

    private final KubernetesClient client;

    ApiServiceRegistration(KubernetesClient client) {
        this.client = client;
    }

    /** Returns whether no other metrics server is registered. One that a user installs takes precedence. */
    boolean canRegister() {
        APIService existing =
                client.resources(APIService.class).withName(API_SERVICE_NAME).get();
        return existing == null
                || (existing.getSpec().getService() != null
                        && SERVICE_NAME.equals(existing.getSpec().getService().getName()));
    }

    void register(int port, X509Certificate ca) {
        client.resource(new ServiceBuilder()
                        .withNewMetadata()
                        .withNamespace(SERVICE_NAMESPACE)
                        .withName(SERVICE_NAME)
                        .endMetadata()
                        .withNewSpec()
                        .withType("ExternalName")
                        .withExternalName("localhost")
                        .endSpec()
                        .build())
                .forceConflicts()
                .serverSideApply();
        client.resource(new APIServiceBuilder()
                        .withNewMetadata()
                        .withName(API_SERVICE_NAME)
                        .endMetadata()
                        .withNewSpec()
                        .withGroup("metrics.k8s.io")
                        .withVersion("v1beta1")
                        .withGroupPriorityMinimum(100)
                        .withVersionPriority(100)
                        .withCaBundle(Base64.getEncoder()
                                .encodeToString(Pem.certificates(List.of(ca)).getBytes(StandardCharsets.US_ASCII)))
                        .withNewService()
                        .withNamespace(SERVICE_NAMESPACE)
                        .withName(SERVICE_NAME)
                        .withPort(port)
                        .endService()
                        .endSpec()
                        .build())
                .forceConflicts()
                .serverSideApply();
    }
}
