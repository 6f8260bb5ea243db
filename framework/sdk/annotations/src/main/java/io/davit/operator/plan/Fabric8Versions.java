package io.davit.operator.plan;

import io.fabric8.kubernetes.client.Version;

/** Checks an application's fabric8 version, before an unsupported one causes linkage errors. */
public final class Fabric8Versions {

    private Fabric8Versions() {}

    /** @throws IllegalArgumentException if the client on the class path is another major version */
    public static void check() {
        check(Version.clientVersion());
    }

    static void check(String version) {
        if (!version.startsWith("7.")) {
            throw new IllegalArgumentException(
                    "Davit supports version 7 of the fabric8 Kubernetes client, but this application uses " + version
                            + "; import davit-bom before other BOMs, or with Gradle as an enforcedPlatform");
        }
    }
}
