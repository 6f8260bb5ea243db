package io.davit.repository.pack;

import io.davit.repository.blobstore.Prefixes;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * A file with many chunks.
 *
 * @param writer a random number of the writer that made it
 * @param number counts its packs
 */
public record PackId(long writer, int number) {

    public static final String FOLDER = Prefixes.PACKS;

    private static final Pattern FILE = Pattern.compile(FOLDER + "[0-9a-f]{16}-[0-9]{1,9}");

    /** Others may leave files in the folder, too. */
    public static boolean isPack(String file) {
        return FILE.matcher(file).matches();
    }

    public static PackId of(String file) {
        int hyphen = file.lastIndexOf('-');
        return new PackId(
                HexFormat.fromHexDigitsToLong(file, FOLDER.length(), hyphen),
                Integer.parseInt(file.substring(hyphen + 1)));
    }

    public String file() {
        return FOLDER + HexFormat.of().toHexDigits(writer) + "-" + number;
    }
}
