package io.davit.apiserver.files;

import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parsed content of a file, reloaded within seconds of a change. An invalid change is logged, and the previous
 * content stays in effect.
 */
public final class ReloadingFile<T> implements AutoCloseable {

    /** The default polling interval. */
    public static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(ReloadingFile.class);

    private final String name;
    private final Supplier<String> contentSupplier;
    private final Function<String, T> parser;
    private final Thread pollerThread;
    private volatile Content<T> current;

    private record Content<T>(String text, T value) {}

    private ReloadingFile(
            String name, Supplier<String> contentSupplier, Function<String, T> parser, Duration interval) {
        this.name = name;
        this.contentSupplier = contentSupplier;
        this.parser = parser;
        this.current = parse(contentSupplier.get());
        this.pollerThread = Thread.ofVirtual().name("follow " + name).unstarted(() -> poll(interval));
    }

    /**
     * Loads the file and starts polling it.
     *
     * @param name the file's name in the log, such as {@code authentication configuration}
     * @param file supplies the text, or throws with a descriptive message
     * @param parser parses the text; a failure of the initial load propagates to the caller
     */
    public static <T> ReloadingFile<T> start(
            String name, Supplier<String> file, Function<String, T> parser, Duration interval) {
        ReloadingFile<T> reloading = new ReloadingFile<>(name, file, parser, interval);
        reloading.pollerThread.start();
        return reloading;
    }

    /** Returns the current content. */
    public T get() {
        return current.value;
    }

    @Override
    public void close() {
        pollerThread.interrupt();
    }

    private Content<T> parse(String text) {
        return new Content<>(text, parser.apply(text));
    }

    private void poll(Duration interval) {
        String rejected = "";
        try {
            while (true) {
                Thread.sleep(interval);
                rejected = reload(rejected);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Reloads the file. Rejected content is not retried until it changes. */
    private String reload(String rejected) {
        String text = "";
        try {
            text = contentSupplier.get();
            if (!text.equals(current.text) && !text.equals(rejected)) {
                current = parse(text);
                LOG.info("reloaded the {}", name);
            }
            return text.equals(current.text) ? "" : rejected;
        } catch (RuntimeException e) {
            String problem = text.isEmpty() ? String.valueOf(e.getMessage()) : text;
            if (!problem.equals(rejected)) {
                LOG.warn("failed to reload the {}, keeping the previous one: {}", name, e.getMessage());
            }
            return problem;
        }
    }
}
