package io.davit.registry.bootstrap;

import io.davit.model.json.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import tools.jackson.databind.node.ObjectNode;

/**
 * Loads the default roles, bindings, FlowSchemas and APIServices from a class path resource with one object per line.
 * Their status timestamps are unset.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/rbac/#default-roles-and-role-bindings">Default
 *     roles</a>
 */
public final class BootstrapObjects {

    private BootstrapObjects() {}

    public static List<ObjectNode> load() {
        try (InputStream in = Objects.requireNonNull(BootstrapObjects.class.getResourceAsStream("objects.jsonl"));
                BufferedReader lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
            return lines.lines().map(line -> (ObjectNode) Json.parse(line)).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
