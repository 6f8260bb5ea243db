/** A fabric8 HTTP client for an in-process server. */
@NullMarked
package io.davit.app.local;

import org.jspecify.annotations.NullMarked;
