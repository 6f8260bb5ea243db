package io.davit.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.json.Json;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.os.ExecutableFinder;
import org.openqa.selenium.remote.DriverCommand;
import org.openqa.selenium.remote.RemoteExecuteMethod;
import org.openqa.selenium.remote.http.ClientConfig;
import tools.jackson.databind.JsonNode;

/** A headless Chromium on the console. Both {@code chromium} and {@code chromedriver} must be on the PATH. */
public final class Browser implements AutoCloseable {

    public static final String ENTER = Keys.ENTER.toString();
    public static final String CONTROL = Keys.CONTROL.toString();
    public static final String ESCAPE = Keys.ESCAPE.toString();

    private static final Path SCREENSHOT_DIRECTORY = Path.of("target", "screenshots");
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final Duration SCRIPT_TIMEOUT = Duration.ofMinutes(5);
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

    private final ChromeDriver driver;

    public Browser() {
        // Selenium runs Selenium Manager, which downloads programs, only for a service without an executable.
        ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(findOnPath("chromedriver"))
                .build();
        driver = new ChromeDriver(
                service, options(), ClientConfig.defaultConfig().readTimeout(SCRIPT_TIMEOUT.plusMinutes(1)));
        resize(1360, 850, 1);
    }

    private static ChromeOptions options() {
        ChromeOptions options =
                new ChromeOptions().setBinary(findOnPath("chromium")).addArguments(CHROMIUM_FLAGS);
        if (System.getProperty("user.name").equals("root")) {
            options.addArguments("--no-sandbox");
        }
        options.setAcceptInsecureCerts(true).setScriptTimeout(SCRIPT_TIMEOUT);
        options.setCapability(ChromeOptions.LOGGING_PREFS, Map.of(LogType.BROWSER, "SEVERE"));
        return options;
    }

    public void open(String url) {
        driver.get(url);
    }

    /** The result of the body of a function, which may be a promise. */
    public JsonNode executeScript(String script, Object... arguments) {
        return toTree(driver.executeScript(script, arguments));
    }

    /** Waits until an expression is truthy. */
    public void awaitExpression(String expression, Object... arguments) {
        awaitValue(expression, arguments);
    }

    private Object awaitValue(String expression, Object... arguments) {
        Object found = executeAcrossReloads("""
                const end = Date.now() + %d;
                return new Promise(function look(resolve) {
                  const value = %s;
                  if (value || Date.now() > end) resolve(value || null);
                  else setTimeout(() => look.call(this, resolve), 25);
                }.bind(arguments));
                """.formatted(TIMEOUT_MILLIS, expression), arguments);
        if (found == null) {
            saveScreenshot("failure");
            throw new AssertionError("waited in vain for " + expression + " of " + List.of(arguments)
                    + "; the page has:\n" + innerText("body") + "\n" + drainConsoleErrors());
        }
        return found;
    }

    /** A script fails if its page is unloaded, as it is when another user signs in. */
    private @Nullable Object executeAcrossReloads(String script, Object... arguments) {
        for (int tried = 1; ; tried++) {
            try {
                return driver.executeScript(script, arguments);
            } catch (WebDriverException e) {
                if (tried == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Waits for a visible element that a selector matches and whose text has these words. */
    public void awaitText(String selector, String expectedText) {
        awaitElement(selector, expectedText);
    }

    private WebElement awaitElement(String selector, String expectedText) {
        return (WebElement) awaitValue(
                "[...document.querySelectorAll(this[0])].find(each => each.checkVisibility() && !each.disabled"
                        + " && each.textContent.replace(/\\s+/g, ' ').includes(this[1]))",
                selector,
                expectedText);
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
                awaitElement(selector, expectedText).click();
                return;
            } catch (WebDriverException e) {
                if (tried == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Presses keys, wherever the focus is. {@link #CONTROL} is held for the key after it. */
    public void press(String keys) {
        Actions actions = new Actions(driver);
        boolean held = false;
        for (String key : keys.split("")) {
            actions.keyDown(key);
            if (!key.equals(CONTROL)) {
                actions.keyUp(key);
            }
            if (held) {
                actions.keyUp(CONTROL);
            }
            held = key.equals(CONTROL);
        }
        actions.perform();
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
            JsonNode view = toTree(awaitValue("""
                    !pending && Date.now() - lastResponse > 150 && !document.querySelector('main').textContent.includes('Loading…') && {
                      title: document.querySelector('h1').textContent,
                      problems: [...document.querySelectorAll('.problem')].map(each => each.textContent),
                      links: [...document.querySelectorAll('a')].map(each => each.hash.slice(2)),
                    }"""));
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

    public JsonNode sendDevToolsCommand(String command, Map<String, Object> parameters) {
        return toTree(driver.executeCdpCommand(command, parameters));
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
                    driver.getScreenshotAs(OutputType.BYTES));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Exceptions and violations of the content policy since the last call. Refused requests are not among them. */
    public List<String> drainConsoleErrors() {
        // Selenium's LogEntry lacks the source.
        Object entries =
                new RemoteExecuteMethod(driver).execute(DriverCommand.GET_LOG, Map.of("type", LogType.BROWSER));
        return toTree(entries).values().stream()
                .filter(entry -> !entry.path("source").asString("").equals("network"))
                .map(entry -> entry.path("message").asString())
                .toList();
    }

    @Override
    public void close() {
        driver.quit();
    }

    private static JsonNode toTree(@Nullable Object value) {
        return Json.parse(Json.mapper().writeValueAsBytes(value));
    }

    private static String axeScript() {
        try (InputStream in = Objects.requireNonNull(Browser.class.getResourceAsStream("/axe.min.js"))) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static File findOnPath(String program) {
        return new File(Objects.requireNonNull(new ExecutableFinder().find(program), program + " is not on the PATH"));
    }
}
