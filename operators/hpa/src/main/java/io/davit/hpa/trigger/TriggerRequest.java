package io.davit.hpa.trigger;

import java.io.IOException;
import java.util.Map;

/** A trigger that a {@link TriggerSource} is to read. Its contents come from the Autoscaler's author. */
public interface TriggerRequest {

    /** Returns the Autoscaler's namespace. */
    String namespace();

    /** Returns the trigger's {@code custom.parameters}. */
    Map<String, String> parameters();

    /** Returns the decoded data of the trigger's Secret; empty if it references none. */
    Map<String, String> secret();

    /**
     * Sends a GET request to the trigger's URL, with its headers and credentials, and returns the response body. The
     * endpoint allowlist applies to this method, but not to connections that a source opens itself.
     *
     * @throws IOException if the URL is absent or not allowed, or the response is not successful
     */
    String get() throws IOException;
}
