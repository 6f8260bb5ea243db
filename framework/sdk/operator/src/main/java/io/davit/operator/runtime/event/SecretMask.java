package io.davit.operator.runtime.event;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.davit.operator.Outcome;
import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Masks the values of the Secrets that the methods of one reconciliation receive. Like the log context, it is bound to
 * the threads of that reconciliation, because a value can surface far from its method: in the exception of a method
 * that takes a derived result, in a rejection by the API server, or in a pod's termination message.
 */
public final class SecretMask {

    static final String MASK = "***";

    /** Shorter values occur in too many messages by chance. */
    private static final int MIN_LENGTH = 4;

    /** Shorter values are masked only as whole words. */
    private static final int MIN_LENGTH_WITHIN_WORD = 8;

    private static final ThreadLocal<SecretMask> CURRENT = new ThreadLocal<>();

    private final Set<String> base64Values = new HashSet<>();

    /** Readers know the resource's name and type, and need them in commands, even if a Secret has them as a user name. */
    private String resourceIdentity = "";

    /** Computed for the first message, because most reconciliations have none. */
    private @Nullable List<String> forms;

    private SecretMask() {}

    /** Runs a reconciliation with an empty mask. */
    public static void runWithNewMask(Runnable reconciliation) {
        new SecretMask().run(reconciliation);
    }

    /** Returns a task that runs with the current thread's mask on any thread. */
    public static Runnable propagate(Runnable task) {
        SecretMask mask = CURRENT.get();
        return mask == null ? task : () -> mask.run(task);
    }

    /** Adds the Secrets in an argument, of any cardinality, to the current thread's mask. */
    public static void add(HasMetadata resource, @Nullable Object argument) {
        switch (argument) {
            case Secret secret when CURRENT.get() instanceof SecretMask mask -> mask.addValues(resource, secret);
            case Optional<?> optional -> add(resource, optional.orElse(null));
            case List<?> list -> list.forEach(each -> add(resource, each));
            case Outcome.Success<?>(Object value) -> add(resource, value);
            case Outcome.Missing<?>(var references, var others) -> add(resource, others);
            case null, default -> {}
        }
    }

    /** Applies the current thread's mask, if it has one. */
    static String apply(String text) {
        return CURRENT.get() instanceof SecretMask mask ? replace(text, mask.forms()) : text;
    }

    private void run(Runnable task) {
        SecretMask previous = CURRENT.get();
        CURRENT.set(this);
        try {
            task.run();
        } finally {
            CURRENT.set(previous);
        }
    }

    private synchronized void addValues(HasMetadata resource, Secret secret) {
        if (secret.getData() != null && base64Values.addAll(secret.getData().values())) {
            resourceIdentity = resource.getFullResourceName() + " " + Key.of(resource);
            forms = null;
        }
    }

    private synchronized List<String> forms() {
        if (forms == null) {
            forms = base64Values.stream()
                    .filter(Objects::nonNull)
                    .flatMap(SecretMask::formsOf)
                    .filter(form -> form.length() >= MIN_LENGTH && !resourceIdentity.contains(form))
                    .distinct()
                    .toList();
        }
        return forms;
    }

    /** Returns a value as it appears in a manifest, a URL and a JSON string, and line by line. */
    private static Stream<String> formsOf(String base64) {
        try {
            String value = new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8).strip();
            String encoded = URLEncoder.encode(value, StandardCharsets.UTF_8);
            String escaped = new String(JsonStringEncoder.getInstance().quoteAsString(value));
            return Stream.concat(
                    Stream.of(base64, encoded, encoded.replace("+", "%20"), escaped),
                    value.lines().map(String::strip));
        } catch (IllegalArgumentException e) {
            return Stream.of(base64); // a method has built this Secret, and has not encoded the value
        }
    }

    /** Marks all occurrences first, because those of two values may overlap. */
    private static String replace(String text, List<String> forms) {
        BitSet secret = new BitSet();
        for (String form : forms) {
            for (int start = text.indexOf(form); start >= 0; start = text.indexOf(form, start + 1)) {
                int end = start + form.length();
                if (form.length() >= MIN_LENGTH_WITHIN_WORD || !(isInWord(text, start - 1) || isInWord(text, end))) {
                    secret.set(start, end);
                }
            }
        }
        StringBuilder masked = new StringBuilder();
        int copied = 0;
        for (int start = secret.nextSetBit(0); start >= 0; start = secret.nextSetBit(copied)) {
            masked.append(text, copied, start).append(MASK);
            copied = secret.nextClearBit(start);
        }
        return copied == 0 ? text : masked.append(text, copied, text.length()).toString();
    }

    private static boolean isInWord(String text, int index) {
        return index >= 0 && index < text.length() && Character.isLetterOrDigit(text.charAt(index));
    }
}
