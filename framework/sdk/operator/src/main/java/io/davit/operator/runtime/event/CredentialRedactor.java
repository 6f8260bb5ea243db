package io.davit.operator.runtime.event;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.regex.Pattern;
import org.slf4j.Logger;

/**
 * Removes the credentials in URLs, and the values in the {@link SecretMask}, from messages. Conditions, Events and logs
 * are read by people who may not read Secrets.
 */
public final class CredentialRedactor {

    private static final String MASK = SecretMask.MASK;

    /** An unescaped password may contain {@code /} and {@code @}; a port followed by a path is not a password. */
    private static final Pattern USER_INFO_PATTERN =
            Pattern.compile("(?<=://)(?:[^\\s/:]{0,256}:(?!\\d{1,5}/)(?:(?!://)\\S){0,512}|[^\\s/?#]{1,2048})(?=@)");

    private static final Pattern ORACLE_JDBC_CREDENTIALS_PATTERN =
            Pattern.compile("(?<=jdbc:oracle:(?:thin|oci):)[^\\s@]{1,512}(?=@)");

    private static final Pattern SECRET_PARAMETER_PATTERN = Pattern.compile(
            "([?&;][\\w.-]{0,40}(?:password|passwd|pwd|pass|secret|token|key|sig|signature|credentials?|auth)=)"
                    + "(?:\\{[^}]{0,512}}|[^\\s&;]+)",
            Pattern.CASE_INSENSITIVE);

    private CredentialRedactor() {}

    public static String redact(String message) {
        String text = SecretMask.apply(message);
        if (text.indexOf('@') < 0 && text.indexOf('=') < 0) {
            return text; // each pattern needs one of them
        }
        String redacted = USER_INFO_PATTERN.matcher(text).replaceAll(MASK);
        redacted = ORACLE_JDBC_CREDENTIALS_PATTERN.matcher(redacted).replaceAll(MASK);
        return SECRET_PARAMETER_PATTERN.matcher(redacted).replaceAll("$1" + MASK);
    }

    /** Logs a warning with a stack trace, which becomes part of the message if it has to be redacted. */
    public static void logRedactedWarning(Logger log, String message, Throwable thrown) {
        StringWriter trace = new StringWriter();
        thrown.printStackTrace(new PrintWriter(trace));
        String redacted = redact(trace.toString());
        if (redacted.equals(trace.toString())) {
            log.warn("{}", redact(message), thrown);
        } else {
            log.warn("{}\n{}", redact(message), redacted);
        }
    }
}
