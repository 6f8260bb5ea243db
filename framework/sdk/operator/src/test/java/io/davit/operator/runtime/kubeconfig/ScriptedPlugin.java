package io.davit.operator.runtime.kubeconfig;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/** A credential plugin that counts its runs, and can hang for up to a minute. */
public record ScriptedPlugin(Path directory) {

    private static final String SCRIPT = """
            cd "$(dirname "$0")" || exit 1
            echo run >>runs
            i=0
            while [ -e hang ] && [ $i -lt 600 ]; do sleep 0.1; i=$((i + 1)); done
            cat response
            """;

    /** Returns the fields of a kubeconfig's user that runs the plugin. */
    public String userYaml() throws IOException {
        return "exec: {apiVersion: client.authentication.k8s.io/v1, command: /bin/sh, args: ['%s']}"
                .formatted(Files.writeString(directory.resolve("plugin"), SCRIPT));
    }

    public void respondWith(String token, Instant expiry) throws IOException {
        Files.writeString(
                directory.resolve("response"),
                "{\"status\": {\"token\": \"%s\", \"expirationTimestamp\": \"%s\"}}".formatted(token, expiry));
    }

    public void setHanging(boolean hanging) throws IOException {
        if (hanging) {
            Files.createFile(directory.resolve("hang"));
        } else {
            Files.delete(directory.resolve("hang"));
        }
    }

    public int runs() throws IOException {
        return Files.readAllLines(directory.resolve("runs")).size();
    }
}
