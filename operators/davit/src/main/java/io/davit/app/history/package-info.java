/** {@code davit history}: shows how an object has changed. */
@NullMarked
package io.davit.app.history;

import org.jspecify.annotations.NullMarked;
