package io.davit.operator.client;

import io.davit.operator.runtime.api.Causes;
import io.davit.operator.runtime.event.CredentialRedactor;

/** Prepares text for conditions, Events and logs, whose readers may not be allowed to read Secrets. */
public final class Messages {

    private Messages() {}

    /** Masks the passwords and tokens in URLs. */
    public static String redact(String text) {
        return CredentialRedactor.redact(text);
    }

    /** Describes a failure and its causes without credentials, as the conditions of annotated operators do. */
    public static String describe(Throwable failure) {
        return redact(Causes.describeWithType(failure));
    }
}
