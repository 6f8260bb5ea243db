package io.davit.apiserver.endpoint;

import io.netty.channel.Channel;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.Http2StreamChannel;
import org.jspecify.annotations.Nullable;

/**
 * Limits the unread bytes of one HTTP/2 stream. Streams share the connection's flow-control window, which is often only
 * two or three stream windows large, so a stalled stream must not fill its own. The limit must allow half the window,
 * because many clients only send a window update at that point.
 */
final class Http2StreamQuota {

    private static final int WINDOW_UPDATE_MARGIN_BYTES = 64 * 1024;

    private final Http2Connection connection;
    private final int streamId;

    private Http2StreamQuota(Http2Connection connection, int streamId) {
        this.connection = connection;
        this.streamId = streamId;
    }

    /** Returns null unless the channel is an HTTP/2 stream. */
    static @Nullable Http2StreamQuota of(Channel channel) {
        if (!(channel instanceof Http2StreamChannel stream)) {
            return null;
        }
        Http2FrameCodec codec = stream.parent().pipeline().get(Http2FrameCodec.class);
        return codec == null
                ? null
                : new Http2StreamQuota(codec.connection(), stream.stream().id());
    }

    /** Returns how many more bytes may be sent, including those already queued. Must be called on the event loop. */
    int availableBytes() {
        Http2Stream stream = connection.stream(streamId);
        if (stream == null) {
            return 0;
        }
        Http2RemoteFlowController windows = connection.remote().flowController();
        int windowSize = windows.initialWindowSize();
        return windowSize / 2
                + Math.min(WINDOW_UPDATE_MARGIN_BYTES, windowSize / 8)
                - (windowSize - windows.windowSize(stream));
    }
}
