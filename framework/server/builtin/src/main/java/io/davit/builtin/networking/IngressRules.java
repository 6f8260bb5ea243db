package io.davit.builtin.networking;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.IpValidation;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.name.Ip;
import io.davit.model.name.Names;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Validates an Ingress. */
final class IngressRules {

    static final String CLASS_ANNOTATION = "kubernetes.io/ingress.class";

    private static final List<String> INVALID_PATH_SEQUENCES = List.of("//", "/./", "/../", "%2f", "%2F");
    private static final List<String> INVALID_PATH_SUFFIXES = List.of("/..", "/.");

    private final ObjectNode ingress;
    private final Field spec;
    private final FieldValidator fieldValidator;

    IngressRules(ObjectNode ingress, FieldErrors errors) {
        this.ingress = ingress;
        this.spec = Field.of(ingress).get("spec");
        this.fieldValidator = FieldValidator.reportingTo(errors);
    }

    void validateSpec() {
        Field backend = spec.get("defaultBackend");
        if (spec.get("rules").size() == 0 && backend.isAbsent()) {
            fieldValidator.errors().invalid(spec.path(), null, "either `defaultBackend` or `rules` must be specified");
        }
        if (backend.isPresent()) {
            validateBackend(backend);
        }
        spec.get("rules").items().forEach(this::validateRule);
        for (Field tls : spec.get("tls").items()) {
            tls.get("hosts").items().forEach(this::validateHost);
            if (!tls.get("secretName").isZeroValue()) {
                fieldValidator.validateString(tls.get("secretName"), Names::dns1123Subdomain);
            }
        }
        if (spec.get("ingressClassName").isPresent()) {
            fieldValidator.validateString(spec.get("ingressClassName"), Names::dns1123Subdomain);
        }
    }

    /** Rejects a new Ingress whose class annotation differs from its {@code ingressClassName}. */
    void validateClassAnnotation() {
        Field annotation = Field.of(ingress).get("metadata", "annotations").get(CLASS_ANNOTATION);
        Field name = spec.get("ingressClassName");
        if (annotation.isPresent() && name.isPresent() && !annotation.text().equals(name.text())) {
            fieldValidator
                    .errors()
                    .invalid(
                            FieldPath.of("annotations", CLASS_ANNOTATION),
                            annotation.text(),
                            "must match `ingressClassName` when both are specified");
        }
    }

    private void validateRule(Field rule) {
        Field host = rule.get("host");
        if (!host.isZeroValue()) {
            if (Ip.lenient(host.text()) != null) {
                fieldValidator.invalid(host, "must be a DNS name, not an IP address");
            }
            validateHost(host);
        }
        Field http = rule.get("http");
        if (http.isPresent()) {
            if (http.get("paths").size() == 0) {
                fieldValidator.required(http.get("paths"));
            }
            http.get("paths").items().forEach(this::validatePath);
        }
    }

    private void validateHost(Field host) {
        fieldValidator.validateString(
                host, host.text().contains("*") ? Names::wildcardSubdomain : Names::dns1123Subdomain);
    }

    private void validatePath(Field path) {
        Field type = path.get("pathType");
        Field text = path.get("path");
        if (type.isAbsent()) {
            fieldValidator.required(type, "pathType must be specified");
            return;
        }
        switch (type.text()) {
            case "Exact", "Prefix" -> {
                validateAbsolutePath(text);
                for (String bad : INVALID_PATH_SEQUENCES) {
                    if (text.text().contains(bad)) {
                        fieldValidator.invalid(text, "must not contain '" + bad + "'");
                    }
                }
                for (String bad : INVALID_PATH_SUFFIXES) {
                    if (text.text().endsWith(bad)) {
                        fieldValidator.invalid(text, "cannot end with '" + bad + "'");
                    }
                }
            }
            case "ImplementationSpecific" -> {
                if (!text.isZeroValue()) {
                    validateAbsolutePath(text);
                }
            }
            default -> fieldValidator.validateOneOf(type, "Exact", "ImplementationSpecific", "Prefix");
        }
        validateBackend(path.get("backend"));
    }

    private void validateAbsolutePath(Field path) {
        if (!path.text().startsWith("/")) {
            fieldValidator.reportInvalidString(path, "must be an absolute path");
        }
    }

    private void validateBackend(Field backend) {
        Field resource = backend.get("resource");
        Field service = backend.get("service");
        if (resource.isPresent() && service.isPresent()) {
            fieldValidator.errors().invalid(backend.path(), "", "cannot set both resource and service backends");
        } else if (resource.isPresent()) {
            ReferenceRules.validateTypedReference(resource, fieldValidator);
        } else if (service.isPresent()) {
            validateServiceBackend(backend, service);
        } else {
            fieldValidator.errors().invalid(backend.path(), "", "resource or service backend is required");
        }
    }

    private void validateServiceBackend(Field backend, Field service) {
        fieldValidator.validateRequiredString(service.get("name"), Names::dns1123Label);
        Field name = service.get("port", "name");
        Field number = service.get("port", "number");
        if (!name.isZeroValue() && !number.isZeroValue()) {
            fieldValidator.errors().invalid(backend.path(), "", "cannot set both port name & port number");
        } else if (!name.isZeroValue()) {
            fieldValidator.validateString(name, Names::portName);
        } else if (!number.isZeroValue()) {
            fieldValidator.validatePort(number);
        } else {
            fieldValidator.required(backend, "port name or number is required");
        }
    }

    void validateStatus() {
        for (Field each :
                Field.of(ingress).get("status", "loadBalancer", "ingress").items()) {
            if (!each.get("ip").isZeroValue()) {
                fieldValidator.validateString(each.get("ip"), IpValidation::validateAddress);
            }
            Field host = each.get("hostname");
            if (!host.isZeroValue()) {
                fieldValidator.validateString(host, Names::dns1123Subdomain);
                if (Ip.lenient(host.text()) != null) {
                    fieldValidator.invalid(host, "must be a DNS name, not an IP address");
                }
            }
        }
    }
}
