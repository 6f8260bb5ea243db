package io.davit.repository.run;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * The name under which one writer's run appears in file names. Only two parties can create its manifest: the writer,
 * which thereby commits the run, or a process that abandons the writer, with {@link #ABANDONED} as the content. The
 * first one wins.
 */
public record RunSlot(String name) {

    public static final String MANIFESTS = "runs/";
    public static final String MARKERS = "writers/";
    public static final String VERIFICATIONS = "verifications/";

    /** The manifest content of an abandoned run. It is shorter than any real manifest. */
    public static final byte[] ABANDONED = "given up\n".getBytes(StandardCharsets.US_ASCII);

    private static final char SUFFIX_SEPARATOR = '.';

    /**
     * @param file any file of the slot
     */
    public static RunSlot of(String file) {
        String name = file.substring(file.indexOf('/') + 1);
        int more = name.indexOf(SUFFIX_SEPARATOR);
        return new RunSlot(more < 0 ? name : name.substring(0, more));
    }

    public String manifestFile() {
        return MANIFESTS + name;
    }

    /**
     * Returns the name of the writer's marker, which exists from before the writer reads the repository until its run
     * is committed or abandoned.
     */
    public String markerFile() {
        return MARKERS + name;
    }

    String heartbeatFile(long number) {
        return markerFile() + SUFFIX_SEPARATOR + HexFormat.of().toHexDigits(number);
    }

    public String verificationPrefix() {
        return VERIFICATIONS + name + SUFFIX_SEPARATOR;
    }

    /** Returns the name prefix that all slots of its series share. */
    public String seriesPrefix() {
        return name.substring(0, name.indexOf('-', name.indexOf('-') + 1) + 1);
    }

    /** Returns the writer's ID, which prefixes the names of its packs. */
    public long writerId() {
        return HexFormat.fromHexDigitsToLong(name, name.lastIndexOf('-') + 1, name.length());
    }
}
