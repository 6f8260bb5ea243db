package io.davit.repository.run;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * What one writer's run is called in the names of files. Its manifest can be created by two only: by that writer, who completes the run with it, or by
 * whoever gives the writer up, with {@link #GIVEN_UP} as content. The first one decides.
 */
public record Slot(String name) {

    public static final String MANIFESTS = "runs/";
    public static final String MARKS = "writers/";
    public static final String VERIFICATIONS = "verifications/";

    /** No manifest is so short. */
    public static final byte[] GIVEN_UP = "given up\n".getBytes(StandardCharsets.US_ASCII);

    private static final char MORE = '.';

    /** @param file any of the slot's */
    public static Slot of(String file) {
        String name = file.substring(file.indexOf('/') + 1);
        int more = name.indexOf(MORE);
        return new Slot(more < 0 ? name : name.substring(0, more));
    }

    public String manifest() {
        return MANIFESTS + name;
    }

    /** Says that the writer is at work: there from before it looks around until its run is decided. */
    String mark() {
        return MARKS + name;
    }

    String signOfLife(long number) {
        return mark() + MORE + HexFormat.of().toHexDigits(number);
    }

    public String verifications() {
        return VERIFICATIONS + name + MORE;
    }

    /** How the names of all slots of its series begin. */
    String series() {
        return name.substring(0, name.indexOf('-', name.indexOf('-') + 1) + 1);
    }

    /** The number of the writer, which begins the names of its packs. */
    public long writer() {
        return HexFormat.fromHexDigitsToLong(name, name.lastIndexOf('-') + 1, name.length());
    }
}
