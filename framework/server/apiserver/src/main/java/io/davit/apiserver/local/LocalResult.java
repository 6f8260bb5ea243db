package io.davit.apiserver.local;

import org.springframework.http.HttpHeaders;
import reactor.core.publisher.Flux;

/**
 * The response to a {@link LocalRequest}.
 *
 * @param body must be subscribed to once: the request ends when it completes or is cancelled. Its arrays may be shared
 *     and must not be changed
 */
public record LocalResult(int code, HttpHeaders headers, Flux<byte[]> body) {}
