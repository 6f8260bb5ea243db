package io.davit.apiserver.endpoint;

import io.netty.channel.Channel;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.Http2StreamChannel;
import org.jspecify.annotations.Nullable;

/**
 * What one stream of an HTTP/2 connection may send before its client reads it. The streams of a connection share a window, mostly not larger than that of two or
 * three of them, so one that is not read must not fill its own. Half of it has to be used: many clients tell what they have read only then.
 */
final class StreamShare {

    private static final int MARGIN = 64 * 1024;

    private final Http2Connection connection;
    private final int id;

    private StreamShare(Http2Connection connection, int id) {
        this.connection = connection;
        this.id = id;
    }

    /** Null for a connection that has no streams. */
    static @Nullable StreamShare of(Channel channel) {
        if (!(channel instanceof Http2StreamChannel stream)) {
            return null;
        }
        Http2FrameCodec codec = stream.parent().pipeline().get(Http2FrameCodec.class);
        return codec == null
                ? null
                : new StreamShare(codec.connection(), stream.stream().id());
    }

    /** How many more bytes, those included that wait to be sent. To be asked on the event loop. */
    int left() {
        Http2Stream stream = connection.stream(id);
        if (stream == null) {
            return 0;
        }
        Http2RemoteFlowController windows = connection.remote().flowController();
        int whole = windows.initialWindowSize();
        return whole / 2 + Math.min(MARGIN, whole / 8) - (whole - windows.windowSize(stream));
    }
}
