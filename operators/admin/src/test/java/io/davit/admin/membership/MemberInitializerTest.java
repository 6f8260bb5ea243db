package io.davit.admin.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class MemberInitializerTest {

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "elsewhere there is one loopback address")
    void skipsPortAlreadyBoundOnLoopback() throws Exception {
        int port = MemberInitializer.findFreePortPair("127.0.0.2");
        try (ServerSocket other = new ServerSocket(port, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            assertThat(MemberInitializer.findFreePortPair("127.0.0.2")).isNotEqualTo(other.getLocalPort());
        }
    }
}
