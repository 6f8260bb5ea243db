/** How many requests are answered at a time, whose come first, and that nobody's crowd out those of others. */
@NullMarked
package io.davit.apiserver.flowcontrol;

import org.jspecify.annotations.NullMarked;
