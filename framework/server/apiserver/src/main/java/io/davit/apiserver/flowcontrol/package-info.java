/** API Priority and Fairness: concurrency limits, priority levels and fair queuing. */
@NullMarked
package io.davit.apiserver.flowcontrol;

import org.jspecify.annotations.NullMarked;
