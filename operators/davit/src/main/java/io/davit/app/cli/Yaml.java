package io.davit.app.cli;

import io.davit.apiserver.negotiation.Encoding;
import io.davit.apiserver.negotiation.NegotiatedFormat;
import io.davit.apiserver.negotiation.ResponseSerializer;
import io.davit.apiserver.negotiation.Transform;
import java.nio.charset.StandardCharsets;
import tools.jackson.databind.node.ObjectNode;

/** Formats objects like {@code kubectl get -o yaml}. */
public final class Yaml {

    private Yaml() {}

    public static String serialize(ObjectNode object) {
        return new String(
                ResponseSerializer.serialize(object, new NegotiatedFormat(Encoding.YAML, Transform.NONE, true)),
                StandardCharsets.UTF_8);
    }
}
