package io.davit.builtin.discovery;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.IpValidation;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Defaults and validation for Endpoints, the predecessor of EndpointSlices. */
final class EndpointsStrategy extends KindStrategy {

    EndpointsStrategy() {
        super(Names::dns1123Subdomain);
    }

    @Override
    public void setDefaults(ObjectNode object) {
        for (ObjectNode subset : Defaulting.objectsInList(object, "subsets")) {
            Defaulting.objectsInList(subset, "ports")
                    .forEach(port -> Defaulting.defaultStringIfEmpty(port, "protocol", "TCP"));
        }
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        for (Field subset : Field.of(object).get("subsets").items()) {
            Field ready = subset.get("addresses");
            Field notReady = subset.get("notReadyAddresses");
            if (ready.size() == 0 && notReady.size() == 0) {
                fieldValidator.required(subset, "must specify `addresses` or `notReadyAddresses`");
            }
            ready.items().forEach(address -> validateAddress(address, fieldValidator));
            notReady.items().forEach(address -> validateAddress(address, fieldValidator));
            Field ports = subset.get("ports");
            ports.items().forEach(port -> validatePort(port, ports.size() > 1, fieldValidator));
        }
    }

    private static void validateAddress(Field address, FieldValidator fieldValidator) {
        fieldValidator.validateString(address.get("ip"), IpValidation::validateAddress);
        if (!address.get("hostname").isZeroValue()) {
            fieldValidator.validateString(address.get("hostname"), Names::dns1123Label);
        }
        if (address.get("nodeName").isPresent()) {
            fieldValidator.validateString(address.get("nodeName"), Names::dns1123Subdomain);
        }
        fieldValidator.validateString(address.get("ip"), IpValidation::validateEndpointIp);
    }

    private static void validatePort(Field port, boolean requireName, FieldValidator fieldValidator) {
        Field name = port.get("name");
        if (!name.isZeroValue()) {
            fieldValidator.validateString(name, Names::dns1123Label);
        } else if (requireName) {
            fieldValidator.required(name);
        }
        fieldValidator.validatePort(port.get("port"));
        if (fieldValidator.requireNonEmpty(port.get("protocol"))) {
            fieldValidator.validateOneOf(port.get("protocol"), "SCTP", "TCP", "UDP");
        }
        if (port.get("appProtocol").isPresent()) {
            fieldValidator.validateQualifiedName(port.get("appProtocol"));
        }
    }

    @Override
    public void addWarnings(ObjectNode object, @Nullable ObjectNode old, Consumer<String> warn) {
        for (Field subset : Field.of(object).get("subsets").items()) {
            for (String list : List.of("addresses", "notReadyAddresses")) {
                for (Field address : subset.get(list).items()) {
                    Field ip = address.get("ip");
                    IpValidation.addressWarnings(ip.path().toString(), ip.text())
                            .forEach(warn);
                }
            }
        }
    }
}
