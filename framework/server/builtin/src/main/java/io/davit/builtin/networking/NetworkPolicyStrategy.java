package io.davit.builtin.networking;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.IpValidation;
import io.davit.model.error.FieldErrors;
import io.davit.model.json.Json;
import io.davit.model.name.Cidr;
import io.davit.model.name.Names;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Defaults and validation for NetworkPolicies. */
final class NetworkPolicyStrategy extends KindStrategy {

    NetworkPolicyStrategy() {
        super(Names::dns1123Subdomain, Trait.GENERATION);
    }

    @Override
    public void setDefaults(ObjectNode object) {
        ObjectNode spec = Defaulting.ensureObject(object, "spec");
        Defaulting.ensureObject(spec, "podSelector");
        for (String direction : List.of("ingress", "egress")) {
            for (ObjectNode rule : Defaulting.objectsInList(spec, direction)) {
                Defaulting.objectsInList(rule, "ports")
                        .forEach(port -> Defaulting.defaultStringIfAbsent(port, "protocol", "TCP"));
            }
        }
        if (Field.of(spec).get("policyTypes").size() == 0) {
            ArrayNode types = Json.array().add("Ingress");
            if (Field.of(spec).get("egress").size() > 0) {
                types.add("Egress");
            }
            spec.set("policyTypes", types);
        }
    }

    /** Unlike for other kinds, an empty list differs from an absent one. */
    @Override
    protected boolean hasContentChanged(ObjectNode object, ObjectNode old) {
        return !Objects.equals(object.get("spec"), old.get("spec"));
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        Field spec = Field.of(object).get("spec");
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        fieldValidator.validateLabelSelector(spec.get("podSelector"));
        for (Field rule : spec.get("ingress").items()) {
            rule.get("ports").items().forEach(port -> validatePort(port, fieldValidator));
            rule.get("from").items().forEach(peer -> validatePeer(peer, fieldValidator));
        }
        for (Field rule : spec.get("egress").items()) {
            rule.get("ports").items().forEach(port -> validatePort(port, fieldValidator));
            rule.get("to").items().forEach(peer -> validatePeer(peer, fieldValidator));
        }
        Field types = spec.get("policyTypes");
        if (types.size() > 2) {
            fieldValidator.invalid(types, "may not specify more than two policyTypes");
            return;
        }
        types.items().forEach(type -> fieldValidator.validateOneOf(type, "Ingress", "Egress"));
    }

    private static void validatePort(Field entry, FieldValidator fieldValidator) {
        if (entry.get("protocol").isPresent()) {
            fieldValidator.validateOneOf(entry.get("protocol"), "TCP", "UDP", "SCTP");
        }
        Field port = entry.get("port");
        Field end = entry.get("endPort");
        if (port.isAbsent()) {
            if (end.isPresent()) {
                fieldValidator.invalid(end, "may not be specified when `port` is not specified");
            }
        } else if (port.value().isNumber()) {
            fieldValidator.validatePort(port);
            if (end.isPresent()) {
                if (end.longValue() < port.longValue()) {
                    fieldValidator
                            .errors()
                            .invalid(end.path(), port.longValue(), "must be greater than or equal to `port`");
                }
                fieldValidator.validatePort(end);
            }
        } else {
            if (end.isPresent()) {
                fieldValidator.invalid(end, "may not be specified when `port` is non-numeric");
            }
            fieldValidator.validateString(port, Names::portName);
        }
    }

    private static void validatePeer(Field peer, FieldValidator fieldValidator) {
        Field pods = peer.get("podSelector");
        Field namespaces = peer.get("namespaceSelector");
        Field block = peer.get("ipBlock");
        fieldValidator.validateLabelSelector(pods);
        fieldValidator.validateLabelSelector(namespaces);
        if (block.isPresent()) {
            validateIpBlock(block, fieldValidator);
            if (pods.isPresent() || namespaces.isPresent()) {
                fieldValidator.forbidden(peer, "may not specify both ipBlock and another peer");
            }
        } else if (pods.isAbsent() && namespaces.isAbsent()) {
            fieldValidator.required(peer, "must specify a peer");
        }
    }

    private static void validateIpBlock(Field block, FieldValidator fieldValidator) {
        Field cidr = block.get("cidr");
        if (!fieldValidator.requireNonEmpty(cidr)) {
            return;
        }
        fieldValidator.validateString(cidr, IpValidation::validateCidr);
        Cidr outer = Cidr.lenient(cidr.text());
        if (outer == null) {
            return;
        }
        for (Field except : block.get("except").items()) {
            fieldValidator.validateString(except, IpValidation::validateCidr);
            Cidr inner = Cidr.lenient(except.text());
            if (inner != null && !IpValidation.strictlyContains(outer, inner)) {
                fieldValidator.invalid(except, "must be a strict subset of `cidr`");
            }
        }
    }

    @Override
    public void addWarnings(ObjectNode object, @Nullable ObjectNode old, Consumer<String> warn) {
        Field spec = Field.of(object).get("spec");
        spec.get("ingress").items().forEach(rule -> addPeerWarnings(rule.get("from"), warn));
        spec.get("egress").items().forEach(rule -> addPeerWarnings(rule.get("to"), warn));
    }

    private static void addPeerWarnings(Field peers, Consumer<String> warn) {
        for (Field peer : peers.items()) {
            Field block = peer.get("ipBlock");
            IpValidation.cidrWarnings(
                            block.get("cidr").path().toString(),
                            block.get("cidr").text())
                    .forEach(warn);
            for (Field except : block.get("except").items()) {
                IpValidation.cidrWarnings(except.path().toString(), except.text())
                        .forEach(warn);
            }
        }
    }
}
