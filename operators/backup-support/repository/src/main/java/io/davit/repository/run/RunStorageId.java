package io.davit.repository.run;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * The name under which one writer's run appears in file names. Only two parties can create its manifest: the writer,
 * which thereby commits the run, or a process that abandons the writer, with {@link #ABANDONED_MANIFEST_CONTENT} as the content. The
 * first one wins.
 */
public record RunStorageId(String name) {

    public static final String MANIFESTS_FOLDER = "runs/";
    public static final String MARKERS_FOLDER = "writers/";
    public static final String VERIFICATIONS_FOLDER = "verifications/";

    /** The manifest content of an abandoned run. It is shorter than any real manifest. */
    public static final byte[] ABANDONED_MANIFEST_CONTENT = "given up\n".getBytes(StandardCharsets.US_ASCII);

    private static final char SUFFIX_SEPARATOR = '.';

    /**
     * @param file the name of any file that is named after the storage ID
     */
    public static RunStorageId fromFileName(String file) {
        String name = file.substring(file.indexOf('/') + 1);
        int suffixStart = name.indexOf(SUFFIX_SEPARATOR);
        return new RunStorageId(suffixStart < 0 ? name : name.substring(0, suffixStart));
    }

    public String manifestFile() {
        return MANIFESTS_FOLDER + name;
    }

    /**
     * Returns the name of the writer's marker, which exists from before the writer reads the repository until its run
     * is committed or abandoned.
     */
    public String markerFile() {
        return MARKERS_FOLDER + name;
    }

    String heartbeatFile(long number) {
        return markerFile() + SUFFIX_SEPARATOR + HexFormat.of().toHexDigits(number);
    }

    public String verificationPrefix() {
        return VERIFICATIONS_FOLDER + name + SUFFIX_SEPARATOR;
    }

    /** Returns the name prefix that all storage IDs of its namespace share. */
    String namespacePrefix() {
        return name.substring(0, name.indexOf('-') + 1);
    }

    /** Returns the name prefix that all storage IDs of its series share. */
    public String seriesPrefix() {
        return name.substring(0, name.indexOf('-', name.indexOf('-') + 1) + 1);
    }

    /** Returns the writer's ID, which prefixes the names of its packs. */
    public long writerId() {
        return HexFormat.fromHexDigitsToLong(name, name.lastIndexOf('-') + 1, name.length());
    }
}
