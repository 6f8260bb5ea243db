package io.davit.builtin.services;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.builtin.rules.IpValidation;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.model.name.Ip;
import io.davit.model.name.Labels;
import io.davit.model.name.Names;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Validates a Service. */
final class ServiceRules {

    private static final String TOPOLOGY_HINTS_ANNOTATION = "service.kubernetes.io/topology-aware-hints";
    private static final String TOPOLOGY_MODE_ANNOTATION = "service.kubernetes.io/topology-mode";
    private static final String SOURCE_RANGES_ANNOTATION = "service.beta.kubernetes.io/load-balancer-source-ranges";
    private static final String LOAD_BALANCER_ONLY_MESSAGE = "may only be used when `type` is 'LoadBalancer'";
    private static final int KUBELET_PORT = 10250;
    private static final int MAX_AFFINITY_TIMEOUT_SECONDS = 86400;

    private final ObjectNode service;
    private final Field spec;
    private final String serviceType;
    private final FieldValidator fieldValidator;

    ServiceRules(ObjectNode service, FieldErrors errors) {
        this.service = service;
        this.spec = ServiceFields.spec(service);
        this.serviceType = ServiceFields.type(service);
        this.fieldValidator = FieldValidator.reportingTo(errors);
    }

    void validate() {
        validateTopologyAnnotations();
        validateTypeSpecificFields();
        validatePorts();
        fieldValidator.validateLabels(spec.get("selector"));
        validateSessionAffinity();
        ClusterIpRules.validateClusterIpFields(service, fieldValidator.errors());
        validateExternalIps();
        if (fieldValidator.requireNonEmpty(spec.get("type"))) {
            fieldValidator.validateOneOf(spec.get("type"), "ClusterIP", "ExternalName", "LoadBalancer", "NodePort");
        }
        validateNodePorts();
        validateUniquePorts();
        validateSourceRanges();
        Field allocate = spec.get("allocateLoadBalancerNodePorts");
        if (allocate.isPresent() && !isLoadBalancer()) {
            fieldValidator.forbidden(allocate, LOAD_BALANCER_ONLY_MESSAGE);
        }
        if (allocate.isAbsent() && isLoadBalancer()) {
            fieldValidator.required(allocate);
        }
        validateLoadBalancerClass();
        validateTrafficPolicies();
    }

    private boolean isLoadBalancer() {
        return serviceType.equals(ServiceFields.TYPE_LOAD_BALANCER);
    }

    private void validateTopologyAnnotations() {
        Field annotations = Field.of(service).get("metadata", "annotations");
        Field mode = annotations.getMapValue(TOPOLOGY_MODE_ANNOTATION);
        Field hints = annotations.getMapValue(TOPOLOGY_HINTS_ANNOTATION);
        if (mode.isPresent() && hints.isPresent() && !mode.text().equals(hints.text())) {
            fieldValidator.reportInvalidString(
                    mode, "must match annotations[" + TOPOLOGY_HINTS_ANNOTATION + "] when both are specified");
        }
    }

    private void validateTypeSpecificFields() {
        Field ports = spec.get("ports");
        boolean headless = ServiceFields.isHeadless(service);
        if (ports.size() == 0 && !headless && !serviceType.equals(ServiceFields.TYPE_EXTERNAL_NAME)) {
            fieldValidator.required(ports);
        }
        switch (serviceType) {
            case ServiceFields.TYPE_LOAD_BALANCER -> {
                for (Field port : ports.items()) {
                    if (port.get("port").longValue() == KUBELET_PORT) {
                        fieldValidator
                                .errors()
                                .invalid(
                                        port.path(),
                                        KUBELET_PORT,
                                        "may not expose port " + KUBELET_PORT
                                                + " externally since it is used by kubelet");
                    }
                }
                validateNotHeadless(headless);
            }
            case ServiceFields.TYPE_NODE_PORT -> validateNotHeadless(headless);
            case ServiceFields.TYPE_EXTERNAL_NAME -> validateExternalName();
            default -> {}
        }
    }

    private void validateNotHeadless(boolean headless) {
        if (headless) {
            fieldValidator
                    .errors()
                    .invalid(
                            spec.get("clusterIPs").path().index(0),
                            ServiceFields.NONE,
                            "may not be set to 'None' for " + serviceType + " services");
        }
    }

    private void validateExternalName() {
        for (String field : List.of("clusterIPs", "ipFamilies", "ipFamilyPolicy")) {
            if (spec.get(field).size() > 0 || spec.get(field).value().isString()) {
                fieldValidator.forbidden(spec.get(field), "may not be set for ExternalName services");
            }
        }
        Field name = spec.get("externalName");
        String text =
                name.text().endsWith(".") ? name.text().substring(0, name.text().length() - 1) : name.text();
        if (text.isEmpty()) {
            fieldValidator.required(name);
        } else {
            Names.dns1123Subdomain(text)
                    .forEach(problem -> fieldValidator.errors().invalid(name.path(), text, problem));
        }
    }

    private void validatePorts() {
        Field ports = spec.get("ports");
        Set<String> names = new HashSet<>();
        for (Field port : ports.items()) {
            Field name = port.get("name");
            if (name.isZeroValue()) {
                if (ports.size() > 1) {
                    fieldValidator.required(name);
                }
            } else {
                fieldValidator.validateString(name, Names::dns1123Label);
                if (!names.add(name.text())) {
                    fieldValidator.errors().duplicate(name.path(), name.text());
                }
            }
            fieldValidator.validatePort(port.get("port"));
            if (fieldValidator.requireNonEmpty(port.get("protocol"))) {
                fieldValidator.validateOneOf(port.get("protocol"), "SCTP", "TCP", "UDP");
            }
            fieldValidator.validatePortNumberOrName(port.get("targetPort"));
            if (port.get("appProtocol").isPresent()) {
                fieldValidator.validateQualifiedName(port.get("appProtocol"));
            }
        }
    }

    private void validateSessionAffinity() {
        Field affinity = spec.get("sessionAffinity");
        if (fieldValidator.requireNonEmpty(affinity)) {
            fieldValidator.validateOneOf(affinity, "ClientIP", "None");
        }
        Field config = spec.get("sessionAffinityConfig");
        if (affinity.textEquals(ServiceFields.NONE) && config.isPresent()) {
            fieldValidator.forbidden(config, "must not be set when session affinity is None");
        }
        if (affinity.textEquals("ClientIP")) {
            validateAffinityConfig(config);
        }
    }

    private void validateAffinityConfig(Field config) {
        String qualifier = "when session affinity type is ClientIP";
        Field client = config.get("clientIP");
        Field seconds = client.get("timeoutSeconds");
        for (Field required : List.of(config, client, seconds)) {
            if (required.isAbsent()) {
                fieldValidator.required(required, qualifier);
                return;
            }
        }
        if (seconds.longValue() <= 0 || seconds.longValue() > MAX_AFFINITY_TIMEOUT_SECONDS) {
            fieldValidator.invalid(seconds, "must be greater than 0 and less than " + MAX_AFFINITY_TIMEOUT_SECONDS);
        }
    }

    private void validateExternalIps() {
        for (Field address : spec.get("externalIPs").items()) {
            if (fieldValidator.validateString(address, IpValidation::validateAddress)) {
                fieldValidator.validateString(address, IpValidation::validateEndpointIp);
            }
        }
    }

    private void validateNodePorts() {
        Set<String> seen = new HashSet<>();
        if (serviceType.equals(ServiceFields.TYPE_CLUSTER_IP)) {
            for (Field port : spec.get("ports").items()) {
                if (!port.get("nodePort").isZeroValue()) {
                    fieldValidator.forbidden(port.get("nodePort"), "may not be used when `type` is 'ClusterIP'");
                }
            }
        }
        for (Field port : spec.get("ports").items()) {
            Field number = port.get("nodePort");
            if (!number.isZeroValue() && !seen.add(port.get("protocol").text() + number.longValue())) {
                fieldValidator.errors().duplicate(number.path(), number.value());
            }
        }
    }

    private void validateUniquePorts() {
        Set<String> seen = new HashSet<>();
        for (Field port : spec.get("ports").items()) {
            String protocol = port.get("protocol").text();
            int number = (int) port.get("port").longValue();
            if (!seen.add(protocol + number)) {
                JsonNode key = GoStructFormat.format(
                        "ServicePort", Json.object().put("protocol", protocol).put("port", number));
                fieldValidator.errors().duplicate(port.path(), key);
            }
        }
    }

    private void validateSourceRanges() {
        Field annotation = Field.of(service).get("metadata", "annotations").getMapValue(SOURCE_RANGES_ANNOTATION);
        // Kubernetes capitalizes this field name in error paths.
        Field ranges = spec.get("loadBalancerSourceRanges").withPath(FieldPath.of("spec", "LoadBalancerSourceRanges"));
        if (ranges.size() > 0) {
            if (!isLoadBalancer()) {
                fieldValidator.forbidden(ranges, LOAD_BALANCER_ONLY_MESSAGE);
            }
            ranges.items().forEach(range -> validateCidr(range.path(), range.text()));
        } else if (annotation.isPresent()) {
            if (!isLoadBalancer()) {
                fieldValidator.forbidden(annotation, LOAD_BALANCER_ONLY_MESSAGE);
            }
            if (!annotation.text().isBlank()) {
                for (String range : annotation.text().strip().split(",", -1)) {
                    validateCidr(annotation.path(), range);
                }
            }
        }
    }

    private void validateCidr(FieldPath path, String text) {
        IpValidation.validateCidr(text.strip())
                .forEach(problem -> fieldValidator.errors().invalid(path, text.strip(), problem));
    }

    void validateLoadBalancerClass() {
        Field loadBalancerClass = spec.get("loadBalancerClass");
        if (loadBalancerClass.isAbsent()) {
            return;
        }
        if (isLoadBalancer()) {
            fieldValidator.validateString(loadBalancerClass, Labels::key);
        } else {
            fieldValidator.forbidden(loadBalancerClass, LOAD_BALANCER_ONLY_MESSAGE);
        }
    }

    private void validateTrafficPolicies() {
        Field external = spec.get("externalTrafficPolicy");
        if (!ServiceFields.isExternallyAccessible(service)) {
            if (!external.isZeroValue()) {
                fieldValidator.invalid(external, "may only be set for externally-accessible services");
            }
        } else if (fieldValidator.requireNonEmpty(external)) {
            fieldValidator.validateOneOf(external, "Cluster", "Local");
        }
        Field health = spec.get("healthCheckNodePort");
        if (ServiceFields.needsHealthCheckPort(service)) {
            if (health.isZeroValue()) {
                fieldValidator.required(health);
            } else {
                fieldValidator.validatePort(health);
            }
        } else if (!health.isZeroValue()) {
            fieldValidator.invalid(
                    health, "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'");
        }
        Field internal = spec.get("internalTrafficPolicy");
        if (internal.isPresent()) {
            fieldValidator.validateOneOf(internal, "Cluster", "Local");
        } else if (ServiceFields.needsClusterIp(service)) {
            fieldValidator.required(internal);
        }
        if (spec.get("trafficDistribution").isPresent()) {
            fieldValidator.validateOneOf(
                    spec.get("trafficDistribution"), "PreferClose", "PreferSameZone", "PreferSameNode");
        }
    }

    /** Validates the ingress addresses in the load balancer status. */
    void validateStatus() {
        Field ingresses = Field.of(service).get("status", "loadBalancer", "ingress");
        if (!isLoadBalancer() && ingresses.size() > 0) {
            fieldValidator.forbidden(ingresses, "may only be used when `spec.type` is 'LoadBalancer'");
            return;
        }
        for (Field ingress : ingresses.items()) {
            Field address = ingress.get("ip");
            Field mode = ingress.get("ipMode");
            if (!address.isZeroValue()) {
                fieldValidator.validateString(address, IpValidation::validateAddress);
            }
            if (mode.isAbsent() && !address.isZeroValue()) {
                fieldValidator.required(mode, "must be specified when `ip` is set");
            } else if (mode.isPresent() && address.isZeroValue()) {
                fieldValidator.forbidden(mode, "may not be specified when `ip` is not set");
            } else if (mode.isPresent()) {
                fieldValidator.validateOneOf(mode, "Proxy", "VIP");
            }
            Field host = ingress.get("hostname");
            if (!host.isZeroValue()) {
                fieldValidator.validateString(host, Names::dns1123Subdomain);
                if (Ip.lenient(host.text()) != null) {
                    fieldValidator.invalid(host, "must be a DNS name, not an IP address");
                }
            }
        }
    }
}
