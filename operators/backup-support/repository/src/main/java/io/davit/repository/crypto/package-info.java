/** A repository's keys, and the encryption of its files. */
@NullMarked
package io.davit.repository.crypto;

import org.jspecify.annotations.NullMarked;
