package io.davit.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.RawApiClient;
import io.davit.console.Browser;
import io.davit.console.Console;
import io.davit.model.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** Prints how the console's table bears many objects and many changes. It has no thresholds: it only checks that the table is right. */
@EnabledIfSystemProperty(
        named = "davit.console.objects",
        matches = "\\d+",
        disabledReason = "-Ddavit.console.objects=50000 runs it")
class ConsoleBenchmarkTest {

    private static final int OBJECT_COUNT = Integer.getInteger("davit.console.objects", 0);
    private static final int CHANGES_PER_SECOND = 500;
    private static final int DURATION_SECONDS = 20;
    private static final int WRITER_COUNT = 16;

    /** Notes when a page has drawn its first row, and when it has all of them. */
    private static final String TIMING_SCRIPT = """
            new MutationObserver(() => {
              if (document.querySelector('.table tbody a')) requestAnimationFrame(() => setTimeout(() => window.first ??= performance.now()));
              if (/^[\\d,]{3,}$/.test(document.querySelector('h1 + .note')?.textContent)) window.all ??= performance.now();
            }).observe(document, { subtree: true, childList: true, characterData: true });
            window.spread = values => values.sort((a, b) => a - b) &&
              `median ${Math.round(values[values.length >> 1])}, p99 ${Math.round(values[Math.floor(values.length * 0.99)])}, most ${Math.round(values.at(-1))} ms`;
            """;

    private static final String SCROLL_SCRIPT = """
            const box = document.querySelector('.table');
            const frames = [];
            return new Promise(resolve => requestAnimationFrame(function frame(now, last) {
              if (last) frames.push(now - last);
              box.scrollTop += frames.length % 100 === 99 ? box.scrollHeight / 8 : 72;
              if (frames.length < 600) requestAnimationFrame(next => frame(next, now));
              else resolve(spread(frames), box.scrollTop = 0);
            }));
            """;

    /** The first row shows the time of its last write. */
    private static final String UPDATE_LATENCY_SCRIPT = """
            window.delays = [];
            let seen;
            new MutationObserver(() => {
              const [, written] = /At(\\d+)/.exec(document.querySelector('.table tbody tr').innerText) ?? [];
              if (written && written !== seen) delays.push(Date.now() - (seen = written));
            }).observe(document.querySelector('.table'), { subtree: true, childList: true, characterData: true });
            """;

    @Test
    void measuresTableLoadScrollAndUpdateLatency(@TempDir Path data) throws Exception {
        UpProcess up = UpProcess.start(
                List.of("-Xmx3g", "-XX:TieredStopAtLevel=4"),
                data,
                List.of(
                        "--in-memory",
                        "--nodes=0",
                        "--controllers=namespace-controller",
                        "--disable-admission-plugins=ServiceAccount"));
        up.awaitReady();
        try (RawApiClient api = new RawApiClient(ClientConfig.read(data.resolve("kubeconfig")))) {
            createPods(api);
            try (Browser browser = new Browser()) {
                measureLoad(browser, up.consoleUrl(), api);
                print("frames while scrolling: "
                        + browser.executeScript(SCROLL_SCRIPT).asString());
                measureUpdates(browser, api);
                print("memory after all that: " + describeMemoryUsage(browser));
                browser.saveScreenshot("many");
                assertThat(browser.drainConsoleErrors()).isEmpty();
            }
        } finally {
            up.kill();
        }
    }

    private static void createPods(RawApiClient api) {
        try (ExecutorService writers = Executors.newFixedThreadPool(WRITER_COUNT)) {
            for (int each = 0; each < OBJECT_COUNT; each++) {
                int number = each;
                writers.execute(() -> api.apply(podPath(number), pod(number, """
                        "spec": {"containers": [{"name": "app", "image": "app:1"}]}""")));
            }
        }
    }

    private static void measureLoad(Browser browser, String console, RawApiClient api) throws IOException {
        browser.sendDevToolsCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", TIMING_SCRIPT));
        browser.open(console + "#/list/services");
        browser.click("[name=code]", "");
        browser.press(api.post(Console.SIGN_IN_CODE_PATH).body().path("code").asString() + Browser.ENTER);
        browser.awaitText(".table tr", "kubernetes");
        print("memory with one row: " + describeMemoryUsage(browser));
        browser.executeScript("history.replaceState(null, '', '#/list/pods')");
        for (int round = 0; round < 3; round++) {
            browser.executeScript("window.first = window.all = 0");
            browser.sendDevToolsCommand("Page.reload", Map.of("ignoreCache", true));
            browser.awaitExpression("window.all && window.first");
            print(browser.executeScript(
                            "return `first screen after ${Math.round(first)} ms, all rows after ${Math.round(all)} ms`")
                    .asString());
        }
        assertThat(browser.innerText("h1 + .note").replace(",", "")).isEqualTo(Integer.toString(OBJECT_COUNT));
        print("memory with all rows: " + describeMemoryUsage(browser));
    }

    private static void measureUpdates(Browser browser, RawApiClient api) throws InterruptedException {
        browser.executeScript(UPDATE_LATENCY_SCRIPT);
        for (String round : List.of("while the server warms up", "warm")) {
            browser.executeScript("window.delays = []");
            long startTime = System.nanoTime();
            updatePodStatuses(api);
            print("%s, %.0f changes a second; from a write to the screen: %s"
                    .formatted(
                            round,
                            CHANGES_PER_SECOND * DURATION_SECONDS / ((System.nanoTime() - startTime) / 1e9),
                            browser.executeScript("return spread(delays)").asString()));
        }
        api.apply(podPath(0) + "/status", pod(0, "\"status\": {\"reason\": \"Last\"}"));
        browser.awaitText(".table tbody tr", "Last");
    }

    /** Every fiftieth change is of the first row, the others are spread over all. */
    private static void updatePodStatuses(RawApiClient api) throws InterruptedException {
        CountDownLatch left = new CountDownLatch(CHANGES_PER_SECOND * DURATION_SECONDS);
        AtomicInteger count = new AtomicInteger();
        try (ExecutorService writers = Executors.newFixedThreadPool(WRITER_COUNT);
                ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor()) {
            Runnable write = () -> {
                int turn = count.getAndIncrement();
                int number = turn % 50 == 0 ? 0 : turn * 37 % OBJECT_COUNT;
                api.apply(
                        podPath(number) + "/status",
                        pod(number, "\"status\": {\"reason\": \"At" + System.currentTimeMillis() + "\"}"));
                left.countDown();
            };
            var _ = scheduler.scheduleAtFixedRate(
                    () -> writers.execute(write), 0, 1_000_000 / CHANGES_PER_SECOND, TimeUnit.MICROSECONDS);
            assertThat(left.await(10L * DURATION_SECONDS, TimeUnit.SECONDS)).isTrue();
            scheduler.shutdown();
        }
    }

    /** The private memory of the tab's process is known on Linux only. */
    private static String describeMemoryUsage(Browser browser) throws IOException {
        long kilobytes = 0;
        for (ProcessHandle process : ProcessHandle.current().descendants().toList()) {
            Path directory = Path.of("/proc", Long.toString(process.pid()));
            if (Files.exists(directory)
                    && Files.readString(directory.resolve("cmdline")).contains("--type=renderer")) {
                for (String line : Files.readAllLines(directory.resolve("status"))) {
                    if (line.startsWith("RssAnon:")) {
                        kilobytes = Math.max(kilobytes, Long.parseLong(line.replaceAll("\\D", "")));
                    }
                }
            }
        }
        long heap = browser.executeScript("return performance.memory.usedJSHeapSize")
                .asLong();
        return "JavaScript heap %d MB, the tab's process %d MB".formatted(heap >> 20, kilobytes >> 10);
    }

    private static String podPath(int number) {
        return "/api/v1/namespaces/default/pods/pod-%06d".formatted(number);
    }

    private static ObjectNode pod(int number, String rest) {
        return (ObjectNode) Json.parse(
                "{\"apiVersion\": \"v1\", \"kind\": \"Pod\", \"metadata\": {\"name\": \"pod-%06d\", \"labels\": {\"app\": \"many\"}}, %s}"
                        .formatted(number, rest));
    }

    private static void print(String line) {
        System.out.println("console: " + line);
    }
}
