/** Parses the configuration of admission plugins. */
@NullMarked
package io.davit.apiserver.admission;

import org.jspecify.annotations.NullMarked;
