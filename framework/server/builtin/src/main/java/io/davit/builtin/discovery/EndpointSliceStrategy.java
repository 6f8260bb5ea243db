package io.davit.builtin.discovery;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.IpValidation;
import io.davit.builtin.rules.SemanticEquality;
import io.davit.model.error.FieldErrors;
import io.davit.model.meta.Meta;
import io.davit.model.name.Ip;
import io.davit.model.name.Labels;
import io.davit.model.name.Names;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Defaults and validation for EndpointSlices. All addresses of a slice have the same type. */
final class EndpointSliceStrategy extends KindStrategy {

    private static final int MAX_PORTS = 20000;
    private static final int MAX_ENDPOINTS = 1000;
    private static final int MAX_ADDRESSES = 100;
    private static final int MAX_TOPOLOGY_LABELS = 16;
    private static final int MAX_HINTS = 8;

    EndpointSliceStrategy() {
        super(Names::dns1123Subdomain);
    }

    @Override
    public void setDefaults(ObjectNode object) {
        for (ObjectNode port : Defaulting.objectsInList(object, "ports")) {
            if (Field.of(port).get("name").isAbsent()) {
                port.put("name", "");
            }
            Defaulting.defaultStringIfAbsent(port, "protocol", "TCP");
        }
    }

    @Override
    protected void beforeCreate(ObjectNode object) {
        Meta.of(object).generation(1);
        dropDeprecatedTopology(object);
    }

    /** A field that is dropped here still counts as a change. */
    @Override
    protected void beforeUpdate(ObjectNode object, ObjectNode old) {
        long generation = Meta.of(old).generation();
        Meta.of(object).generation(hasContentChanged(object, old) ? generation + 1 : generation);
        dropDeprecatedTopology(object);
    }

    /** Drops {@code deprecatedTopology}, which v1 replaces with dedicated fields. */
    private static void dropDeprecatedTopology(ObjectNode object) {
        Defaulting.objectsInList(object, "endpoints").forEach(endpoint -> endpoint.remove("deprecatedTopology"));
    }

    @Override
    protected boolean hasContentChanged(ObjectNode object, ObjectNode old) {
        return !Meta.of(object).labels().equals(Meta.of(old).labels())
                || List.of("addressType", "endpoints", "ports").stream()
                        .anyMatch(field -> !SemanticEquality.equal(object.get(field), old.get(field)));
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        validateSlice(object, Set.of(), errors);
    }

    private static Set<String> collectAddresses(ObjectNode object) {
        Set<String> all = new HashSet<>();
        Field.of(object)
                .get("endpoints")
                .items()
                .forEach(endpoint -> all.addAll(endpoint.get("addresses").strings()));
        return all;
    }

    /**
     * @param oldAddresses addresses that are already stored, and are not revalidated
     */
    private static void validateSlice(ObjectNode object, Set<String> oldAddresses, FieldErrors errors) {
        Field slice = Field.of(object);
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        Field type = slice.get("addressType");
        if (fieldValidator.requireNonEmpty(type)) {
            fieldValidator.validateOneOf(type, "FQDN", "IPv4", "IPv6");
        }
        validatePorts(slice.get("ports"), fieldValidator);
        Field endpoints = slice.get("endpoints");
        if (endpoints.size() > MAX_ENDPOINTS) {
            errors.tooMany(endpoints.path(), endpoints.size(), MAX_ENDPOINTS);
            return;
        }
        endpoints.items().forEach(endpoint -> validateEndpoint(endpoint, type.text(), oldAddresses, fieldValidator));
    }

    private static void validatePorts(Field ports, FieldValidator fieldValidator) {
        if (ports.size() > MAX_PORTS) {
            fieldValidator.errors().tooMany(ports.path(), ports.size(), MAX_PORTS);
            return;
        }
        Set<String> names = new HashSet<>();
        for (Field port : ports.items()) {
            Field name = port.get("name");
            if (!name.isZeroValue()) {
                fieldValidator.validateString(name, Names::dns1123Label);
            }
            if (!names.add(name.text())) {
                fieldValidator.errors().duplicate(name.path(), name.text());
            }
            fieldValidator.validateOneOf(port.get("protocol"), "SCTP", "TCP", "UDP");
            if (port.get("appProtocol").isPresent()) {
                fieldValidator.validateQualifiedName(port.get("appProtocol"));
            }
        }
    }

    private static void validateEndpoint(
            Field endpoint, String type, Set<String> oldAddresses, FieldValidator fieldValidator) {
        Field addresses = endpoint.get("addresses");
        if (addresses.size() == 0) {
            fieldValidator.required(addresses, "must contain at least 1 address");
        } else if (addresses.size() > MAX_ADDRESSES) {
            fieldValidator.errors().tooMany(addresses.path(), addresses.size(), MAX_ADDRESSES);
        }
        addresses.items().stream()
                .filter(address -> !oldAddresses.contains(address.text()))
                .forEach(address -> validateAddress(addresses, address, type, fieldValidator));
        if (endpoint.get("hostname").isPresent()) {
            fieldValidator.validateString(endpoint.get("hostname"), Names::dns1123Label);
        }
        if (endpoint.get("nodeName").isPresent()) {
            fieldValidator.validateString(endpoint.get("nodeName"), Names::dns1123Subdomain);
        }
        Field topology = endpoint.get("deprecatedTopology");
        if (topology.size() > MAX_TOPOLOGY_LABELS) {
            fieldValidator.errors().tooMany(topology.path(), topology.size(), MAX_TOPOLOGY_LABELS);
        }
        fieldValidator.validateLabels(topology);
        validateHints(endpoint.get("hints", "forZones"), Labels::value, fieldValidator);
        validateHints(endpoint.get("hints", "forNodes"), Names::dns1123Subdomain, fieldValidator);
    }

    private static void validateAddress(Field addresses, Field address, String type, FieldValidator fieldValidator) {
        switch (type) {
            case "IPv4", "IPv6" -> {
                if (!fieldValidator.validateString(address, IpValidation::validateAddress)) {
                    return;
                }
                Ip parsed = Ip.lenient(address.text());
                if (parsed != null && !IpValidation.familyName(parsed).equals(type)) {
                    fieldValidator
                            .errors()
                            .invalid(addresses.path(), address.text(), "must be an " + type + " address");
                }
                fieldValidator.validateString(address, IpValidation::validateEndpointIp);
            }
            case "FQDN" -> {
                if (fieldValidator.requireNonEmpty(address)) {
                    fieldValidator.validateString(address, EndpointSliceStrategy::validateDomainName);
                }
            }
            default -> {}
        }
    }

    /** Validates a domain name with at least two labels and an optional trailing dot. */
    private static List<String> validateDomainName(String text) {
        String stripped = text.endsWith(".") ? text.substring(0, text.length() - 1) : text;
        List<String> problems = Names.dns1123Subdomain(stripped);
        if (!problems.isEmpty()) {
            return problems;
        }
        return stripped.indexOf('.') < 0
                ? List.of("should be a domain with at least two segments separated by dots")
                : List.of();
    }

    private static void validateHints(Field hints, Function<String, List<String>> rule, FieldValidator fieldValidator) {
        if (hints.size() > MAX_HINTS) {
            fieldValidator.errors().tooMany(hints.path(), hints.size(), MAX_HINTS);
            return;
        }
        Set<String> names = new HashSet<>();
        for (Field hint : hints.items()) {
            Field name = hint.get("name");
            if (!names.add(name.text())) {
                fieldValidator.errors().duplicate(name.path(), name.text());
            }
            fieldValidator.validateString(name, rule);
        }
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        validateSlice(object, collectAddresses(old), errors);
        FieldValidator.reportingTo(errors)
                .validateImmutable(
                        Field.of(object).get("addressType"), Field.of(old).get("addressType"));
    }

    @Override
    public void addWarnings(ObjectNode object, @Nullable ObjectNode old, Consumer<String> warn) {
        Field slice = Field.of(object);
        if (slice.get("addressType").textEquals("FQDN")) {
            if (old == null) {
                warn.accept("spec.addressType: FQDN endpoints are deprecated");
            }
            return;
        }
        for (Field endpoint : slice.get("endpoints").items()) {
            for (Field address : endpoint.get("addresses").items()) {
                IpValidation.addressWarnings(address.path().toString(), address.text())
                        .forEach(warn);
            }
        }
    }
}
