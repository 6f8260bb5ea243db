package io.davit.app.console;

import io.davit.apiserver.files.TextFiles;
import io.davit.app.cli.CommandException;
import io.davit.model.json.Json;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates the values of the login options that {@code davit up} and {@code davit console} have in common. */
public final class OidcClientOptionParser {

    /** A scope-token of RFC 6749. */
    private static final Pattern SCOPE_PATTERN = Pattern.compile("[!#-\\[\\]-~]+");

    private OidcClientOptionParser() {}

    public static List<String> validateScopes(String option, List<String> scopes) {
        for (String scope : scopes) {
            if (!SCOPE_PATTERN.matcher(scope).matches()) {
                throw new CommandException(
                        option + ": " + Json.quote(scope) + " is not a scope; separate scopes with commas");
            }
        }
        return scopes;
    }

    /** Reads the client secret; empty if there is no file. */
    public static String readSecret(String option, @Nullable Path file) {
        if (file == null) {
            return "";
        }
        String text = TextFiles.read(option, file).strip();
        if (text.isEmpty()) {
            throw new CommandException(option + " " + file + " is empty: omit the option for a public client");
        }
        return text;
    }
}
