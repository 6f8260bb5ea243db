package io.davit.apiserver.files;

import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a file says, which is read again when it has changed: a change holds within seconds. A change for the worse is told in the log, and what was
 * there before stays.
 */
public final class FollowedFile<T> implements AutoCloseable {

    /** How often it is looked at. */
    public static final Duration USUAL = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(FollowedFile.class);

    private final String name;
    private final Supplier<String> file;
    private final Function<String, T> reader;
    private final Thread following;
    private volatile Content<T> current;

    private record Content<T>(String text, T meaning) {}

    private FollowedFile(String name, Supplier<String> file, Function<String, T> reader, Duration every) {
        this.name = name;
        this.file = file;
        this.reader = reader;
        this.current = read(file.get());
        this.following = Thread.ofVirtual().name("follow " + name).unstarted(() -> follow(every));
    }

    /**
     * Reads the file, and then again and again.
     *
     * @param name by which the log calls it, such as {@code authentication configuration}
     * @param file gives the text, or fails with a message that tells why it cannot
     * @param reader of the text; what it fails with now is the caller's
     */
    public static <T> FollowedFile<T> start(
            String name, Supplier<String> file, Function<String, T> reader, Duration every) {
        FollowedFile<T> followed = new FollowedFile<>(name, file, reader, every);
        followed.following.start();
        return followed;
    }

    /** What it says now. */
    public T now() {
        return current.meaning;
    }

    @Override
    public void close() {
        following.interrupt();
    }

    private Content<T> read(String text) {
        return new Content<>(text, reader.apply(text));
    }

    private void follow(Duration every) {
        String refused = "";
        try {
            while (true) {
                Thread.sleep(every);
                refused = renew(refused);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** What could not be used is tried again only when it has changed. */
    private String renew(String refused) {
        String text = "";
        try {
            text = file.get();
            if (!text.equals(current.text) && !text.equals(refused)) {
                current = read(text);
                LOG.info("the {} has changed, and holds", name);
            }
            return text.equals(current.text) ? "" : refused;
        } catch (RuntimeException e) {
            String problem = text.isEmpty() ? String.valueOf(e.getMessage()) : text;
            if (!problem.equals(refused)) {
                LOG.warn("the {} is not followed, the one before stays: {}", name, e.getMessage());
            }
            return problem;
        }
    }
}
