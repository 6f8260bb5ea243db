package io.davit.test.golden;

import java.util.List;
import java.util.Map;

/**
 * An HTTP response.
 *
 * @param headers by lowercase name, in the order received
 */
record RawResponse(int statusCode, Map<String, List<String>> headers, byte[] body) {

    String header(String name) {
        return headers.getOrDefault(name, List.of("")).getFirst();
    }
}
