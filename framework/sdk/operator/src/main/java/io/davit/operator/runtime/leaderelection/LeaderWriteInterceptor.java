package io.davit.operator.runtime.leaderelection;

import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.util.function.BooleanSupplier;

/** Lets a client read at any time, and write only while this replica leads. */
public record LeaderWriteInterceptor(BooleanSupplier isLeading) implements Interceptor {

    public LeaderWriteInterceptor(Leadership leadership) {
        this(leadership::isLeading);
    }

    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        if (!request.method().equals("GET") && !isLeading.getAsBoolean()) {
            throw new NotLeadingException();
        }
    }
}
