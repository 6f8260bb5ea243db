/** Extension points for applications that embed the registry. */
@NullMarked
package io.davit.registry.extension;

import org.jspecify.annotations.NullMarked;
