package io.davit.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.json.Json;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A headless Chromium, by the few commands of WebDriver that tests need. Selenium would be tens of megabytes more for each first build.
 *
 * @see <a href="https://www.w3.org/TR/webdriver2/">WebDriver</a>
 */
public final class Browser implements AutoCloseable {

    public static final String ENTER = "\uE007";
    public static final String CONTROL = "\uE009";
    public static final String ESCAPE = "\uE00C";

    private static final String WEB_ELEMENT_KEY = "element-6066-11e4-a52e-4f735466cecf";
    private static final Pattern DRIVER_STARTED_PATTERN = Pattern.compile("started successfully on port (\\d+)");
    private static final Path SCREENSHOT_DIRECTORY = Path.of("target", "screenshots");
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final int ATTEMPTS = 5;

    private static final List<String> CHROMIUM_FLAGS = List.of(
            "--headless",
            "--disable-gpu",
            "--disable-quic",
            "--disable-dev-shm-usage",
            "--no-first-run",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
            "--enable-precise-memory-info",
            "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1");

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Process driver;
    private final String sessionUrl;

    public Browser() throws IOException {
        driver = new ProcessBuilder("chromedriver", "--port=0")
                .redirectErrorStream(true)
                .start();
        try {
            String sessions = "http://127.0.0.1:" + readPort(driver.inputReader()) + "/session";
            sessionUrl = sessions + "/"
                    + send("POST", sessions, capabilities()).path("sessionId").asString();
            resize(1360, 850, 1);
        } catch (RuntimeException e) {
            stopDriver();
            throw e;
        }
    }

    private static Object capabilities() {
        List<String> flags = new ArrayList<>(CHROMIUM_FLAGS);
        if (System.getProperty("user.name").equals("root")) {
            flags.add("--no-sandbox");
        }
        Map<String, Object> desired = Map.of(
                "acceptInsecureCerts", true,
                "timeouts", Map.of("script", 5 * TIMEOUT_MILLIS),
                "goog:loggingPrefs", Map.of("browser", "SEVERE"),
                "goog:chromeOptions", Map.of("binary", findChromium(), "args", flags));
        return Map.of("capabilities", Map.of("alwaysMatch", desired));
    }

    public void open(String url) {
        post("/url", Map.of("url", url));
    }

    /** The result of the body of a function, which may be a promise. */
    public JsonNode executeScript(String script, Object... arguments) {
        return post("/execute/sync", Map.of("script", script, "args", List.of(arguments)));
    }

    /** The value of an expression, as soon as it is truthy. */
    public JsonNode awaitExpression(String expression, Object... arguments) {
        JsonNode found = executeAcrossReloads("""
                const end = Date.now() + %d;
                return new Promise(function look(resolve) {
                  const value = %s;
                  if (value || Date.now() > end) resolve(value || null);
                  else setTimeout(() => look.call(this, resolve), 25);
                }.bind(arguments));
                """.formatted(TIMEOUT_MILLIS, expression), arguments);
        if (found.isNull()) {
            saveScreenshot("failure");
            throw new AssertionError("waited in vain for " + expression + " of " + List.of(arguments)
                    + "; the page has:\n" + innerText("body") + "\n" + drainConsoleErrors());
        }
        return found;
    }

    /** A script fails if its page is unloaded, as it is when another user signs in. */
    private JsonNode executeAcrossReloads(String script, Object... arguments) {
        for (int tried = 1; ; tried++) {
            try {
                return executeScript(script, arguments);
            } catch (IllegalStateException e) {
                if (tried == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Waits for a visible element that a selector matches and whose text has these words, and returns its id. */
    public String awaitText(String selector, String expectedText) {
        return awaitExpression(
                        "[...document.querySelectorAll(this[0])].find(each => each.checkVisibility() && !each.disabled"
                                + " && each.textContent.replace(/\\s+/g, ' ').includes(this[1]))",
                        selector,
                        expectedText)
                .path(WEB_ELEMENT_KEY)
                .asString();
    }

    public void awaitAbsent(String selector) {
        awaitExpression("!document.querySelector(this[0])", selector);
    }

    public String innerText(String selector) {
        return executeScript("return document.querySelector(arguments[0]).innerText", selector)
                .asString();
    }

    /** A live page may replace or move an element between finding and clicking it. */
    public void click(String selector, String expectedText) {
        for (int tried = 1; ; tried++) {
            try {
                post("/element/" + awaitText(selector, expectedText) + "/click", Map.of());
                return;
            } catch (IllegalStateException e) {
                if (tried == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Presses keys, wherever the focus is. {@link #CONTROL} is held for the key after it. */
    public void press(String keys) {
        List<Object> actions = new ArrayList<>();
        boolean held = false;
        for (String key : keys.split("")) {
            actions.add(Map.of("type", "keyDown", "value", key));
            if (!key.equals(CONTROL)) {
                actions.add(Map.of("type", "keyUp", "value", key));
            }
            if (held) {
                actions.add(Map.of("type", "keyUp", "value", CONTROL));
            }
            held = key.equals(CONTROL);
        }
        post("/actions", Map.of("actions", List.of(Map.of("type", "key", "id", "keys", "actions", actions))));
    }

    /** Opens a view of the console, such as {@code list/pods?ns=shop}. */
    public void navigateTo(String address) {
        executeScript("""
                const target = '#/' + arguments[0];
                if (location.hash === target) return;
                location.hash = target;
                return new Promise(resolve => addEventListener('hashchange', () => setTimeout(resolve), { once: true }));
                """, address);
        awaitText("main h1", "");
    }

    public void submitSignInCode(String code) {
        awaitExpression("document.querySelector('[name=code]')");
        executeScript("document.querySelector('details:not([open]):has([name=code]) summary')?.click()");
        click("[name=code]", "");
        press(code + ENTER);
        awaitText(".sidebar[aria-busy=false]", "");
    }

    /**
     * Opens each link that can be reached from the current view, and fails on a view that shows an error. Of the links
     * that differ only in an object's name or a revision, the first one stands for all.
     *
     * @return the addresses that were opened
     */
    public List<String> openEveryLink() {
        executeScript("""
                const original = window.fetch;
                Object.assign(window, { pending: 0, lastResponse: 0 });
                window.fetch = (...request) => {
                  pending++;
                  return original(...request).finally(() => { pending--; lastResponse = Date.now(); });
                };
                """);
        List<String> addresses = new ArrayList<>(
                List.of(executeScript("return location.hash.slice(2)").asString()));
        Set<String> seen = new HashSet<>();
        List<String> errors = new ArrayList<>();
        for (int next = 0; next < addresses.size(); next++) {
            String address = addresses.get(next);
            executeScript("location.hash = '#/' + arguments[0]; lastResponse = Date.now()", address);
            JsonNode view = awaitExpression("""
                    !pending && Date.now() - lastResponse > 150 && !document.querySelector('main').textContent.includes('Loading…') && {
                      title: document.querySelector('h1').textContent,
                      problems: [...document.querySelectorAll('.problem')].map(each => each.textContent),
                      links: [...document.querySelectorAll('a')].map(each => each.hash.slice(2)),
                    }""");
            if (!view.path("problems").isEmpty()
                    || view.path("title").asString().equals("Not found")) {
                errors.add(address + " " + view.path("problems"));
            }
            view.path("links").values().stream()
                    .map(JsonNode::asString)
                    .filter(link -> !address.contains("at=") && seen.add(patternOf(link)))
                    .forEach(addresses::add);
        }
        assertThat(errors).isEmpty();
        return addresses;
    }

    private static String patternOf(String link) {
        return link.replaceAll("^(object/[^/]+/[^/]+/)[^/?]+", "$1").replaceAll("=\\d+", "");
    }

    /** Selects a text as with the mouse, and types over it. */
    public void replaceInEditor(String old, String typed) {
        selectInEditor(old);
        press(typed);
    }

    /** Unlike typing, pasting neither indents nor completes. */
    public void pasteInEditor(String old, String pasted) {
        selectInEditor(old);
        executeScript("document.execCommand('insertText', false, arguments[0])", pasted);
    }

    private void selectInEditor(String text) {
        awaitExpression("document.querySelector('textarea')?.value.includes(this[0])", text);
        executeScript("""
                const area = document.querySelector('textarea');
                const start = area.value.indexOf(arguments[0]);
                area.focus();
                area.setSelectionRange(start, start + arguments[0].length);
                """, text);
    }

    /** @param zoom device pixels for each of the page's */
    public void resize(int width, int height, int zoom) {
        sendDevToolsCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", zoom, "mobile", false));
    }

    public JsonNode sendDevToolsCommand(String command, Map<String, ?> parameters) {
        return post("/goog/cdp/execute", Map.of("cmd", command, "params", parameters));
    }

    /** Saves a picture in {@code target/screenshots}, and has axe check the page. */
    public void checkAccessibility(String name) {
        saveScreenshot(name);
        if (!executeScript("return 'axe' in window").asBoolean()) {
            executeScript(axeScript());
        }
        JsonNode findings =
                executeScript("return axe.run({ resultTypes: ['violations'], preload: false }).then(result =>"
                        + " result.violations.flatMap(rule => rule.nodes.map(node => `${rule.id}: ${node.html}:"
                        + " ${node.failureSummary}`)))");
        assertThat(findings.values()).as("findings of axe in %s", name).isEmpty();
        assertThat(executeScript("return [document.documentElement, document.querySelector('main')]"
                                + ".every(each => each.scrollWidth <= each.clientWidth)")
                        .asBoolean())
                .as("%s fits the width", name)
                .isTrue();
    }

    public void saveScreenshot(String name) {
        try {
            Files.write(
                    Files.createDirectories(SCREENSHOT_DIRECTORY).resolve(name + ".png"),
                    Base64.getDecoder()
                            .decode(send("GET", sessionUrl + "/screenshot", "").asString()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Exceptions and violations of the content policy since the last call. Refused requests are not among them. */
    public List<String> drainConsoleErrors() {
        return post("/se/log", Map.of("type", "browser")).values().stream()
                .filter(entry -> !entry.path("source").asString("").equals("network"))
                .map(entry -> entry.path("message").asString())
                .toList();
    }

    public Stream<ProcessHandle> processes() {
        return driver.descendants();
    }

    @Override
    public void close() {
        try {
            send("DELETE", sessionUrl, "");
        } finally {
            stopDriver();
        }
    }

    private void stopDriver() {
        driver.descendants().forEach(ProcessHandle::destroy);
        driver.destroy();
        http.close();
    }

    private JsonNode post(String path, Object body) {
        return send("POST", sessionUrl + path, body);
    }

    private JsonNode send(String method, String url, Object body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .method(
                        method,
                        method.equals("POST")
                                ? HttpRequest.BodyPublishers.ofByteArray(
                                        Json.mapper().writeValueAsBytes(body))
                                : HttpRequest.BodyPublishers.noBody())
                .build();
        HttpResponse<byte[]> response =
                http.sendAsync(request, HttpResponse.BodyHandlers.ofByteArray()).join();
        JsonNode value = Json.parse(response.body()).path("value");
        if (response.statusCode() != 200) {
            throw new IllegalStateException(value.path("message").asString());
        }
        return value;
    }

    private static String readPort(BufferedReader reader) throws IOException {
        for (String line = reader.readLine(); line != null; line = reader.readLine()) {
            Matcher started = DRIVER_STARTED_PATTERN.matcher(line);
            if (started.find()) {
                // a virtual thread would occupy its carrier while it reads a pipe
                Thread.ofPlatform().daemon().start(() -> drain(reader));
                return started.group(1);
            }
        }
        throw new IllegalStateException("chromedriver has ended");
    }

    private static void drain(BufferedReader reader) {
        try {
            reader.transferTo(Writer.nullWriter());
        } catch (IOException ended) {
            // so has the driver
        }
    }

    private static String axeScript() {
        try (InputStream in = Objects.requireNonNull(Browser.class.getResourceAsStream("/axe.min.js"))) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String findChromium() {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(directory -> Path.of(directory, "chromium"))
                .filter(Files::isExecutable)
                .map(Path::toString)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("chromium is not on the PATH"));
    }
}
