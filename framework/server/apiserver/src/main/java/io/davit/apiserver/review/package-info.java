/** Token and access reviews, which are created like objects but never stored. */
@NullMarked
package io.davit.apiserver.review;

import org.jspecify.annotations.NullMarked;
