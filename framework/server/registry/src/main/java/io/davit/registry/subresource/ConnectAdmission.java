package io.davit.registry.subresource;

import io.davit.model.json.Json;
import io.davit.registry.admission.AdmissionChain;
import io.davit.registry.admission.Attributes;
import io.davit.registry.admission.Operation;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.write.WriteOptions;
import tools.jackson.databind.node.ObjectNode;

/** Runs admission for CONNECT requests to pods, Services and nodes, with their options as the object. */
public final class ConnectAdmission {

    private final AdmissionChain admissionChain;

    public ConnectAdmission(AdmissionChain admissionChain) {
        this.admissionChain = admissionChain;
    }

    /**
     * Throws if admission rejects the connection.
     *
     * @param target the object and subresource to connect to
     * @param options the connection options
     */
    public void admit(ResourceTarget target, ObjectNode options, WriteOptions writeOptions) {
        ObjectNode object = Json.object();
        Attributes attributes = writeOptions.attributes(Operation.CONNECT, target, object, null);
        object.put("kind", attributes.kind().kind())
                .put("apiVersion", attributes.kind().apiVersion());
        object.setAll(options);
        admissionChain.admit(attributes);
        admissionChain.validate(attributes);
    }
}
