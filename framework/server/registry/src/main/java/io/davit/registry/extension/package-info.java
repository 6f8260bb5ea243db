/** What an application replaces in the registry or adds to it. */
@NullMarked
package io.davit.registry.extension;

import org.jspecify.annotations.NullMarked;
