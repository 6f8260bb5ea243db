package io.davit.apiserver.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.security.MessageDigest;
import java.util.Base64;
import org.junit.jupiter.api.Test;

class PortForwardHandlerTest {

    /** From RFC 6455. */
    private static final String WEBSOCKET_ACCEPT_GUID = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

    @Test
    void readsFramesThatArriveWithTheHandshake() throws Exception {
        EmbeddedChannel node =
                new EmbeddedChannel(new PortForwardHandler("node:10250", "/portForward/default/web?port=80"));
        String key = readAndRelease(node.readOutbound()).replaceFirst("(?is).*sec-websocket-key: (\\S+).*", "$1");
        String accept = Base64.getEncoder()
                .encodeToString(
                        MessageDigest.getInstance("SHA-1").digest((key + WEBSOCKET_ACCEPT_GUID).getBytes(UTF_8)));
        String response = "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                + "Sec-WebSocket-Protocol: v4.channel.k8s.io\r\nSec-WebSocket-Accept: " + accept + "\r\n\r\n";

        node.writeInbound(
                Unpooled.copiedBuffer(response.getBytes(UTF_8), binaryFrame(0, 80, 0), binaryFrame(1, 80, 0)));
        node.writeInbound(Unpooled.wrappedBuffer(binaryFrame(0, 'o', 'k')));

        assertThat(readAndRelease(node.readInbound())).isEqualTo("ok");
        assertThat(node.finishAndReleaseAll()).isFalse();
    }

    private static byte[] binaryFrame(int stream, int first, int second) {
        return new byte[] {(byte) 0x82, 3, (byte) stream, (byte) first, (byte) second};
    }

    private static String readAndRelease(ByteBuf bytes) {
        try {
            return bytes.toString(UTF_8);
        } finally {
            bytes.release();
        }
    }
}
