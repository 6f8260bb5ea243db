package io.davit.operator.runtime.leaderelection;

import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;

/** Lets a client read at any time, and write only while this replica leads. */
public record LeaderWriteInterceptor(Leadership leadership) implements Interceptor {

    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        if (!request.method().equals("GET") && !leadership.isLeading()) {
            throw new NotLeadingException();
        }
    }
}
