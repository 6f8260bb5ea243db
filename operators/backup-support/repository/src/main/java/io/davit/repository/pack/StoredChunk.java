package io.davit.repository.pack;

import io.davit.repository.chunk.ContentHash;

/** A chunk that has a location. */
public record StoredChunk(ContentHash hash, ChunkLocation location) {}
