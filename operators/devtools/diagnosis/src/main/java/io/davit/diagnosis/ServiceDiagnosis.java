package io.davit.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.diagnosis.ObjectState.Level;
import io.davit.diagnosis.tree.LiveObject;
import io.davit.operator.runtime.api.ObjectSource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds out whether a Service leads anywhere. */
final class ServiceDiagnosis {

    private static final ObjectMapper MAPPER = new ObjectMapper();

    private ServiceDiagnosis() {}

    static Optional<ObjectState> findProblem(LiveObject service, ObjectSource.Server server) {
        if (service.text("/spec/type").equals("ExternalName")) {
            return Optional.empty();
        }
        String path =
                "/apis/discovery.k8s.io/v1/namespaces/%s/endpointslices?labelSelector=kubernetes.io/service-name%%3D%s"
                        .formatted(service.namespace(), service.name());
        try (InputStream slices = server.read(path)) {
            List<JsonNode> endpoints = MAPPER.readTree(slices)
                    .path("items")
                    .valueStream()
                    .flatMap(slice -> slice.path("endpoints").valueStream())
                    .toList();
            return describeProblem(service, endpoints).map(text -> new ObjectState(Level.NO_ENDPOINTS, text));
        } catch (IOException | KubernetesClientException e) {
            return Optional.of(new ObjectState(Level.NOTABLE, "exists, but its EndpointSlices cannot be read"));
        }
    }

    private static Optional<String> describeProblem(LiveObject service, List<JsonNode> endpoints) {
        if (endpoints.isEmpty()) {
            String selector = service.json()
                    .at("/spec/selector")
                    .propertyStream()
                    .map(label -> label.getKey() + "=" + label.getValue().asText())
                    .collect(Collectors.joining(","));
            return Optional.of("it has no endpoints" + (selector.isEmpty() ? "" : " for the selector " + selector));
        }
        return endpoints.stream().anyMatch(each -> each.at("/conditions/ready").asBoolean(true))
                ? Optional.empty()
                : Optional.of("none of its endpoints is ready");
    }
}
