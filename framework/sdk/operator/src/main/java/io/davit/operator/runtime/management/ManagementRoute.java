package io.davit.operator.runtime.management;

import java.net.InetSocketAddress;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/** A bean that handles GET requests to the management server for a path outside of Actuator's base path. */
public interface ManagementRoute {

    /** Returns the path, with its leading slash. */
    String path();

    /** Returns the response for a client. It may block. */
    WebEndpointResponse<?> get(InetSocketAddress client);
}
