package io.davit.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.davit.await.Await;
import io.davit.e2e.RunningCommand;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prints how regularly the operator evaluates many Autoscalers, its status writes and its peak memory. Every value changes each time,
 * and one query in ten never gets a response. It has no thresholds: it only checks that every workload is scaled correctly.
 */
@Tag("e2e")
@EnabledIfSystemProperty(
        named = "davit.autoscalers",
        matches = "\\d+",
        disabledReason = "-Ddavit.autoscalers=2000 runs it")
class AutoscalerBenchmarkIT {

    private static final int AUTOSCALER_COUNT = Integer.getInteger("davit.autoscalers", 0);
    private static final int WARM_UP_ROUNDS = 7;
    private static final int MEASURED_ROUNDS = 6;
    private static final Pattern QUERY_PATTERN = Pattern.compile("vector%28(\\d+)%29");

    private final Map<Integer, List<Long>> queryTimes = new ConcurrentHashMap<>();
    private final CountDownLatch shutdownLatch = new CountDownLatch(1);

    @Test
    void evaluatesEveryAutoscaler(@TempDir Path temp) throws Exception {
        HttpServer prometheus = HttpServer.create(
                new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0),
                AUTOSCALER_COUNT,
                "/",
                this::handlePrometheusQuery);
        prometheus.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        prometheus.start();
        String url = "http://127.0.0.1:" + prometheus.getAddress().getPort();
        AutoscalingCluster cluster = new AutoscalingCluster(temp);
        try {
            cluster.start("serviceaccount-controller,horizontal-pod-autoscaler-controller");
            cluster.run("kubectl create --validate=false -f "
                    + cluster.writeTempFile(IntStream.range(0, AUTOSCALER_COUNT)
                            .mapToObj(i -> manifests(i, url))
                            .collect(Collectors.joining())));
            try (RunningCommand operator = cluster.startOperator(
                    "--management.endpoints.web.exposure.include=prometheus --davit.hpa.allowed-networks=127.0.0.1/32 --davit.hpa.allowed-endpoints="
                            + url)) {
                awaitRounds(operator, WARM_UP_ROUNDS);
                long writes = statusWriteCount(cluster);
                Duration cpu = cpuTime(operator);
                long startTime = System.nanoTime();
                for (int round = 2; round <= MEASURED_ROUNDS; round += 2) {
                    assertThat(cluster.countSeries("davit_autoscaler_ready")).isEqualTo(AUTOSCALER_COUNT);
                    awaitRounds(operator, WARM_UP_ROUNDS + round);
                }
                System.out.printf(
                        "%d status writes in %d evaluations, after %d during the warm-up; load average %s",
                        statusWriteCount(cluster) - writes,
                        AUTOSCALER_COUNT * MEASURED_ROUNDS,
                        writes,
                        Files.readString(Path.of("/proc/loadavg")));
                printResults(
                        operator, cpuTime(operator).minus(cpu).toNanos() / (double) (System.nanoTime() - startTime));
            }
            assertThat(cluster.run("kubectl get deployments -o jsonpath={..spec.replicas}")
                            .split(" "))
                    .filteredOn("3"::equals)
                    .hasSize((int) IntStream.range(0, AUTOSCALER_COUNT)
                            .filter(i -> !isSlow(i))
                            .count());
        } finally {
            shutdownLatch.countDown();
            prometheus.stop(0);
            cluster.stop();
        }
    }

    private static long statusWriteCount(AutoscalingCluster cluster) throws Exception {
        return cluster.run(
                        "kubectl get --raw /metrics | grep '^apiserver_request_total.*resource=\"autoscalers\".*subresource=\"status\"'")
                .lines()
                .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    private static boolean isSlow(int autoscaler) {
        return autoscaler % 10 == 9;
    }

    private static String manifests(int number, String url) {
        return AutoscalingCluster.deploymentYaml("app-" + number, 1) + """
                ---
                apiVersion: davit.io/v1
                kind: Autoscaler
                metadata: {name: app-%1$d}
                spec:
                  scaleTargetRef: {name: app-%1$d}
                  maxReplicas: 10
                  triggers: [{name: load, url: '%2$s', prometheus: {query: 'vector(%1$d)'}, target: {averageValue: 100}}]
                """.formatted(number, url);
    }

    private void handlePrometheusQuery(HttpExchange exchange) throws IOException {
        try (exchange) {
            String form = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            int autoscaler = Integer.parseInt(QUERY_PATTERN
                    .matcher(form)
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group(1));
            if (isSlow(autoscaler)) {
                shutdownLatch.await();
                return;
            }
            List<Long> times = queryTimes.computeIfAbsent(autoscaler, _ -> new CopyOnWriteArrayList<>());
            times.add(System.nanoTime());
            byte[] body = """
                    {"status": "success", "data": {"resultType": "scalar", "result": [1, "%d"]}}""".formatted(250 + times.size() % 4 * 10).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void awaitRounds(RunningCommand operator, int rounds) {
        Await.atMost(Duration.ofMinutes(5))
                .failFast(() -> assertThat(operator.process().isAlive())
                        .as(Files.readString(operator.outputFile()))
                        .isTrue())
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> IntStream.range(0, AUTOSCALER_COUNT)
                        .allMatch(i -> isSlow(i)
                                || queryTimes.getOrDefault(i, List.of()).size() >= rounds));
    }

    private static Duration cpuTime(RunningCommand operator) {
        return operator.process().info().totalCpuDuration().orElseThrow();
    }

    private void printResults(RunningCommand operator, double cores) throws IOException {
        double[] intervals = queryTimes.values().stream()
                .flatMapToDouble(times -> IntStream.range(WARM_UP_ROUNDS, WARM_UP_ROUNDS + MEASURED_ROUNDS)
                        .mapToDouble(i -> (times.get(i) - times.get(i - 1)) / 1e9))
                .sorted()
                .toArray();
        String memory = Files.readAllLines(Path.of("/proc/" + operator.process().pid() + "/status")).stream()
                .filter(line -> line.startsWith("VmHWM"))
                .findFirst()
                .orElseThrow();
        System.out.printf(
                "%d Autoscalers: interval median %.1f s, p99 %.1f s, maximum %.1f s; %.2f cores; peak RSS %d MiB%n",
                AUTOSCALER_COUNT,
                intervals[intervals.length / 2],
                intervals[intervals.length * 99 / 100],
                intervals[intervals.length - 1],
                cores,
                Long.parseLong(memory.replaceAll("\\D", "")) / 1024);
    }
}
