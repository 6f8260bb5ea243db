package io.davit.admission.check;

import io.davit.admission.builtin.CheckableKind;
import io.davit.admission.check.DryRunApiServer.Response;
import io.davit.builtin.services.ServiceAllocation;
import io.davit.builtin.services.ServiceAllocators;
import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import java.util.List;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Validates a Service for a dual-stack cluster whose ranges contain every cluster IP and node port. */
final class ServiceValidator {

    static final GroupVersionKind KIND = new GroupVersionKind("", "v1", "Service");

    private static final List<String> ALLOCATED_FIELDS =
            List.of("clusterIP", "clusterIPs", "ipFamilies", "ipFamilyPolicy", "healthCheckNodePort");
    private static final String NODE_PORT_FIELD = "nodePort";

    private ServiceValidator() {}

    /** @param dryRun admits the Service without its allocated values, which are validated afterwards */
    static Response check(ObjectNode service, Function<ObjectNode, Response> dryRun) {
        ObjectNode unallocated = service.deepCopy();
        if (unallocated.get("spec") instanceof ObjectNode spec) {
            // A headless Service is validated by other rules.
            boolean headless = spec.path("clusterIP").asString("").equals("None");
            spec.remove(ALLOCATED_FIELDS);
            if (headless) {
                spec.put("clusterIP", "None");
            }
            spec.path("ports").forEach(port -> copyField(NODE_PORT_FIELD, Json.object(), port));
        }
        Response response = dryRun.apply(unallocated);
        if (!response.isOk()) {
            return response;
        }
        JsonNode written = service.path("spec");
        JsonNode admitted = response.body().path("spec");
        ALLOCATED_FIELDS.forEach(field -> copyField(field, written, admitted));
        for (int i = 0; i < admitted.path("ports").size(); i++) {
            copyField(
                    NODE_PORT_FIELD,
                    written.path("ports").path(i),
                    admitted.path("ports").path(i));
        }
        try {
            CheckableKind kind = CheckableKind.of(KIND).orElseThrow();
            ObjectNode allocated = kind.withDefaults(response.body());
            ServiceAllocation.allocateOnCreate(allocated, new UnboundedAllocators());
            return Response.accepted(kind.validate(allocated));
        } catch (ApiException e) {
            return Response.rejected(e.message());
        }
    }

    /** Copies a field, or its absence. */
    private static void copyField(String field, JsonNode from, JsonNode to) {
        if (to instanceof ObjectNode target) {
            target.remove(field);
            if (from.hasNonNull(field)) {
                target.set(field, from.get(field));
            }
        }
    }

    private static final class UnboundedAllocators implements ServiceAllocators {

        private int nextPort = 32_767;

        @Override
        public List<String> ipFamilies() {
            return List.of("IPv4", "IPv6");
        }

        @Override
        public String allocateNextAddress(String family) {
            return family.equals("IPv4") ? "10.96.0.2" : "fd00::2";
        }

        @Override
        public String allocateAddressOrGetError(String address) {
            return "";
        }

        @Override
        public int allocateNextPort() {
            return nextPort--;
        }

        @Override
        public String allocatePortOrGetError(int port) {
            return "";
        }
    }
}
