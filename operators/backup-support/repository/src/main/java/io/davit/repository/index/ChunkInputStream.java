package io.davit.repository.index;

import io.davit.repository.error.RepositoryException;
import io.davit.repository.pack.BlockReader;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Concatenates the chunks of a list, with read-ahead where that improves throughput. */
final class ChunkInputStream extends InputStream {

    private final ListReader list;
    private final BlockReader blocks;
    private final Deque<CompletableFuture<byte[]>> ahead = new ArrayDeque<>();
    private ByteArrayInputStream chunk = new ByteArrayInputStream(new byte[0]);

    ChunkInputStream(InputStream list, BlockReader blocks) {
        this.list = new ListReader(list);
        this.blocks = blocks;
    }

    @Override
    public int read() {
        return isAtEnd() ? -1 : chunk.read();
    }

    @Override
    public int read(byte[] bytes, int from, int length) {
        return length == 0 ? 0 : isAtEnd() ? -1 : chunk.read(bytes, from, length);
    }

    private boolean isAtEnd() {
        while (chunk.available() == 0) {
            while (ahead.size() < blocks.ahead() && !list.isAtEnd()) {
                list.hash();
                ahead.add(blocks.start(list.location()));
            }
            if (ahead.isEmpty()) {
                return true;
            }
            chunk = new ByteArrayInputStream(next(ahead.remove()));
        }
        return false;
    }

    private static byte[] next(CompletableFuture<byte[]> content) {
        try {
            return content.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RepositoryException failure ? failure : e;
        }
    }
}
