package io.davit.locations.command;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/** Passes on a stream without the first occurrence of a trailer, and reports that trailer as soon as it has arrived. */
final class TrailerInputStream extends InputStream {

    /** Follows the progress of the stream. An exception fails the read. */
    interface Listener {

        /** @param value the bytes that follow the marker */
        void onTrailer(byte[] value) throws IOException;

        void onEnd() throws IOException;
    }

    private final InputStream in;
    private final byte[] marker;
    private final int trailerLength;
    private final Listener listener;
    private final byte[] buffer = new byte[1 << 16];

    /** The buffer has data up to {@code readableLimit}, and then bytes that may be the start of the trailer. */
    private int position;

    private int readableLimit;
    private int limit;
    private boolean trailerFound;

    /**
     * @param marker the start of the trailer, which must not occur in the data
     * @param valueLength the length of the rest of the trailer
     */
    TrailerInputStream(InputStream in, byte[] marker, int valueLength, Listener listener) {
        this.in = in;
        this.marker = marker;
        this.trailerLength = marker.length + valueLength;
        this.listener = listener;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] destination, int offset, int length) throws IOException {
        while (position == readableLimit && length > 0) {
            if (!fill()) {
                listener.onEnd();
                return -1;
            }
        }
        int count = Math.min(length, readableLimit - position);
        System.arraycopy(buffer, position, destination, offset, count);
        position += count;
        return count;
    }

    private boolean fill() throws IOException {
        remove(0, readableLimit);
        position = 0;
        readableLimit = 0;
        int count = in.read(buffer, limit, buffer.length - limit);
        if (count < 0) {
            return false;
        }
        limit += count;
        int start = trailerFound ? -1 : indexOfTrailer();
        if (start >= 0) {
            trailerFound = true;
            byte[] value = Arrays.copyOfRange(buffer, start + marker.length, start + trailerLength);
            remove(start, trailerLength);
            listener.onTrailer(value);
        }
        readableLimit = trailerFound ? limit : Math.max(0, limit - trailerLength + 1);
        return true;
    }

    private int indexOfTrailer() {
        for (int i = 0; i <= limit - trailerLength; i++) {
            if (buffer[i] == marker[0] && Arrays.equals(buffer, i, i + marker.length, marker, 0, marker.length)) {
                return i;
            }
        }
        return -1;
    }

    private void remove(int start, int length) {
        limit -= length;
        System.arraycopy(buffer, start + length, buffer, start, limit - start);
    }
}
