/** The backup repository: encrypted, deduplicated and immutable storage. */
@NullMarked
package io.davit.repository;

import org.jspecify.annotations.NullMarked;
