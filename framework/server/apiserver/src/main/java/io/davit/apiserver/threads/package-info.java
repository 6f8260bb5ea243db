/** Thread pools for work that must not run on the event loop. */
@NullMarked
package io.davit.apiserver.threads;

import org.jspecify.annotations.NullMarked;
