package io.davit.operator.runtime.connection;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;

/**
 * Orders the TLS cipher suites that a client offers. Only the optimizing JIT compiler uses the processor's instructions
 * for AES-GCM, so without it ChaCha20-Poly1305 takes less CPU time. The API server follows that preference, unless it
 * runs in FIPS mode.
 */
final class CipherSuites {

    private static final String CHACHA20 = "TLS_CHACHA20_POLY1305_SHA256";
    private static final String JIT_LEVEL_OPTION = "-XX:TieredStopAtLevel=";
    private static final String OPTIMIZING_JIT_LEVEL = "4";

    private CipherSuites() {}

    static void preferFastest(SSLEngine engine) {
        List<String> ordered = order(
                List.of(engine.getEnabledCipherSuites()),
                List.of(engine.getSupportedCipherSuites()),
                ManagementFactory.getRuntimeMXBean().getInputArguments());
        engine.setEnabledCipherSuites(ordered.toArray(String[]::new));
    }

    /** @param supported lacks the suites that the security providers or {@code jdk.tls.disabledAlgorithms} rule out */
    static List<String> order(List<String> enabled, List<String> supported, List<String> jvmOptions) {
        String jitLevel = jvmOptions.stream()
                .filter(option -> option.startsWith(JIT_LEVEL_OPTION))
                .map(option -> option.substring(JIT_LEVEL_OPTION.length()))
                .reduce(OPTIMIZING_JIT_LEVEL, (earlier, later) -> later);
        return jitLevel.equals(OPTIMIZING_JIT_LEVEL) || !supported.contains(CHACHA20)
                ? enabled
                : Stream.concat(Stream.of(CHACHA20), enabled.stream())
                        .distinct()
                        .toList();
    }
}
