package io.davit.apiserver.audit;

import java.util.List;

/**
 * The origin of a request, as the client reports it.
 *
 * @param auditId the audit ID supplied by the client or a proxy; empty if there is none
 * @param uri the raw request target
 * @param sourceIps the source IPs, starting with the client's
 */
public record RequestOrigin(String auditId, String uri, List<String> sourceIps, String userAgent) {

    private static final int MAX_USER_AGENT_LENGTH = 1024;

    public RequestOrigin {
        sourceIps = List.copyOf(sourceIps);
        userAgent = userAgent.length() <= MAX_USER_AGENT_LENGTH
                ? userAgent
                : userAgent.substring(0, MAX_USER_AGENT_LENGTH) + "...TRUNCATED";
    }
}
