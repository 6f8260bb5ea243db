package io.davit.app.jvm;

import io.davit.model.json.Json;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import javax.net.ssl.SSLContext;

/**
 * Runs one-time JVM initialization on another thread to speed up server startup. Must not log, because the log level is
 * not set yet.
 */
public final class JvmPreloader {

    private JvmPreloader() {}

    public static void start() {
        Thread.ofPlatform().name("preload").daemon().start(JvmPreloader::run);
    }

    private static void run() {
        // The first resource lookup opens every jar.
        var _ = JvmPreloader.class.getResource("/logback-test.xml");
        Json.parse("{}");
        try {
            // The first use of the curve computes its tables.
            KeyPairGenerator curve = KeyPairGenerator.getInstance("EC");
            curve.initialize(256);
            var _ = curve.generateKeyPair();
            var _ = SSLContext.getInstance("TLS");
        } catch (GeneralSecurityException e) {
            // The code that needs it will fail with a better message.
        }
    }
}
