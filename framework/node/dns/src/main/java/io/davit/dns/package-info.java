/** The cluster DNS server. */
@NullMarked
package io.davit.dns;

import org.jspecify.annotations.NullMarked;
