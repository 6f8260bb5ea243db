package io.davit.apiserver.endpoint;

import org.jspecify.annotations.Nullable;

/** The metadata of a list. {@code remainingItemCount} is null if the count is not reported. */
public record ListMeta(
        long revision, String continueToken, @Nullable Long remainingItemCount) {}
