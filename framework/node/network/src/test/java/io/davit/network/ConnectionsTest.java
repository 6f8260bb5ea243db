package io.davit.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.network.ConnectionTrace.Reachability;
import io.davit.network.state.NetworkState;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reads {@code connections.md}: each part has a documented rule, objects, and connections with what decides about them. */
class ConnectionsTest {

    private static final Pattern CODE_BLOCK_PATTERN = Pattern.compile("(?s)```(\\w+)\n(.*?)```");

    record DocumentedCase(
            String rule, NetworkState network, String from, String to, Reachability reachability, String reason) {

        @Override
        public String toString() {
            return from + " → " + to + ": " + rule;
        }
    }

    private static String readSpecification() throws IOException {
        try (InputStream page = ConnectionsTest.class.getResourceAsStream("/connections.md")) {
            return new String(Objects.requireNonNull(page).readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static NetworkFixture buildFixture(NetworkFixture base, String part) {
        NetworkFixture networkFixture = base.copy();
        for (MatchResult block : CODE_BLOCK_PATTERN.matcher(part).results().toList()) {
            if (block.group(1).equals("yaml")) {
                networkFixture.addYaml(block.group(2));
            } else {
                networkFixture.addLines(block.group(2));
            }
        }
        return networkFixture;
    }

    static Stream<DocumentedCase> cases() throws IOException {
        List<String> parts = Arrays.asList(readSpecification().split("(?m)^## "));
        NetworkFixture base = buildFixture(new NetworkFixture(), parts.get(1));
        List<DocumentedCase> cases = new ArrayList<>();
        for (String part : parts.subList(2, parts.size())) {
            NetworkState network = buildFixture(base, part).toNetworkState();
            String rule = part.lines().findFirst().orElseThrow();
            part.lines()
                    .filter(line -> line.startsWith("| ") && line.contains(":"))
                    .forEach(line -> {
                        String[] cells = line.split(" *\\| *");
                        cases.add(new DocumentedCase(
                                rule,
                                network,
                                cells[1],
                                cells[2],
                                Reachability.valueOf(cells[3].toUpperCase(Locale.ROOT)),
                                cells[4]));
                    });
        }
        return cases.stream();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void tracesConnectionsAsDocumented(DocumentedCase each) {
        String[] to = each.to().split("/(?=UDP$)");
        ConnectionTrace trace =
                new Connections(each.network()).trace(each.from(), to[0], "shop", to.length > 1 ? to[1] : "TCP");

        assertThat(trace.reachability()).as(trace.toString()).isEqualTo(each.reachability());
        assertThat(
                        trace.reachability() == Reachability.YES
                                ? trace.toString()
                                : trace.decisiveStep().orElseThrow().because())
                .as(trace.toString())
                .contains(each.reason());
    }

    @Test
    void rejectsUnknownSourceAndMalformedTarget() throws IOException {
        Connections connections = new Connections(
                buildFixture(new NetworkFixture(), readSpecification().split("(?m)^## ")[1])
                        .toNetworkState());

        assertThatThrownBy(() -> connections.trace("nobody", "db:5432", "shop", "TCP"))
                .hasMessageContaining("there is no pod \"nobody\" in the namespace shop");
        assertThatThrownBy(() -> connections.trace("web", "api", "shop", "TCP"))
                .hasMessage("specify a port of Service shop/api: 80/TCP (http), 9090/TCP (metrics)");
        assertThatThrownBy(() -> connections.trace("web", "db:70000", "shop", "TCP"))
                .hasMessage("the port must be between 1 and 65535, not 70000");
        assertThatThrownBy(() -> connections.trace("web", "ftp://db", "shop", "TCP"))
                .hasMessageStartingWith("cannot read \"ftp://db\": expected a target such as db:5432");
        assertThatThrownBy(() -> connections.trace("web", "db:5432", "shop", "ICMP"))
                .hasMessage("the protocol must be TCP, UDP or SCTP, not ICMP");
    }

    @Test
    void describesEachStepOfTheTrace() throws IOException {
        NetworkFixture networkFixture = buildFixture(
                        new NetworkFixture(), readSpecification().split("(?m)^## ")[1])
                .addYaml("""
                apiVersion: networking.k8s.io/v1
                kind: NetworkPolicy
                metadata: {namespace: shop, name: closed}
                spec: {podSelector: {matchLabels: {app: db}}, policyTypes: [Ingress]}
                """);

        assertThat(new Connections(networkFixture.toNetworkState())
                        .trace("web", "db:5432", "shop", "TCP")
                        .toString())
                .isEqualTo("""
                shop/web doesn't reach db:5432: NetworkPolicy shop/closed isolates the pod for ingress, and no rule allows it.

                STEP             RESULT      BECAUSE
                DNS              passes      db.shop.svc.cluster.local. resolves to 10.0.1.3
                Service          passes      port 5432/TCP of shop/db, through its ClusterIP
                Endpoints        passes      10.1.2.1:5432
                Egress policy    passes      no NetworkPolicy isolates the pod for egress
                Ingress policy   ends here   NetworkPolicy shop/closed isolates the pod for ingress, and no rule allows it
                Port             passes      a container declares 5432/TCP (pg)
                """);
    }
}
