/** The generic registry, which implements all verbs for all kinds on any storage engine. */
@NullMarked
package io.davit.registry;

import org.jspecify.annotations.NullMarked;
