/** The namespace controller, which empties and finalizes terminating namespaces. */
@NullMarked
package io.davit.controllers.namespaces;

import org.jspecify.annotations.NullMarked;
