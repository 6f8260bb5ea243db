package io.davit.apiserver.audit;

import java.util.List;

/**
 * Where a request comes from, in its own words.
 *
 * @param id by which the client, or a server before this one, calls the request; empty when it has no name
 * @param uri the request target as it was sent
 * @param addresses the client's first
 */
public record Origin(String id, String uri, List<String> addresses, String userAgent) {

    private static final int MOST = 1024;

    public Origin {
        addresses = List.copyOf(addresses);
        userAgent = userAgent.length() <= MOST ? userAgent : userAgent.substring(0, MOST) + "...TRUNCATED";
    }
}
