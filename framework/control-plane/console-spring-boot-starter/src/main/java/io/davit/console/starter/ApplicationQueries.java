package io.davit.console.starter;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.application.HostedApplication;
import io.davit.apiserver.request.Query;
import io.davit.apiserver.security.Frontend.Visitor;
import io.davit.apiserver.status.Statuses;
import io.davit.console.QueryHandler;
import io.davit.console.ServerQueries;
import org.springframework.beans.factory.ObjectProvider;
import tools.jackson.databind.JsonNode;

/** Answers the console's queries from the application's server, which is created after the console. */
record ApplicationQueries(ObjectProvider<DavitServer> server, ObjectProvider<HostedApplication> application)
        implements QueryHandler {

    @Override
    public JsonNode handle(String topic, Query query, Visitor visitor) {
        HostedApplication hosted = application.getIfAvailable();
        return new ServerQueries(server.getObject(), resource -> hosted == null || hosted.serves(resource))
                .handle(topic, query, visitor.caller())
                .orElseThrow(Statuses::pathNotFound);
    }

    @Override
    public boolean explains() {
        return false;
    }

    @Override
    public boolean isApplication() {
        return true;
    }
}
