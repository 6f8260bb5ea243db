package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldPath;
import io.davit.model.name.Names;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates container ports: names, numbers, protocols, and the uniqueness of host ports. */
final class ContainerPortRules {

    private ContainerPortRules() {}

    static void validatePorts(Field ports, FieldValidator fieldValidator) {
        Set<String> names = new HashSet<>();
        for (Field port : ports.items()) {
            Field name = port.get("name");
            if (!name.text().isEmpty()
                    && fieldValidator.validateString(name, Names::portName)
                    && !names.add(name.text())) {
                fieldValidator.errors().duplicate(name.path(), name.text());
            }
            Field number = port.get("containerPort");
            if (number.longValue() == 0) {
                fieldValidator.required(number);
            } else {
                fieldValidator.validatePort(number);
            }
            if (port.get("hostPort").longValue() != 0) {
                fieldValidator.validatePort(port.get("hostPort"));
            }
            PodFieldChecks.requireOneOf(port.get("protocol"), fieldValidator, "SCTP", "TCP", "UDP");
        }
    }

    /**
     * @param path the path of the container list in error messages
     */
    static void validateUniqueHostPorts(List<Field> containers, FieldPath path, FieldValidator fieldValidator) {
        Set<String> usedPorts = new HashSet<>();
        for (int i = 0; i < containers.size(); i++) {
            List<Field> ports = containers.get(i).get("ports").items();
            for (int j = 0; j < ports.size(); j++) {
                Field port = ports.get(j);
                long host = port.get("hostPort").longValue();
                String key =
                        port.get("protocol").text() + "/" + port.get("hostIP").text() + "/" + host;
                if (host != 0 && !usedPorts.add(key)) {
                    fieldValidator
                            .errors()
                            .duplicate(path.index(i).child("ports").index(j).child("hostPort"), key);
                }
            }
        }
    }

    /**
     * With {@code hostNetwork}, requires each host port to equal its container port. A template may omit the host port.
     */
    static void validateHostNetworkPorts(Field spec, boolean isPod, FieldValidator fieldValidator) {
        if (!spec.get("hostNetwork").isTrue()) {
            return;
        }
        for (Field container : spec.get("containers").items()) {
            for (Field port : container.get("ports").items()) {
                long host = port.get("hostPort").longValue();
                if ((isPod || host != 0) && host != port.get("containerPort").longValue()) {
                    fieldValidator
                            .errors()
                            .invalid(
                                    port.get("hostPort").path(),
                                    host,
                                    "must match `containerPort` when `hostNetwork` is true");
                }
            }
        }
    }
}
