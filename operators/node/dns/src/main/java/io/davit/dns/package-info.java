/** Answers for a cluster's names on this machine. */
@NullMarked
package io.davit.dns;

import org.jspecify.annotations.NullMarked;
