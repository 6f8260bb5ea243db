package io.davit.apiserver.files;

import io.davit.apiserver.security.StaticToken;
import io.davit.registry.request.Caller;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Parses a static token file: CSV with a token, user name, user UID and optional double-quoted groups on each line.
 *
 * <p>To support spreadsheet exports, it accepts semicolons or tabs as separators, a leading {@code sep=;} line and
 * empty rows, and trims whitespace around columns. A header or title row is rejected, because it would become a
 * guessable token.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/authentication/#static-token-file">Static token
 *     file</a>
 */
public final class TokenFile {

    private static final Pattern HEADER_ROW_PATTERN =
            Pattern.compile("(bearer.?)?tokens?,(user|user.?name|name)", Pattern.CASE_INSENSITIVE);

    private TokenFile() {}

    /**
     * Reads the file.
     *
     * @throws UnusableFileException naming the invalid line, but never a token
     */
    public static List<StaticToken> read(Path file) {
        return parse(file, TextFiles.read("the token file", file));
    }

    private static List<StaticToken> parse(Path file, String text) {
        List<StaticToken> tokens = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        List<String> lines = text.lines().toList();
        for (int number = 1; number <= lines.size(); number++) {
            String line = lines.get(number - 1);
            if (line.isBlank() || (number == 1 && line.matches("\"?sep=.\"?"))) {
                continue;
            }
            String location = "line " + number + " of the token file " + file;
            List<String> columns = splitColumns(location, line);
            if (columns.stream().allMatch(String::isEmpty)) {
                continue;
            }
            if (columns.size() < 3) {
                throw new UnusableFileException(location
                        + " must have at least 3 columns (token, user name, user uid), found " + columns.size());
            }
            if (columns.getFirst().isEmpty()) {
                throw new UnusableFileException(location + " has an empty token");
            }
            if (columns.get(1).isEmpty()) {
                throw new UnusableFileException(location + " has an empty user name");
            }
            if (HEADER_ROW_PATTERN
                    .matcher(columns.get(0) + "," + columns.get(1))
                    .matches()) {
                throw new UnusableFileException(location + " is a header row: remove it");
            }
            if (!seen.add(columns.getFirst())) {
                throw new UnusableFileException(location + " repeats the token of an earlier line");
            }
            tokens.add(parseToken(columns));
        }
        return tokens;
    }

    private static StaticToken parseToken(List<String> columns) {
        List<String> groups = new ArrayList<>();
        if (columns.size() > 3) {
            for (String group : columns.get(3).split(",")) {
                if (!group.isBlank()) {
                    groups.add(group.strip());
                }
            }
        }
        return new StaticToken(columns.getFirst(), new Caller(columns.get(1), columns.get(2), groups, Map.of()));
    }

    /** Splits a CSV line (RFC 4180). A quoted column may contain separators and doubled quotes. */
    private static List<String> splitColumns(String location, String line) {
        char separator = detectSeparator(line);
        List<String> columns = new ArrayList<>();
        int position = 0;
        while (position <= line.length()) {
            int start = skipBlanks(line, position, separator);
            if (start < line.length() && line.charAt(start) == '"') {
                StringBuilder column = new StringBuilder();
                position = readQuoted(location, line, start + 1, separator, column);
                columns.add(column.toString());
            } else {
                int next = line.indexOf(separator, position);
                int end = next < 0 ? line.length() : next;
                String column = line.substring(position, end).strip();
                if (column.indexOf('"') >= 0) {
                    throw new UnusableFileException(
                            location + " has a double quote inside a column that does not begin with one");
                }
                columns.add(column);
                position = end + 1;
            }
        }
        return columns;
    }

    /** Detects the separator: a comma, unless only semicolons or tabs yield enough columns. */
    private static char detectSeparator(String line) {
        String stripped = line.replaceAll("\"[^\"]*\"", "");
        for (char separator : new char[] {',', ';', '\t'}) {
            if (stripped.chars().filter(character -> character == separator).count() >= 2) {
                return separator;
            }
        }
        return ',';
    }

    /** Reads to the closing quote; returns where the next column begins. */
    private static int readQuoted(String location, String line, int start, char separator, StringBuilder column) {
        int position = start;
        while (position < line.length()) {
            char character = line.charAt(position);
            int next = skipBlanks(line, position + 1, separator);
            if (character != '"') {
                column.append(character);
                position++;
            } else if (position + 1 < line.length() && line.charAt(position + 1) == '"') {
                column.append('"');
                position += 2;
            } else if (next == line.length() || line.charAt(next) == separator) {
                return next + 1;
            } else {
                throw new UnusableFileException(location + " has text after a closing double quote");
            }
        }
        throw new UnusableFileException(location + " has a double quote that is not closed");
    }

    private static int skipBlanks(String line, int start, char separator) {
        int position = start;
        while (position < line.length()
                && line.charAt(position) != separator
                && " \t".indexOf(line.charAt(position)) >= 0) {
            position++;
        }
        return position;
    }
}
