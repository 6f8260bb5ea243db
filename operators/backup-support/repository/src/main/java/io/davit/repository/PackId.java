package io.davit.repository;

import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * A file with many chunks.
 *
 * @param writer a random number of the writer that made it
 * @param number counts its packs
 */
record PackId(long writer, int number) {

    static final String FOLDER = "packs/";

    private static final Pattern FILE = Pattern.compile(FOLDER + "[0-9a-f]{16}-[0-9]{1,9}");

    /** Others may leave files in the folder, too. */
    static boolean isPack(String file) {
        return FILE.matcher(file).matches();
    }

    static PackId of(String file) {
        int hyphen = file.lastIndexOf('-');
        return new PackId(
                HexFormat.fromHexDigitsToLong(file, FOLDER.length(), hyphen),
                Integer.parseInt(file.substring(hyphen + 1)));
    }

    String file() {
        return FOLDER + HexFormat.of().toHexDigits(writer) + "-" + number;
    }
}
