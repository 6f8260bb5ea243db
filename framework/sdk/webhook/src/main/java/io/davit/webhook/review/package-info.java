/** Handles admission and conversion reviews by calling bean methods, independently of the transport. */
@NullMarked
package io.davit.webhook.review;

import org.jspecify.annotations.NullMarked;
