package io.davit.app.jvm;

import io.davit.model.json.Json;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import javax.net.ssl.SSLContext;

/** Sets up, on another processor, what a server needs early and a JVM does only once. Nothing here logs: how much is logged is not known yet. */
public final class Preload {

    private Preload() {}

    public static void begin() {
        Thread.ofPlatform().name("preload").daemon().start(Preload::run);
    }

    private static void run() {
        // The first search for a resource opens every jar.
        var _ = Preload.class.getResource("/logback-test.xml");
        Json.parse("{}");
        try {
            // The first use of the curve computes its tables.
            KeyPairGenerator curve = KeyPairGenerator.getInstance("EC");
            curve.initialize(256);
            var _ = curve.generateKeyPair();
            var _ = SSLContext.getInstance("TLS");
        } catch (GeneralSecurityException e) {
            // Whoever needs it fails with a better message.
        }
    }
}
