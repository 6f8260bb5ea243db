/** Objects in which the server publishes information about itself. */
@NullMarked
package io.davit.apiserver.published;

import org.jspecify.annotations.NullMarked;
