package io.davit.repository.pack;

import io.davit.repository.blobstore.RepositoryPrefixes;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Identifies a pack, a file that holds many chunks.
 *
 * @param writerId the random ID of the writer that created it
 * @param number its sequence number among that writer's packs
 */
public record PackId(long writerId, int number) {

    public static final String FOLDER = RepositoryPrefixes.PACKS_PREFIX;

    private static final Pattern FILE_NAME_PATTERN = Pattern.compile(FOLDER + "[0-9a-f]{16}-[0-9]{1,9}");

    /** Returns whether a file is a pack. The folder may also contain unrelated files. */
    public static boolean isPack(String file) {
        return FILE_NAME_PATTERN.matcher(file).matches();
    }

    public static PackId fromFileName(String file) {
        int hyphen = file.lastIndexOf('-');
        return new PackId(
                HexFormat.fromHexDigitsToLong(file, FOLDER.length(), hyphen),
                Integer.parseInt(file.substring(hyphen + 1)));
    }

    public String fileName() {
        return FOLDER + HexFormat.of().toHexDigits(writerId) + "-" + number;
    }
}
