package io.davit.apiserver.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebhookUsersTest {

    private static final WebhookUsers USERS = new WebhookUsers(Map.of(
            "check.shop.svc", user("one service"),
            "*.shop.svc", user("a namespace"),
            "hooks.example.com:8443", user("one port"),
            "*", user("all others")));

    @ParameterizedTest
    @CsvSource({
        "check.shop.svc,    443,  one service",
        "check.shop.svc,    8443, all others",
        "other.shop.svc,    443,  a namespace",
        "hooks.example.com, 8443, one port",
        "hooks.example.com, 443,  all others",
    })
    void selectsMostSpecificHostPattern(String host, int port, String user) {
        assertThat(USERS.userFor(host, port).authorization()).isEqualTo(user);
        assertThat(WebhookUsers.NONE.userFor(host, port).authorization()).isEmpty();
    }

    private static WebhookUsers.User user(String authorizationHeader) {
        return new WebhookUsers.User(null, authorizationHeader);
    }
}
